package zabra.peer.connection;

import java.util.Arrays;

/**
 * Bytes from a client that cannot be processed yet: a part of a frame, or frames that have to wait.
 * It only grows by bytes that have arrived, not by announced lengths, and an empty one uses no
 * memory, so thousands of idle connections cost no buffer. Lane thread only.
 */
final class InputBuffer {
    private static final byte[] NOTHING = new byte[0];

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
     * @param expected the length that will be needed; it grows no further in advance
     */
    void append(byte[] source, int offset, int count, int expected) {
        if (count == 0) {
            return;
        }
        int needed = Math.addExact(length, count);
        if (bytes.length - start < needed) {
            bytes =
                    Arrays.copyOfRange(
                            bytes,
                            start,
                            start + Math.max(needed, Math.min(bytes.length * 2, expected)));
            start = 0;
        }
        System.arraycopy(source, offset, bytes, start + length, count);
        length = needed;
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
            boolean keeps = from == 0 || to - from > taken.length / 2;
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
