/** Fills the status model from the running parts of a server. Any thread. */
package zabra.server.selfcheck.metrics;
