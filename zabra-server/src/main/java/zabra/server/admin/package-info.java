/**
 * The admin server: ZooKeeper's commands by HTTP, answered as JSON under the names that its
 * monitors read.
 *
 * <p>Invariants: a command reads the server only through {@link zabra.server.status.ServerStatus}.
 * What changes something, or hands out the whole state, needs somebody who may do all with the root
 * znode by name. No secret of the configuration is shown. May be called from any thread.
 */
package zabra.server.admin;
