package zabra.protocol;

/** Where a server answers a request: on the connection's thread, or in the order of all writes. */
public enum Route {
    /** Answered at once. It may overtake other requests. */
    PING,
    AUTH,
    SASL,
    /**
     * Changes no replicated state: the lane answers, unless a write of the session is in flight.
     */
    READ,
    /** Goes to the replica, in order. */
    ORDERED,
    /** No request that a client may send by itself. */
    UNKNOWN;

    /** The route of an operation; null stands for an unknown one. */
    public static Route of(OpCode op) {
        return op == null ? UNKNOWN : op.route();
    }

    /** Whether the limits of tenants see such requests. */
    public boolean isLimited() {
        return this == READ || this == ORDERED || this == PING;
    }
}
