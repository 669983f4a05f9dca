/**
 * The audit log: who changed what, in ZooKeeper's format and under the name of its logger, so that
 * existing readers keep working.
 *
 * <p>Invariants: an entry is one line of fields with tabs between them, whatever clients wrote.
 * None is lost while the server runs.
 */
package zabra.server.telemetry.audit;
