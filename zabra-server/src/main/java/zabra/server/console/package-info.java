/**
 * The server's side of the web console. It acts for each user in a client session with that user's
 * identities.
 */
package zabra.server.console;
