/**
 * Answers reads and sets watches.
 *
 * <p>Thread: a lane or the replica, while it holds the tree lock. Each has its own buffers.
 */
package zabra.peer.read;
