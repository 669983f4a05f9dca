package zabra.protocol.txn;

import java.util.Arrays;
import zabra.protocol.JuteReader;
import zabra.protocol.Slice;

/**
 * The record of a client's write, with room around it. The transaction that a write becomes begins
 * with the same path and data. So {@link TxnEncoder} puts the rest of the transaction around them,
 * and they are copied once between the socket and the log. One thread at a time.
 */
public final class RequestRecord {
    public static final int ROOM_BEFORE = LoggedTxn.HEADER_LENGTH;

    /**
     * For a digest, and because the record of a created znode is a byte longer than its request.
     */
    public static final int ROOM_BEHIND = TxnCodec.DIGEST_LENGTH + 1;

    private final int length;

    private byte[] array;

    /**
     * While a transaction is in the array: the end of the record, which the transaction has
     * overwritten. Otherwise null.
     */
    private byte[] end;

    private boolean shared;

    private RequestRecord(byte[] array, int length) {
        this.array = array;
        this.length = length;
    }

    /** A copy of these bytes. */
    public static RequestRecord copyOf(byte[] bytes, int offset, int length) {
        byte[] array = new byte[ROOM_BEFORE + length + ROOM_BEHIND];
        System.arraycopy(bytes, offset, array, ROOM_BEFORE, length);
        return new RequestRecord(array, length);
    }

    /** A copy of these bytes. */
    public static RequestRecord copyOf(byte[] bytes) {
        return copyOf(bytes, 0, bytes.length);
    }

    /**
     * Takes over an array that nobody else will change. It copies the bytes if the array has too
     * little or too much room around them.
     */
    public static RequestRecord adopt(byte[] array, int offset, int length) {
        boolean fits =
                offset == ROOM_BEFORE
                        && array.length - offset - length >= ROOM_BEHIND
                        && LongMessages.fills(array, length);
        return fits ? new RequestRecord(array, length) : copyOf(array, offset, length);
    }

    public int length() {
        return length;
    }

    /** What it says. */
    public Slice bytes() {
        return new Slice(array(), ROOM_BEFORE, length);
    }

    /** Has {@code in} read the record. */
    public void readBy(JuteReader in) {
        in.wrap(array(), ROOM_BEFORE, length);
    }

    /**
     * Another thread will read the record, for instance to send it to the leader. So no transaction
     * may be written around it, even if this server becomes the leader in the meantime.
     */
    public void share() {
        shared = true;
    }

    boolean isShared() {
        return shared;
    }

    /** A record that has become a transaction is copied back, as for another leader. */
    byte[] array() {
        if (end != null) {
            array = array.clone();
            System.arraycopy(end, 0, array, ROOM_BEFORE + length - end.length, end.length);
            end = null;
        }
        return array;
    }

    /**
     * The array with its room. It belongs to the transaction from now on.
     *
     * @param keptUntil the index up to which the transaction leaves the record as it is
     */
    byte[] giveAway(int keptUntil) {
        byte[] given = array();
        end = Arrays.copyOfRange(given, keptUntil, ROOM_BEFORE + length);
        return given;
    }
}
