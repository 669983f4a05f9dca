package zabra.peer.exchange;

import java.util.List;
import zabra.peer.access.ClientAccess;
import zabra.protocol.Effect;
import zabra.protocol.ErrorCode;
import zabra.protocol.HeapBytes;
import zabra.protocol.Id;
import zabra.protocol.OpCode;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.RequestRecord;
import zabra.protocol.txn.Txn;
import zabra.tree.prepare.WriteRequest;

/**
 * A client's request whose order matters: a write, a sync, or a read behind writes of its session.
 * This object goes from the lane through the replica, until the request is answered.
 *
 * <p>A write waits for its transaction. The leader knows the zxid, and a learner recognizes the
 * transaction by its place in the order, session, xid and operation. A sync waits until its barrier
 * is reached. Everything else only waits for the requests before it, and for those of the session's
 * older connections.
 *
 * <p>The lane makes it. After that, only the replica thread uses it.
 */
public final class ClientRequest implements ReplicaMessage, WriteRequest {
    private enum Kind {
        WRITE,
        SYNC,
        AT_ONCE
    }

    private static final long UNKNOWN = -1;

    /** The objects of a request in flight, beside its bytes. */
    private static final int REQUEST_BYTES = 200;

    private final ClientHandle connection;
    private final long sessionId;
    private final int xid;
    private final OpCode op;
    private final List<Id> identities;
    private final long receivedMicros;
    private final int bodyLength;
    private final int reservedBytes;

    /** Null when nobody may read it any more. */
    private RequestRecord body;

    private Kind kind;
    private ErrorCode refusal;

    /**
     * For a write: its transaction. For a sync: the last transaction that must be applied before
     * the answer.
     */
    private long zxid = UNKNOWN;

    private ClientAccess allowedBy;
    private boolean reached;
    private boolean keeperWrite;
    private int queuedMillis;

    /**
     * @param body the bytes after the header
     * @param identities those of the connection when the request was read
     * @param receivedMicros monotonic
     * @param reservedBytes the room that the lane has reserved for the reply
     */
    public ClientRequest(
            ClientHandle connection,
            long sessionId,
            int xid,
            OpCode op,
            RequestRecord body,
            List<Id> identities,
            long receivedMicros,
            int reservedBytes) {
        this.connection = connection;
        this.sessionId = sessionId;
        this.xid = xid;
        this.op = op;
        this.body = body;
        this.bodyLength = body.length();
        this.identities = identities;
        this.receivedMicros = receivedMicros;
        this.reservedBytes = reservedBytes;
    }

    /** The memory that a request takes. Its identities travel with it to the leader. */
    public static long cost(int bytes, long identityBytes) {
        return REQUEST_BYTES + HeapBytes.ofArray(bytes) + identityBytes;
    }

    /**
     * @param access what the lane has checked the request with; null if there were no rules
     */
    public void setAllowedBy(ClientAccess access) {
        allowedBy = access;
    }

    /** Whether the lane has checked the request with the present access rules. */
    public boolean isStillAllowed() {
        return allowedBy != null && allowedBy.isCurrent();
    }

    public ClientHandle connection() {
        return connection;
    }

    @Override
    public Object attachment() {
        return connection;
    }

    @Override
    public long sessionId() {
        return sessionId;
    }

    @Override
    public int xid() {
        return xid;
    }

    @Override
    public OpCode op() {
        return op;
    }

    /** Only before {@link #forgetBody}. */
    @Override
    public RequestRecord body() {
        if (body == null) {
            throw new IllegalStateException("the body of " + op + " is read after its end");
        }
        return body;
    }

    /** The length that counts for limits, also without the body. */
    public int bodyLength() {
        return bodyLength;
    }

    /**
     * Nobody will read the body again. It is released at once, because the bodies of thousands of
     * requests in flight would cost the garbage collector most of its time.
     */
    public void forgetBody() {
        body = null;
    }

