/** The data directories: locks, ownership, recovery, and snapshots on request. */
package zabra.server.data;
