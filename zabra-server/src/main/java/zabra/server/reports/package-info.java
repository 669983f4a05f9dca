/** Merges the reports of all members, for {@code zabra top} and for the console. */
package zabra.server.reports;
