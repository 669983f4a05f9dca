package zabra.peer;

/** A message to the replica, in its inbox. */
sealed interface Inbound
        permits ClientRequest,
                Inbound.OpenSession,
                Inbound.Disconnected,
                Inbound.Durable,
                Inbound.Task {
    /**
     * A client asks for a new session ({@code sessionId} 0) or for its old one.
     *
     * @param hasReadOnly whether the client knows read-only servers
     * @param readOnly whether the client accepts one
     */
    record OpenSession(
            ClientConnection connection,
            long lastZxidSeen,
            int timeoutMillis,
            long sessionId,
            byte[] password,
            boolean hasReadOnly,
            boolean readOnly,
            OpenStep step)
            implements Inbound {}

    /** A connection is closed. */
    record Disconnected(ClientConnection connection) implements Inbound {}

    /** The log is on disk up to this zxid. */
    record Durable(long zxid) implements Inbound {}

    /** Something to run on the replica thread. */
    record Task(Runnable action) implements Inbound {}
}
