/**
 * The limits that administrators set for paths, identities and addresses. The replica reads them
 * from the tree, and lanes apply them.
 */
package zabra.peer.tenant;
