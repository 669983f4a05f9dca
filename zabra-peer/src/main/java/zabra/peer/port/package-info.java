/**
 * The interfaces through which a peer uses time, disks and client sockets, and reports events.
 *
 * <p>Thread: each interface names its caller.
 */
package zabra.peer.port;
