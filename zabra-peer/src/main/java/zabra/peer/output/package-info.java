/**
 * Replies and watch events that wait in memory until the socket of a client takes them.
 *
 * <p>Thread: the one that encodes them, and then the lane that sends them.
 */
package zabra.peer.output;
