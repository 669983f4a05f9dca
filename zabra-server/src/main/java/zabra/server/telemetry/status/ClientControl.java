package zabra.server.telemetry.status;

/**
 * Lets an operator inspect or close one client connection. Any thread. Calls on a closed connection
 * have no effect.
 */
public interface ClientControl {
    /** Its current status. */
    ConnectionStatus status();

    /** Ends the session, and deletes its ephemerals. */
    void closeSession();

    /** Ends the connection; the client may come back with its session. */
    void closeConnection();

    /** Sets its counters to zero. */
    void resetCounters();
}
