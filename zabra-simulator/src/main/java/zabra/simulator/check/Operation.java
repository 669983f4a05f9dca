package zabra.simulator.check;

import java.util.List;
import zabra.protocol.OpCode;
import zabra.protocol.Stat;

/** One request of a client, and what became of it. */
public final class Operation {
    /** What the client knows. */
    private enum Outcome {
        /** No answer yet. */
        OPEN,
        /** Answered without an error. */
        OK,
        /** Refused: see {@link Operation#error()}. */
        REFUSED,
        /** The connection was lost first: it may have happened, or may still happen. */
        UNKNOWN
    }

    private final Session session;
    private final int xid;
    private final OpCode op;
    private final String path;
    private final byte[] data;

    private Outcome outcome = Outcome.OPEN;

    private long zxid;
    private int error;
    private String resultPath;
    private byte[] resultData;
    private Stat stat;
    private List<String> children;

    /**
     * @param path as asked, without a sequence number
     * @param data to be written; null for what writes none
     */
    public Operation(Session session, int xid, OpCode op, String path, byte[] data) {
        this.session = session;
        this.xid = xid;
        this.op = op;
        this.path = path;
        this.data = data;
    }

    public Session session() {
        return session;
    }

    public int xid() {
        return xid;
    }

    public OpCode op() {
        return op;
    }

    public String path() {
        return path;
    }

    public byte[] data() {
        return data;
    }

    /** Of the reply's header. */
    public long zxid() {
        return zxid;
    }

    public int error() {
        return error;
    }

    /** Of a create: the path with its sequence number. */
    public String resultPath() {
        return resultPath;
    }

    /** Of a getData. */
    public byte[] resultData() {
        return resultData;
    }

    /** Where the reply has one. */
    public Stat stat() {
        return stat;
    }

    /** Of a getChildren. */
    public List<String> children() {
        return children;
    }

    /** Whether its client still waits for the reply. */
    public boolean isOpen() {
        return outcome == Outcome.OPEN;
    }

    public boolean isOk() {
        return outcome == Outcome.OK;
    }

    /** Whether it asks for a change of the state. */
    public boolean isWrite() {
        return switch (op) {
            case CREATE2, DELETE, SET_DATA, MULTI, RECONFIG, CLOSE_SESSION -> true;
            case CHECK_NOT_EXISTS, CREATE_IF_NOT_EXISTS, REMOVE_RECURSIVE -> true;
            default -> false;
        };
    }

    public void lost() {
        outcome = Outcome.UNKNOWN;
    }

    public void answered(long replyZxid, int replyError) {

        zxid = replyZxid;
        error = replyError;
        outcome = replyError == 0 ? Outcome.OK : Outcome.REFUSED;
    }

    public void result(String path, byte[] data, Stat stat, List<String> children) {
        this.resultPath = path;
        this.resultData = data;
        this.stat = stat;
        this.children = children;
    }

    @Override
    public String toString() {
        return session
                + " xid "
                + xid
                + " "
                + op
                + " "
                + path
                + " -> "
                + outcome
                + (outcome == Outcome.REFUSED ? " " + error : "")
                + " 0x"
                + Long.toHexString(zxid);
    }
}
