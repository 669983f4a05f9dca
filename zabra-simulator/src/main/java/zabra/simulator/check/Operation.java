package zabra.simulator.check;

import java.util.List;
import zabra.protocol.Id;
import zabra.protocol.JuteReader;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;
import zabra.protocol.Stat;

/** One request of a client, and what became of it. Pings and logins are no operations. */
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

    private final Connection connection;
    private final List<Id> identities;
    private final int xid;
    private final String path;
    private final RequestBody request;

    private Outcome outcome = Outcome.OPEN;

    /** Its place among all operations of the simulation. */
    private long number;

    private long zxid;
    private int error;
    private Slice reply;

    /**
     * @param path for messages: the first one of the request
     * @param body the record of the request
     */
    public Operation(Connection connection, int xid, OpCode op, String path, byte[] body) {
        this.connection = connection;
        this.identities = connection.identities();
        this.xid = xid;
        this.path = path;
        this.request = new RequestBody(op, new JuteReader(body));
        if (op == OpCode.CLOSE_SESSION) {
            connection.setAsksToClose();
        }
    }

    /** Null for a read behind the ConnectRequest of a new session, until that is answered. */
    public Session session() {
        return connection.session();
    }

    public Connection connection() {
        return connection;
    }

    /** Those of the connection when it was sent. */
    List<Id> identities() {
        return identities;
    }

    RequestBody request() {
        return request;
    }

    long number() {
        return number;
    }

    void setNumber(long place) {
        number = place;
    }

    public int xid() {
        return xid;
    }

    public OpCode op() {
        return request.op;
    }

    public String path() {
        return path;
    }

    /** Of the reply's header. */
    public long zxid() {
        return zxid;
    }

    public int error() {
        return error;
    }

    /** What follows the reply's header. */
    JuteReader reply() {
        return new JuteReader(reply);
    }

    /** Of a reply that ends with one. */
    public Stat stat() {
        JuteReader in = reply();
        in.skip(in.remaining() - Stat.LENGTH);
        return Stat.read(in);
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
        return switch (op().base()) {
            case CREATE, CREATE2, CREATE_CONTAINER, CREATE_TTL, DELETE, SET_DATA, SET_ACL -> true;
            case CHECK, MULTI, RECONFIG, CLOSE_SESSION -> true;
            default -> false;
        };
    }

    public void lost() {
        outcome = Outcome.UNKNOWN;
        if (request.watches != null) {
            session().setLostRestore();
        }
    }

    /**
     * @param rest stands behind the reply's header
     */
    public void answered(long replyZxid, int replyError, JuteReader rest) {
        zxid = replyZxid;
        error = replyError;
        reply = new Slice(rest.array(), rest.position(), rest.remaining());
        outcome = replyError == 0 ? Outcome.OK : Outcome.REFUSED;
        if (request.watches == null) {
            connection.setHadReply();
        }
    }

    @Override
    public String toString() {
        return session()
                + " xid "
                + xid
                + " "
                + op()
                + " "
                + path
                + " -> "
                + outcome
                + (outcome == Outcome.REFUSED ? " " + error : "")
                + " 0x"
                + Long.toHexString(zxid);
    }
}
