/**
 * Runs a local ensemble for {@code zabra dev}. Each server is a child process.
 *
 * <p>No server outlives the parent: each stops when its standard input ends, and only the parent
 * holds that open.
 */
package zabra.tools.dev;
