/** Prints transaction logs, snapshots and the values of znodes, and repairs logs. */
package zabra.tools.files;
