package zabra.peer.exchange;

/** A message to the replica, in its inbox. */
public sealed interface ReplicaMessage
        permits ClientRequest,
                ReplicaMessage.OpenSession,
                ReplicaMessage.Disconnected,
                ReplicaMessage.Durable,
                ReplicaMessage.Task {
    /**
     * A client asks for a new session ({@code sessionId} 0) or for its old one.
     *
     * @param hasReadOnly whether the client knows read-only servers
     * @param readOnly whether the client accepts one
     */
    record OpenSession(
            ClientHandle connection,
            long lastZxidSeen,
            int timeoutMillis,
            long sessionId,
            byte[] password,
            boolean hasReadOnly,
            boolean readOnly,
            OpenStep step)
            implements ReplicaMessage {
        public OpenSession withTimeout(int millis) {
            return new OpenSession(
                    connection,
                    lastZxidSeen,
                    millis,
                    sessionId,
                    password,
                    hasReadOnly,
                    readOnly,
                    step);
        }
    }

    /** A connection is closed. */
    record Disconnected(ClientHandle connection) implements ReplicaMessage {}

    /** The log is on disk up to this zxid. */
    record Durable(long zxid) implements ReplicaMessage {}

    /** Something to run on the replica thread. */
    record Task(Runnable action) implements ReplicaMessage {}
}
