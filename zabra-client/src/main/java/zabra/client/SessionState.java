package zabra.client;

/** How a client's session is. */
public enum SessionState {
    /** No connection yet, or none any more; the client looks for a server. */
    CONNECTING,
    /** A server answers. */
    CONNECTED,
    /** A server without quorum answers reads. The client looks for one that also takes writes. */
    READ_ONLY,
    /**
     * The servers have expired the session, or none has answered for 4/3 of its timeout. The
     * application needs a new client, unless it has set {@link ClientBuilder#autoRecover}.
     */
    EXPIRED,
    /** A server has refused the login or the credentials. The application needs a new client. */
    AUTH_FAILED,
    /**
     * Ended by {@link ZabraClient#close}, or by the client when it cannot go on, as with a full
     * heap.
     */
    CLOSED;

    /** Whether requests are answered. */
    public boolean isConnected() {
        return this == CONNECTED || this == READ_ONLY;
    }

    /** Whether the session is over. */
    public boolean isFinal() {
        return this == EXPIRED || this == AUTH_FAILED || this == CLOSED;
    }
}
