package zabra.protocol.txn;

import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;

/**
 * A transaction as it stands in the log and in proposals: its origin, its place in history and its
 * time, the record, and for all but errors the digest of the whole tree after it.
 *
 * @param sessionId the session that asked for it
 * @param cxid the request's xid in that session
 * @param zxid its place in history
 * @param timeMillis the leader's wall clock when it prepared the transaction
 * @param hasDigest whether a digest of version 2 follows
 * @param digest meaningful only with {@code hasDigest}
 */
public record LoggedTxn(
        long sessionId,
        int cxid,
        long zxid,
        long timeMillis,
        Txn txn,
        boolean hasDigest,
        long digest) {
    /** Bytes before the record: the first fields, and the type. */
    static final int HEADER_LENGTH = 32;

    /**
     * The cxid of a createSession that records a move. Followers of ZooKeeper match transactions
     * with writes by the cxid alone, so it is a number that no client library reaches.
     */
    public static final int MOVE_CXID = 0x9a4d_4f56;

    /** One without a digest. */
    public LoggedTxn(long sessionId, int cxid, long zxid, long timeMillis, Txn txn) {
        this(sessionId, cxid, zxid, timeMillis, txn, false, 0);
    }

    /** Whether it records that a client has returned to its session on a new connection. */
    public boolean isMove() {
        return cxid == MOVE_CXID && txn instanceof Txn.CreateSession;
    }

    public void write(JuteWriter out) {
        writeHeader(out);
        TxnCodec.write(out, txn);
        writeDigest(out);
    }

    void writeHeader(JuteWriter out) {
        out.writeLong(sessionId)
                .writeInt(cxid)
                .writeLong(zxid)
                .writeLong(timeMillis)
                .writeInt(txn.op().code());
    }

    /** The end of the bytes; nothing if there is no digest. */
    void writeDigest(JuteWriter out) {
        if (hasDigest) {
            out.writeInt(TxnCodec.DIGEST_VERSION).writeLong(digest);
        }
    }

    /** Whether the header of that payload has the cxid of a move. */
    public static boolean hasCxidOfMove(Slice payload) {
        if (payload.length() < HEADER_LENGTH) {
            return false;
        }
        JuteReader in = new JuteReader(payload);
        in.skip(Long.BYTES);
        return in.readInt() == MOVE_CXID;
    }

    /** Whether the header of that payload has the type of a refused request. */
    public static boolean isFailed(Slice payload) {
        if (payload.length() < HEADER_LENGTH) {
            return false;
        }
        JuteReader in = new JuteReader(payload);
        in.skip(HEADER_LENGTH - Integer.BYTES);
        return in.readInt() == OpCode.ERROR.code();
    }

    /** Reads a whole payload. A digest of another version than 2 is passed over. */
    public static LoggedTxn read(JuteReader in) {
        long sessionId = in.readLong();
        int cxid = in.readInt();
        long zxid = in.readLong();
        long timeMillis = in.readLong();
        Txn txn = TxnCodec.read(in, in.readInt());
        boolean hasDigest = false;
        long digest = 0;
        if (in.remaining() >= TxnCodec.DIGEST_LENGTH) {
            int version = in.readInt();
            digest = in.readLong();
            hasDigest = version == TxnCodec.DIGEST_VERSION;
        }
        return new LoggedTxn(
                sessionId, cxid, zxid, timeMillis, txn, hasDigest, hasDigest ? digest : 0);
    }
}
