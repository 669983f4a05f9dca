package zabra.protocol;

/** What a request asks for, or what a transaction does; the numbers are those of the wire. */
public enum OpCode {
    NOTIFICATION(0),
    CREATE(1),
    DELETE(2),
    EXISTS(3),
    GET_DATA(4),
    SET_DATA(5),
    GET_ACL(6),
    SET_ACL(7),
    GET_CHILDREN(8),
    SYNC(9),
    PING(11),
    GET_CHILDREN2(12),
    CHECK(13),
    MULTI(14),
    CREATE2(15),
    RECONFIG(16),
    CHECK_WATCHES(17),
    REMOVE_WATCHES(18),
    CREATE_CONTAINER(19),
    DELETE_CONTAINER(20),
    CREATE_TTL(21),
    MULTI_READ(22),
    AUTH(100),
    SET_WATCHES(101),
    SASL(102),
    GET_EPHEMERALS(103),
    GET_ALL_CHILDREN_NUMBER(104),
    SET_WATCHES2(105),
    ADD_WATCH(106),
    WHO_AM_I(107),
    CREATE_SESSION(-10),
    CLOSE_SESSION(-11),
    ERROR(-1),

    // The requests of ClickHouse Keeper. No transaction has these codes.
    FILTERED_LIST(500, GET_CHILDREN2),
    CHECK_NOT_EXISTS(501, CHECK),
    CREATE_IF_NOT_EXISTS(502, CREATE),
    REMOVE_RECURSIVE(503, DELETE);

    private static final OpCode[] BY_CODE = new OpCode[512];

    static {
        for (OpCode op : values()) {
            if (op.code >= 0) {
                BY_CODE[op.code] = op;
            }
        }
    }

    private final int code;
    private final OpCode base;

    OpCode(int code) {
        this.code = code;
        this.base = this;
    }

    OpCode(int code, OpCode base) {
        this.code = code;
        this.base = base;
    }

    /** The number on the wire. */
    public int code() {
        return code;
    }

    /** The operation with this number, or null where there is none. */
    public static OpCode of(int code) {
        if (code >= 0) {
            return code < BY_CODE.length ? BY_CODE[code] : null;
        }
        return switch (code) {
            case -1 -> ERROR;
            case -10 -> CREATE_SESSION;
            case -11 -> CLOSE_SESSION;
            default -> null;
        };
    }

    /** Whether ClickHouse Keeper has this request, and ZooKeeper does not. */
    public boolean isOfKeeper() {
        return base != this;
    }

    /**
     * The ZooKeeper operation that a Keeper request is a variant of; for all others, this one. The
     * record of a variant begins with the same fields as the record of its base.
     */
    public OpCode base() {
        return base;
    }
}
