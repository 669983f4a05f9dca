package zabra.protocol.txn;

import zabra.protocol.JuteWriter;
import zabra.protocol.Slice;

/** Encodes the transactions that this server makes. One thread. */
public final class TxnEncoder {
    private static final byte[] NOTHING = {};
    private static final int KEPT_BYTES_MAX = 256 << 10;

    private final JuteWriter scratch = new JuteWriter(4096);
    private final JuteWriter around = new JuteWriter(0);

    /** The transaction in an array of its own. */
    public Slice encode(LoggedTxn txn) {
        scratch.clear();
        txn.write(scratch);
        Slice encoded = Slice.of(scratch.toByteArray());
        scratch.clearAndShrink(KEPT_BYTES_MAX);
        return encoded;
    }

    /**
     * The transaction that a request became. It is written around path and data of the request's
     * record, if that has the same ones and is not shared. Reading the record afterwards copies it.
     */
    public Slice encode(LoggedTxn txn, RequestRecord record) {
        if (record.isShared() || !(txn.txn() instanceof Txn.WithData made) || !isAt(record, made)) {
            return encode(txn);
        }
        byte[] array = record.giveAway(made.data().end());
        around.wrap(array, 0);
        txn.writeHeader(around);
        around.wrap(array, made.data().end());
        TxnCodec.writeBehindData(around, made);
        txn.writeDigest(around);
        Slice encoded = new Slice(around.array(), 0, around.position());
        around.wrap(NOTHING, 0);
        return encoded;
    }

    /**
     * Whether the record has the path and the data of the transaction. The path of a sequential
     * znode differs, because it ends with a number. A path with other characters than ASCII is not
     * compared, because it is rare.
     */
    @SuppressWarnings("ReferenceEquality") // The very array, not an equal one.
    private static boolean isAt(RequestRecord record, Txn.WithData made) {
        String path = made.path();
        int pathAt = RequestRecord.ROOM_BEFORE + Integer.BYTES;
        int dataAt = pathAt + path.length() + Integer.BYTES;
        Slice data = made.data();
        if (data == null || data.array() != record.array() || data.offset() != dataAt) {
            return false;
        }
        for (int i = 0; i < path.length(); i++) {
            if (record.array()[pathAt + i] != path.charAt(i)) {
                return false;
            }
        }
        return true;
    }
}
