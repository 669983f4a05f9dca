package zabra.peer.connection;

import java.util.Arrays;
import zabra.protocol.RequestHeader;
import zabra.protocol.txn.LongMessages;
import zabra.protocol.txn.RequestRecord;

/**
 * Bytes from a client that cannot be processed yet: a part of a frame, or frames that have to wait.
 * It grows with the bytes that have arrived, not by an announced length alone, and an empty one
 * uses no memory, so thousands of idle connections cost no buffer. Lane thread only.
 */
final class InputBuffer {
    private static final byte[] NOTHING = new byte[0];

    /** Where a long frame begins in its array, so that a {@link RequestRecord} can adopt that. */
    private static final int LONG_FRAME_START =
            RequestRecord.ROOM_BEFORE - Integer.BYTES - RequestHeader.LENGTH;

    private byte[] bytes = NOTHING;
    private int start;
    private int length;

    boolean isEmpty() {
        return length == 0;
    }

    int length() {
        return length;
    }

    /** Where the bytes begin in the array from {@link #take}. */
    int start() {
        return start;
    }

    /** The memory that it takes. */
    int capacity() {
        return bytes.length;
    }

    /**
     * Adds bytes at the end.
     *
     * @param expected the length that will be needed. Beyond it, the array grows by a quarter
     */
    void append(byte[] source, int offset, int count, int expected) {
        if (count == 0) {
            return;
        }
        int needed = Math.addExact(length, count);
        if (bytes.length - start < needed) {
            grow(needed, expected);
        }
        System.arraycopy(source, offset, bytes, start + length, count);
        length = needed;
    }

    private void grow(int needed, int expected) {
        boolean whole = needed <= expected && LongMessages.deservesWholeArray(needed, expected);
        int newStart = whole ? LONG_FRAME_START : 0;
        byte[] larger =
                new byte
                        [whole
                                ? Math.addExact(expected, newStart + RequestRecord.ROOM_BEHIND)
                                : Math.max(
                                        needed,
                                        Math.clamp(
                                                bytes.length * 2L,
                                                0,
                                                Math.max(expected, length + length / 4)))];
        System.arraycopy(bytes, start, larger, newStart, length);
        bytes = larger;
        start = newStart;
    }

    /** The array, whose bytes the caller may change. */
    byte[] array() {
        return bytes;
    }

    /** Forgets so many bytes at the end. */
    void shorten(int count) {
        length -= count;
    }

    /** Removes and returns all bytes. {@link #keepRest} returns those that were not used. */
    byte[] take() {
        byte[] taken = bytes;
        clear();
        return taken;
    }

    /** Keeps the bytes of the array from {@link #take} that were not used. */
    void keepRest(byte[] taken, int from, int to) {
        if (from < to) {
            // A connection that takes short turns must not copy its input in each of them.
            boolean keeps = from <= LONG_FRAME_START || to - from > taken.length / 2;
            bytes = keeps ? taken : Arrays.copyOfRange(taken, from, to);
            start = keeps ? from : 0;
            length = to - from;
        }
    }

    void clear() {
        bytes = NOTHING;
        length = 0;
        start = 0;
    }
}
