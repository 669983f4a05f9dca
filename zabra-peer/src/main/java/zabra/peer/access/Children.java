package zabra.peer.access;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The children of a node in a tree of paths, by their UTF-8 names. A lookup allocates nothing. One
 * thread at a time may add; other threads may look meanwhile, and may then miss the newest child.
 */
final class Children<T> {
    private record Child<T>(int hash, byte[] name, T node) {}

    private static final @Nullable Child<?>[] EMPTY = new Child<?>[1];

    /** Open addressing. At least one slot is free. */
    private volatile @Nullable Child<?>[] slots = EMPTY;

    private int size;

    /** The end of the name that begins at {@code from}. */
    static int nameEnd(byte[] path, int from, int end) {
        int at = from;
        while (at < end && path[at] != '/') {
            at++;
        }
        return at;
    }

    private static int hash(byte[] path, int from, int to) {
        int hash = 0;
        for (int i = from; i < to; i++) {
            hash = 31 * hash + path[i];
        }
        return (hash * 0x9e3779b9) >>> 8;
    }

    @SuppressWarnings("unchecked") // Only add() fills the slots.
    @Nullable T get(byte[] path, int from, int to) {
        @Nullable Child<?>[] table = slots;
        if (table.length == 1) {
            return null;
        }
        int hash = hash(path, from, to);
        for (int i = hash; ; i++) {
            Child<?> child = table[i & (table.length - 1)];
            if (child == null) {
                return null;
            }
            if (child.hash == hash
                    && Arrays.equals(child.name, 0, child.name.length, path, from, to)) {
                return (T) child.node;
            }
        }
    }

    /** The name must be new. */
    void add(byte[] path, int from, int to, T node) {
        @Nullable Child<?>[] table = slots;
        if (2 * ++size > table.length) {
            table = new Child<?>[2 * table.length];
            for (Child<?> old : slots) {
                if (old != null) {
                    put(table, old);
                }
            }
        }
        put(table, new Child<>(hash(path, from, to), Arrays.copyOfRange(path, from, to), node));
        slots = table;
    }

    private static void put(@Nullable Child<?>[] table, Child<?> child) {
        int i = child.hash;
        while (table[i & (table.length - 1)] != null) {
            i++;
        }
        table[i & (table.length - 1)] = child;
    }

    int size() {
        return size;
    }

    @SuppressWarnings("unchecked") // Only add() fills the slots.
    List<T> all() {
        List<T> nodes = new ArrayList<>(size);
        for (Child<?> child : slots) {
            if (child != null) {
                nodes.add((T) child.node);
            }
        }
        return nodes;
    }

    void clear() {
        slots = EMPTY;
        size = 0;
    }
}
