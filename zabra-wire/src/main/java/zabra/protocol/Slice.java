package zabra.protocol;

import java.util.Arrays;
import java.util.Objects;

/**
 * Some bytes of an array, which others may use, too: a znode's data stays where the request or the
 * transaction has it. Nobody changes them. Two slices are equal if their bytes are.
 */
public record Slice(byte[] array, int offset, int length) {
    public Slice {
        Objects.checkFromIndexSize(offset, length, array.length);
    }

    /** All bytes of an array; null for null. */
    public static Slice of(byte[] bytes) {
        return bytes == null ? null : new Slice(bytes, 0, bytes.length);
    }

    /** The index after the last byte. */
    public int end() {
        return offset + length;
    }

    /** The bytes in an array of their own. */
    public byte[] toByteArray() {
        return Arrays.copyOfRange(array, offset, end());
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Slice that
                && Arrays.equals(array, offset, end(), that.array, that.offset, that.end());
    }

    @Override
    public int hashCode() {
        int hash = 1;
        for (int i = offset; i < end(); i++) {
            hash = 31 * hash + array[i];
        }
        return hash;
    }

    @Override
    public String toString() {
        return length + " bytes";
    }
}
