/**
 * The ordered part of a server: it proposes, logs and applies transactions, and owns the sessions.
 *
 * <p>Thread: the one that holds the {@link zabra.peer.replica.ReplicaLock}, called the replica
 * thread, unless a method says otherwise. Only this package changes the tree that clients read. It
 * reaches connections only through {@link zabra.peer.exchange}.
 */
package zabra.peer.replica;
