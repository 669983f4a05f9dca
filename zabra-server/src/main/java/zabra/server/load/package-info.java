/**
 * The reports and actions behind {@code zabra top} and the console. Clients reach them as znodes.
 */
package zabra.server.load;
