package zabra.protocol;

import java.util.List;

/** Estimates how much of the heap a value takes. The memory budget counts with these numbers. */
public final class HeapBytes {
    private static final int ARRAY_HEADER = 16;
    private static final int STRING_HEADERS = 44;
    private static final int SMALL_OBJECT = 28;

    /** The smallest region of G1. */
    private static final int REGION = 1 << 20;

    private HeapBytes() {}

    /** An array of this many bytes. */
    public static long ofArray(long length) {
        return ofArray(length, REGION);
    }

    /**
     * The same in regions of this size. A large array also takes the space that it leaves unusable
     * in them.
     */
    public static long ofArray(long length, long region) {
        long bytes = ARRAY_HEADER + length;
        if (bytes <= region / 8) {
            return bytes;
        }
        return bytes <= region
                ? region / (region / bytes)
                : -Math.floorDiv(-bytes, region) * region;
    }

    /** A string; 0 for null. */
    public static long of(String text) {
        if (text == null) {
            return 0;
        }
        int bits = 0;
        for (int i = 0; i < text.length(); i++) {
            bits |= text.charAt(i);
        }
        return STRING_HEADERS
                - ARRAY_HEADER
                + ofArray((long) text.length() * (bits > 0xff ? 2 : 1));
    }

    /** An identity in a list. */
    public static long of(Id id) {
        return SMALL_OBJECT + of(id.scheme()) + of(id.id());
    }

    /** The identities of a connection. */
    public static long ofIdentities(List<Id> identities) {
        long sum = 0;
        for (int i = 0; i < identities.size(); i++) {
            sum += of(identities.get(i));
        }
        return sum;
    }

    /** An ACL; 0 for the open one, which all znodes share. */
    public static long ofAcl(List<Acl> acl) {
        if (acl == null || acl.equals(Acl.OPEN)) {
            return 0;
        }
        long sum = 0;
        for (int i = 0; i < acl.size(); i++) {
            sum += SMALL_OBJECT + of(acl.get(i).id());
        }
        return sum;
    }
}
