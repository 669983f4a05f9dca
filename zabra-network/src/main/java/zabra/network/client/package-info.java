/**
 * Sockets: Netty event loops, each the thread of one {@link zabra.peer.connection.Lane}, and one
 * that accepts; the listener and its limits; and the bridge between channels and {@link
 * zabra.peer.connection.ClientConnection}s. No protocol here but the first four bytes, which may be
 * a four-letter word.
 */
package zabra.network.client;
