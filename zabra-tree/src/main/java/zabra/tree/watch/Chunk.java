package zabra.tree.watch;

import java.util.Arrays;

/**
 * A set of 16-bit values: a sorted array, or a bitmap up to the largest value if that is smaller.
 */
final class Chunk {
    private static final int BITMAP_WORDS = 1024;

    /**
     * Four values in the array take as much memory as one word of the bitmap. The bitmap becomes an
     * array again only at one value per word, so that a set does not switch back and forth.
     */
    private static final int VALUES_PER_WORD = 4;

    private int count;
    private char[] sorted = new char[8];
    private long[] bits;

    int count() {
        return count;
    }

    boolean contains(char value) {
        return bits != null
                ? words(value) <= bits.length && (bits[value >>> 6] & (1L << value)) != 0
                : Arrays.binarySearch(sorted, 0, count, value) >= 0;
    }

    /** Whether the set changed. */
    boolean add(char value) {
        if (bits != null && words(value) > bits.length) {
            extendBits(words(value));
        }
        if (bits != null) {
            if (contains(value)) {
                return false;
            }
            bits[value >>> 6] |= 1L << value;
            count++;
            return true;
        }
        int at = Arrays.binarySearch(sorted, 0, count, value);
        if (at >= 0) {
            return false;
        }

        at = -at - 1;
        if (count == sorted.length) {
            sorted = Arrays.copyOf(sorted, count + 1 + (count >> 1));
        }
        System.arraycopy(sorted, at, sorted, at + 1, count - at);
        sorted[at] = value;
        count++;
        if (count >= VALUES_PER_WORD * words(sorted[count - 1])) {
            toBits();
        }
        return true;
    }

    /** The length of a bitmap that ends with this value. */
    private static int words(char value) {
        return (value >>> 6) + 1;
    }

    private void extendBits(int words) {
        int length = Math.clamp(bits.length + bits.length / 4, words, BITMAP_WORDS);
        if (count > 2 * length) {
            bits = Arrays.copyOf(bits, length);
        } else {
            toArray();
        }
    }

    /** Whether the set changed. */
    boolean remove(char value) {
        if (bits != null) {
            if (!contains(value)) {
                return false;
            }
            bits[value >>> 6] &= ~(1L << value);
            count--;
            if (count == bits.length) {
                toArray();
            }
            return true;
        }
        int at = Arrays.binarySearch(sorted, 0, count, value);
        if (at < 0) {
            return false;
        }
        System.arraycopy(sorted, at + 1, sorted, at, count - at - 1);
        count--;
        return true;
    }

    /**
     * Writes {@code base} plus each value from {@code least} on to {@code target}, from {@code at}
     * until the target is full. Returns the end.
     */
    int copyTo(int[] target, int at, int base, char least) {
        int to = at;
        if (bits == null) {
            int first = least == 0 ? 0 : Arrays.binarySearch(sorted, 0, count, least);
            for (int i = first < 0 ? -first - 1 : first; i < count && to < target.length; i++) {
                target[to++] = base + sorted[i];
            }
            return to;
        }
        long mask = -1L << least;
        for (int word = least >>> 6; word < bits.length && to < target.length; word++) {
            for (long rest = bits[word] & mask; rest != 0 && to < target.length; rest &= rest - 1) {
                target[to++] = base + (word << 6) + Long.numberOfTrailingZeros(rest);
            }
            mask = -1L;
        }
        return to;
    }

    private void toBits() {
        bits = new long[words(sorted[count - 1])];
        for (int i = 0; i < count; i++) {
            bits[sorted[i] >>> 6] |= 1L << sorted[i];
        }
        sorted = null;
    }

    private void toArray() {
        int[] values = new int[count];
        copyTo(values, 0, 0, (char) 0);
        sorted = new char[count + (count >> 1)];
        for (int i = 0; i < count; i++) {
            sorted[i] = (char) values[i];
        }
        bits = null;
    }
}
