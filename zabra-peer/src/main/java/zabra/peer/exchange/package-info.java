/**
 * All that passes between the lanes and the replica: the replica's inbox, each lane's mailbox, and
 * the lock of the tree.
 *
 * <p>Thread: both. A request or batch belongs to one thread at a time.
 */
package zabra.peer.exchange;
