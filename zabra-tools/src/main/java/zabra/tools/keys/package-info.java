/** The keys of backups, and their encryption. */
package zabra.tools.keys;
