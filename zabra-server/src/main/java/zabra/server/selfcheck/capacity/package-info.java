/**
 * Capacity warnings: how near znodes, sessions, memory, disks and certificates are to their limits.
 * The tree keeps its own rankings, so nothing here searches it.
 */
package zabra.server.selfcheck.capacity;
