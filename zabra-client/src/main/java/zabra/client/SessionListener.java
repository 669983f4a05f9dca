package zabra.client;

/** Receives the changes of a session's state. */
@FunctionalInterface
public interface SessionListener {
    /**
     * Called on the client's event thread, in order with watch events.
     *
     * @param reason why the connection was lost or the session has ended; otherwise empty
     */
    void onState(SessionState state, String reason);
}
