/** Backs up, restores and purges a server's data directories. */
package zabra.tools.data;
