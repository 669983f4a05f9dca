/**
 * Client connections: frames, logins, flow control, and the order of replies.
 *
 * <p>Thread: the <em>lane</em> (event loop) that owns the connection. It reads the tree under the
 * read lock and never changes it. It reaches the replica only through {@link zabra.peer.exchange}.
 */
package zabra.peer.connection;
