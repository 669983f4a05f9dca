/**
 * The admin server: ZooKeeper's commands by HTTP, answered as JSON under the names that its
 * monitors read.
 *
 * <p>Invariants: a command reads the server only through {@link
 * zabra.server.telemetry.status.ServerStatus}. Commands that change or export the state need an
 * identity with all permissions on the root znode. No secret of the configuration is shown. May be
 * called from any thread.
 */
package zabra.server.views.admin;
