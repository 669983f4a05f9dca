/**
 * ZooKeeper's JMX beans: names and attributes as exporters and monitoring stacks ask for them.
 *
 * <p>Invariants: a bean reads the server only through {@link
 * zabra.server.telemetry.status.ServerStatus}, and only when it is asked. Nothing of JMX is loaded
 * before the server serves.
 */
package zabra.server.views.jmx;
