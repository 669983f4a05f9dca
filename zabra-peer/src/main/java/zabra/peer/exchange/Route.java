package zabra.peer.exchange;

import java.util.stream.IntStream;
import java.util.stream.Stream;
import zabra.protocol.OpCode;

/** Where a request is answered: by the lane or by the replica. */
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
    /** No request that a client may send. */
    UNKNOWN;

    /** A switch would take a hundredth of the time of a read. */
    private static final Route[] BY_CODE =
            IntStream.rangeClosed(
                            0,
                            Stream.of(OpCode.values()).mapToInt(OpCode::code).max().orElseThrow())
                    .mapToObj(code -> find(OpCode.of(code)))
                    .toArray(Route[]::new);

    /** The route of an operation; null stands for an unknown one. */
    public static Route of(OpCode op) {
        return op == null || op.code() < 0 ? find(op) : BY_CODE[op.code()];
    }

    private static Route find(OpCode op) {
        if (op == null) {
            return UNKNOWN;
        }
        return switch (op) {
            case OpCode.PING -> PING;
            case OpCode.AUTH -> AUTH;
            case OpCode.SASL -> SASL;
            case CREATE,
                    CREATE2,
                    CREATE_CONTAINER,
                    CREATE_TTL,
                    DELETE,
                    SET_DATA,
                    SET_ACL,
                    MULTI,
                    RECONFIG,
                    SYNC,
                    CLOSE_SESSION,
                    CHECK_NOT_EXISTS,
                    CREATE_IF_NOT_EXISTS,
                    REMOVE_RECURSIVE ->
                    ORDERED;
            case EXISTS,
                    GET_DATA,
                    GET_ACL,
                    GET_CHILDREN,
                    GET_CHILDREN2,
                    MULTI_READ,
                    CHECK_WATCHES,
                    REMOVE_WATCHES,
                    ADD_WATCH,
                    SET_WATCHES,
                    SET_WATCHES2,
                    GET_EPHEMERALS,
                    GET_ALL_CHILDREN_NUMBER,
                    WHO_AM_I,
                    FILTERED_LIST ->
                    READ;
            case NOTIFICATION, CHECK, DELETE_CONTAINER, CREATE_SESSION, ERROR -> UNKNOWN;
        };
    }

    /** Whether the limits of tenants see such requests. */
    public boolean isLimited() {
        return this == READ || this == ORDERED || this == PING;
    }
}