    @Override
    public List<Id> identities() {
        return identities;
    }

    public long receivedMicros() {
        return receivedMicros;
    }

    /** The replica begins to process it. */
    public void setProcessed(long nowMicros) {
        queuedMillis = (int) ((nowMicros - receivedMicros) / 1000);
    }

    public void setKeeperWrite(boolean is) {
        keeperWrite = is;
    }

    /** Whether it has writes of ClickHouse Keeper. Its reply then needs its body. */
    public boolean isKeeperWrite() {
        return keeperWrite;
    }

    @Override
    public boolean mayHaveKeeperWrites() {
        return keeperWrite;
    }

    public int queuedMillis() {
        return queuedMillis;
    }

    public int reservedBytes() {
        return reservedBytes;
    }

    // ---- what it waits for

    private ClientRequest waits(Kind what, long until, ErrorCode because) {
        kind = what;
        zxid = until;
        refusal = because;
        reached = false;
        return this;
    }

    /** A write whose transaction this server made. */
    public ClientRequest proposed(long transaction) {
        return waits(Kind.WRITE, transaction, null);
    }

    /** A write that the leader has to make a transaction of. */
    public ClientRequest forwarded() {
        return waits(Kind.WRITE, UNKNOWN, null);
    }

    /** A sync. */
    public ClientRequest synchronizing() {
        return waits(Kind.SYNC, UNKNOWN, null);
    }

    /** A read behind writes of its session. */
    public ClientRequest reading() {
        return waits(Kind.AT_ONCE, UNKNOWN, null);
    }

    /** It is answered by a header alone. {@code OK} if there was nothing to do. */
    public ClientRequest refused(ErrorCode reason) {
        return waits(Kind.AT_ONCE, UNKNOWN, reason);
    }

    /** Null if it was not refused. */
    public ErrorCode refusal() {
        return refusal;
    }

    public boolean isWrite() {
        return kind == Kind.WRITE;
    }

    public boolean isSync() {
        return kind == Kind.SYNC;
    }

    /**
     * The barrier of this sync is reached. It is answered when everything up to {@code afterZxid}
     * is applied.
     */
    public void reach(long afterZxid) {
        reached = true;
        zxid = afterZxid;
    }

    public boolean isReached() {
        return reached;
    }

    /** Whether it can be answered now, if it is the first. */
    public boolean isReady(long applied) {
        return switch (kind) {
            case WRITE -> false;
            case SYNC -> reached && applied >= zxid;
            case AT_ONCE -> applied >= connection.ownerSince() || connection.isAborted();
        };
    }

    /** Whether that is the transaction of this write, if no earlier write waits. */
    public boolean became(LoggedTxn txn) {
        if (kind != Kind.WRITE || zxid != UNKNOWN) {
            return kind == Kind.WRITE && zxid == txn.zxid();
        }
        return sessionId == txn.sessionId()
                && xid == txn.cxid()
                && txn.zxid() > connection.ownerSince()
                && canBecome(txn);
    }

    private boolean canBecome(LoggedTxn txn) {
        return switch (txn.txn()) {
            case Txn.Failed(int error) ->
                    error != ErrorCode.SESSIONMOVED.code()
                            || !connection.isKnownToLeaderOf(txn.zxid());
            case Txn.Create _, Txn.CreateContainer _, Txn.CreateTtl _ ->
                    op.effect() == Effect.Write.CREATES && !op.isOfKeeper();
            case Txn.Delete _ -> op == OpCode.DELETE;
            case Txn.SetData _ -> op == OpCode.SET_DATA || op == OpCode.RECONFIG;
            case Txn.SetAcl _ -> op == OpCode.SET_ACL;
            case Txn.Multi _ -> op == OpCode.MULTI || op.isOfKeeper();
            case Txn.CloseSession _ -> op == OpCode.CLOSE_SESSION;
            case Txn.CreateSession _, Txn.Check _ -> false;
        };
    }
}
