package zabra.protocol;

import java.util.Arrays;
import zabra.protocol.Effect.Other;
import zabra.protocol.Effect.Read;
import zabra.protocol.Effect.Write;

/**
 * The one description of each request: its number on the wire, its name in {@code cons}, its route,
 * its effect, where its paths are, whether a multi may have it, and whether a client may repeat it.
 * Limits, linearizable reads, statistics and the client take their lists from here. A transaction
 * has the number of its request.
 */
public enum OpCode {
    NOTIFICATION(0, "NOTI", Route.UNKNOWN, Other.NONE, Layout.NO_PATH, Part.NEVER, Repeat.NO),
    CREATE(1, "CREA", Route.ORDERED, Write.CREATES, Layout.CREATE, Part.OF_MULTI, Repeat.NO),
    DELETE(2, "DELE", Route.ORDERED, Write.DELETES, Layout.PATH_INT, Part.OF_MULTI, Repeat.NO),
    EXISTS(3, "EXIS", Route.READ, Read.STAT, Layout.PATH_WATCH, Part.OF_KEEPER_READ, Repeat.YES),
    GET_DATA(4, "GETD", Route.READ, Read.DATA, Layout.PATH_WATCH, Part.OF_MULTI_READ, Repeat.YES),
    SET_DATA(
            5,
            "SETD",
            Route.ORDERED,
            Write.SETS_DATA,
            Layout.PATH_DATA_VERSION,
            Part.OF_MULTI,
            Repeat.NO),
    GET_ACL(6, "GETA", Route.READ, Read.ACL, Layout.PATH, Part.NEVER, Repeat.YES),
    SET_ACL(
            7,
            "SETA",
            Route.ORDERED,
            Write.SETS_ACL,
            Layout.PATH_ACL_VERSION,
            Part.NEVER,
            Repeat.NO),
    GET_CHILDREN(
            8,
            "GETC",
            Route.READ,
            Read.CHILDREN,
            Layout.PATH_WATCH,
            Part.OF_MULTI_READ,
            Repeat.YES),
    SYNC(9, "SYNC", Route.ORDERED, Other.SYNCS, Layout.PATH, Part.NEVER, Repeat.YES),
    PING(11, "PING", Route.PING, Other.NONE, Layout.NO_PATH, Part.NEVER, Repeat.NO),
    GET_CHILDREN2(
            12,
            "GETC",
            Route.READ,
            Read.CHILDREN,
            Layout.PATH_WATCH,
            Part.OF_KEEPER_READ,
            Repeat.YES),
    CHECK(13, "CHEC", Route.UNKNOWN, Write.CHECKS, Layout.PATH_INT, Part.OF_MULTI, Repeat.NO),
    MULTI(14, "MULT", Route.ORDERED, Write.PARTS, Layout.PARTS, Part.NEVER, Repeat.NO),
    CREATE2(15, "CRE2", Route.ORDERED, Write.CREATES, Layout.CREATE, Part.OF_MULTI, Repeat.NO),
    RECONFIG(
            16,
            "RECO",
            Route.ORDERED,
            Write.CHANGES_MEMBERS,
            Layout.NO_PATH,
            Part.NEVER,
            Repeat.NO),
    CHECK_WATCHES(
            17, "CHKW", Route.READ, Read.CHECKS_WATCHES, Layout.PATH_INT, Part.NEVER, Repeat.YES),
    REMOVE_WATCHES(
            18, "REMW", Route.READ, Read.REMOVES_WATCHES, Layout.PATH_INT, Part.NEVER, Repeat.NO),
    CREATE_CONTAINER(
            19, "CREC", Route.ORDERED, Write.CREATES, Layout.CREATE, Part.OF_MULTI, Repeat.NO),
    DELETE_CONTAINER(20, "DELC", Route.UNKNOWN, Write.DELETES, Layout.PATH, Part.NEVER, Repeat.NO),
    CREATE_TTL(
            21, "CRET", Route.ORDERED, Write.CREATES, Layout.CREATE_TTL, Part.OF_MULTI, Repeat.NO),
    MULTI_READ(22, "MULR", Route.READ, Read.PARTS, Layout.PARTS, Part.NEVER, Repeat.YES),
    AUTH(100, "AUTH", Route.AUTH, Other.LOGS_IN, Layout.NO_PATH, Part.NEVER, Repeat.NO),
    SET_WATCHES(
            101,
            "SETW",
            Route.READ,
            Read.RESTORES_WATCHES,
            Layout.PATH_LISTS,
            Part.NEVER,
            Repeat.NO),
    SASL(102, "SASL", Route.SASL, Other.LOGS_IN, Layout.NO_PATH, Part.NEVER, Repeat.NO),
    GET_EPHEMERALS(103, "GETE", Route.READ, Read.EPHEMERALS, Layout.PREFIX, Part.NEVER, Repeat.YES),
    GET_ALL_CHILDREN_NUMBER(
            104, "GACN", Route.READ, Read.DESCENDANT_COUNT, Layout.PATH, Part.NEVER, Repeat.YES),
    SET_WATCHES2(
            105,
            "STW2",
            Route.READ,
            Read.RESTORES_WATCHES,
            Layout.PATH_LISTS,
            Part.NEVER,
            Repeat.NO),
    ADD_WATCH(106, "ADDW", Route.READ, Read.ADDS_WATCH, Layout.PATH_INT, Part.NEVER, Repeat.YES),
    WHO_AM_I(107, "WHOA", Route.READ, Read.IDENTITIES, Layout.NO_PATH, Part.NEVER, Repeat.YES),
    CREATE_SESSION(
            -10, "SESS", Route.UNKNOWN, Write.OPENS_SESSION, Layout.NO_PATH, Part.NEVER, Repeat.NO),
    CLOSE_SESSION(
            -11,
            "CLOS",
            Route.ORDERED,
            Write.CLOSES_SESSION,
            Layout.NO_PATH,
            Part.NEVER,
            Repeat.NO),
    ERROR(-1, "ERRO", Route.UNKNOWN, Other.NONE, Layout.NO_PATH, Part.NEVER, Repeat.NO),

