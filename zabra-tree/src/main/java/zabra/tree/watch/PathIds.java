package zabra.tree.watch;

import java.util.BitSet;
import zabra.protocol.HeapBytes;

/** Ids of watched paths. */
final class PathIds extends Ids<String> {
    /** The places of an id in the arrays of ids and relations. */
    private static final int ID_BYTES = 36;

    /** The ids of the paths that do not exist. */
    private final BitSet missing = new BitSet();

    private long heapBytes;

    PathIds() {
        super(new String[0]);
    }

    @Override
    int hash(String path) {
        return path.hashCode();
    }

    @Override
    boolean same(String a, String b) {
        return a.equals(b);
    }

    /**
     * The id of the first {@code length} characters of {@code path}, or -1, without making a string
     * of them.
     *
     * @param hash what {@link String#hashCode} would give for them
     */
    int findPrefix(String path, int length, int hash) {
        int slot = home(hash);
        for (int id = at(slot); id >= 0; id = at(slot)) {
            String candidate = get(id);
            if (candidate.length() == length && path.startsWith(candidate)) {
                return id;
            }
            slot = after(slot);
        }
        return -1;
    }

    @Override
    void counted(String path, int change) {
        heapBytes += change * heapBytes(path);
    }

    boolean isMissing(int id) {
        return missing.get(id);
    }

    void setMissing(int id, boolean is) {
        missing.set(id, is);
    }

    /** The heap that all paths take. */
    long heapBytes() {
        return heapBytes;
    }

    static long heapBytes(String path) {
        return ID_BYTES + HeapBytes.of(path);
    }
}
