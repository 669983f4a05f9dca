/** Asks all members, and merges their reports, for the commands and for the console. */
package zabra.server.reports;
