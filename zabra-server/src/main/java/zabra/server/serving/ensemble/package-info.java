/**
 * What only a member of an ensemble does: quorum ports, stored members, and rebalancing clients.
 */
package zabra.server.serving.ensemble;
