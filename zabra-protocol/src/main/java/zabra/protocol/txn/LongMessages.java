package zabra.protocol.txn;

/** The rules for receiving a long message into one array, which its transaction then keeps. */
public final class LongMessages {
    private static final int ARRIVED_BYTES_MIN = 16 << 10;
    private static final int ADVANCE_FACTOR = 64;
    private static final int UNUSED_BYTES_MAX = 512;

    private LongMessages() {}

    /**
     * Whether enough has arrived to allocate the announced length. A length alone must cost no
     * memory.
     */
    public static boolean deservesWholeArray(int arrived, int announced) {
        return arrived > ARRIVED_BYTES_MIN && arrived >= announced / ADVANCE_FACTOR;
    }

    /** Whether content of this length uses nearly all of the array. */
    public static boolean fills(byte[] array, int length) {
        return array.length - length <= UNUSED_BYTES_MAX;
    }
}
