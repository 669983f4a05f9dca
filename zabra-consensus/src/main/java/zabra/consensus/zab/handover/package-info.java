/** How a server stops, and how a leader hands over to another server without an election. */
package zabra.consensus.zab.handover;
