/** Prints transaction logs and snapshots, and repairs logs. */
package zabra.tools.files;
