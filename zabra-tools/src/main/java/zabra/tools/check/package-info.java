/** Finds problems that block a migration from ZooKeeper to Zabra, or back. */
package zabra.tools.check;
