/** Replies and watch events that wait in memory until the socket of a client takes them. */
package zabra.peer.output;
