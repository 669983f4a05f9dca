/**
 * A failover in memory, which warms up the JVM. Code that never ran has to be loaded, linked and
 * interpreted, and is then ten times slower. A follower has never run the code of a leader, so
 * without this the first real failover would take longer.
 *
 * <p>Invariant: nothing here uses anything of the real server. The rehearsal has its own peers and
 * its own time, and no file, socket or thread.
 */
package zabra.peer.rehearsal;
