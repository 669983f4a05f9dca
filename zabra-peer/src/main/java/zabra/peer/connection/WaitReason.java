package zabra.peer.connection;

import java.util.Locale;

/**
 * Why a connection waits. Each reason has one owner: the only class that names it. Operators see
 * the labels, so they must not change.
 */
public enum WaitReason {
    /** The replica opens the session. */
    SESSION(SessionHandshake.class, Stops.INPUT),
    /** The other connections of the lane have their turn. */
    TURN(Turn.class, Stops.PASS),
    /** The client is over a limit of its tenant. */
    TENANT_LIMIT(Admission.class, Stops.ALL_BUT_PINGS),
    /** The server makes a report for an administrator. */
    REPORT(AdminGate.class, Stops.REQUEST),
    /** A linearizable read needs the answer to a sync. */
    READ_ROUND(ReadRounds.class, Stops.REQUEST),
    /** The long replies of other connections need the link or the CPU. */
    LONG_REPLIES(LongReplies.class, Stops.ALL_BUT_PINGS),
    /** The lane must answer the next request itself, and the replica has earlier ones. */
    EARLIER_REQUESTS(FlowControl.class, Stops.REQUEST),
    /** The connection has too many requests in flight, or their replies may be too large. */
    REQUESTS_IN_FLIGHT(FlowControl.class, Stops.INPUT),
    /** All connections together have too many requests in flight. */
    BUSY_SERVER(FlowControl.class, Stops.INPUT),
    /** The memory budget has no room for a request or a reply. */
    MEMORY(FlowControl.class, Stops.INPUT),
    /** The socket has not accepted much of the output. */
    UNREAD_OUTPUT(FlowControl.class, Stops.INPUT),
    /** No quorum has confirmed the leader lately. */
    LEASE(LeaseGate.class, Stops.OUTPUT);

    enum Stops {
        /** No more frames are processed in this pass of the lane. */
        PASS,
        /** No frame is processed until the reason ends. */
        INPUT,
        /** The same, while the server delays one request. It keeps the session alive meanwhile. */
        REQUEST,
        /** The same, but the server reads on, and answers the pings behind that request. */
        ALL_BUT_PINGS,
        /** Nothing is sent. */
        OUTPUT
    }

    final Class<?> owner;
    final Stops stops;

    WaitReason(Class<?> owner, Stops stops) {
        this.owner = owner;
        this.stops = stops;
    }

    /** Such as {@code tenant-limit}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    @SuppressWarnings("EnumOrdinal") // The bits never leave the process.
    int bit() {
        return 1 << ordinal();
    }
}
