/** Reads the past from data directories and backups: the transactions, and the tree at a moment. */
package zabra.tools.history;
