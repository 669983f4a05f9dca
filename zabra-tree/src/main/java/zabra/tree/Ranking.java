package zabra.tree;

import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.ToLongFunction;

/**
 * Keeps the keys whose amounts have reached a floor, largest first. It rounds the amounts down to
 * an eighth of the floor, so most changes of an amount do not change the ranking.
 */
final class Ranking<K> {
    private static final int STEPS_PER_FLOOR = 8;

    /** A node of the set, its element, and a small key. */
    private static final int ENTRY_BYTES = 88;

    private final long floor;
    private final NavigableSet<Ranked<K>> entries;
    private final ToLongFunction<K> keyBytes;
    private long heapBytes;

    /**
     * @param floor a power of two, at least 8
     * @param keyBytes the heap that the content of a key takes
     */
    Ranking(long floor, Comparator<K> keyOrder, ToLongFunction<K> keyBytes) {
        this.floor = floor;
        this.keyBytes = keyBytes;
        entries = new TreeSet<>(Ranking.<K>largestFirst().thenComparing(Ranked::key, keyOrder));
    }

    private static <K> Comparator<Ranked<K>> largestFirst() {
        return Comparator.comparingLong(entry -> -entry.amount());
    }

    /** Whether the change needs {@link #move}. Callers ask first, to avoid allocating the key. */
    boolean moves(long before, long after) {
        return rounded(before) != rounded(after);
    }

    void move(K key, long before, long after) {
        long bytes = ENTRY_BYTES + keyBytes.applyAsLong(key);
        if (before >= floor && entries.remove(new Ranked<>(key, rounded(before)))) {
            heapBytes -= bytes;
        }
        if (after >= floor && entries.add(new Ranked<>(key, rounded(after)))) {
            heapBytes += bytes;
        }
    }

    private long rounded(long amount) {
        return amount < floor ? 0 : amount & -(floor / STEPS_PER_FLOOR);
    }

    /** The first keys, with their exact amounts. */
    List<Ranked<K>> first(int count, ToLongFunction<K> exactAmount) {
        return entries.stream()
                .limit(count)
                .map(entry -> new Ranked<>(entry.key(), exactAmount.applyAsLong(entry.key())))
                .sorted(largestFirst())
                .toList();
    }

    long heapBytes() {
        return heapBytes;
    }
}