    // The requests of ClickHouse Keeper. No transaction has these codes.
    FILTERED_LIST(500, GET_CHILDREN2, Route.READ, Layout.PATH_WATCH_FILTER),
    CHECK_NOT_EXISTS(501, CHECK, Route.ORDERED, Layout.PATH_INT),
    CREATE_IF_NOT_EXISTS(502, CREATE, Route.ORDERED, Layout.CREATE),
    REMOVE_RECURSIVE(503, DELETE, Route.ORDERED, Layout.PATH_INT);

    /** Which request may have an operation as a part. */
    public enum Part {
        NEVER,
        OF_MULTI,
        OF_MULTI_READ,
        /** Only of a multiRead in Keeper's form. */
        OF_KEEPER_READ
    }

    /** Whether a client may send a request again if its reply is lost. */
    private enum Repeat {
        YES,
        NO
    }

    private static final OpCode[] BY_CODE =
            new OpCode[Arrays.stream(values()).mapToInt(OpCode::code).max().orElseThrow() + 1];

    static {
        for (OpCode op : values()) {
            if (op.code >= 0) {
                BY_CODE[op.code] = op;
            }
        }
    }

    private final int code;
    private final String shortName;
    private final Route route;

    @SuppressWarnings("ImmutableEnumChecker") // All effects are enums.
    private final Effect effect;

    private final Layout layout;
    private final Part part;
    private final Repeat repeat;

    @SuppressWarnings("ImmutableEnumChecker") // Only a constructor sets it.
    private OpCode base = this;

    OpCode(
            int code,
            String shortName,
            Route route,
            Effect effect,
            Layout layout,
            Part part,
            Repeat repeat) {
        this.code = code;
        this.shortName = shortName;
        this.route = route;
        this.effect = effect;
        this.layout = layout;
        this.part = part;
        this.repeat = repeat;
    }

    /** A variant of Keeper. */
    OpCode(int code, OpCode base, Route route, Layout layout) {
        this(code, base.shortName, route, base.effect, layout, base.part, base.repeat);
        this.base = base;
    }

    /** The four letters that {@code cons} prints. */
    public String shortName() {
        return shortName;
    }

    public Route route() {
        return route;
    }

    public Effect effect() {
        return effect;
    }

    public Layout layout() {
        return layout;
    }

    public Part part() {
        return part;
    }

    /** Whether the request creates, deletes or changes the znodes at its paths. */
    public boolean writesZnodes() {
        return effect instanceof Write write
                && switch (write) {
                    case CREATES, DELETES, SETS_DATA, SETS_ACL, PARTS -> true;
                    case CHECKS, CHANGES_MEMBERS, OPENS_SESSION, CLOSES_SESSION -> false;
                };
    }

    /** Whether a client may send the request again if its reply is lost. */
    public boolean isRepeatable() {
        return repeat == Repeat.YES;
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
