package zabra.peer.load;

import java.util.ArrayDeque;
import java.util.List;

/** Keeps the last entries that were added. Thread-safe. */
public final class RecentList<T> {
    private final int sizeMax;
    private final ArrayDeque<T> entries = new ArrayDeque<>();

    public RecentList(int sizeMax) {
        this.sizeMax = sizeMax;
    }

    public synchronized void add(T entry) {
        if (entries.size() == sizeMax) {
            entries.removeLast();
        }
        entries.addFirst(entry);
    }

    /** Newest first. */
    public synchronized List<T> entries() {
        return List.copyOf(entries);
    }
}
