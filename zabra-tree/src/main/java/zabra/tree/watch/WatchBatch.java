package zabra.tree.watch;

import java.util.ArrayList;
import java.util.List;

/**
 * Standard watches that one thread collects, so that it takes the lock of {@link Watches} once for
 * all of them. The thread must {@link #register} them before it releases the tree lock: no watch
 * fires until then.
 */
public final class WatchBatch {
    /** A batch registers its watches when they take this much heap. */
    public static final int BYTES_MAX = 8 << 10;

    record Watch(String path, Watcher watcher, boolean children, boolean missing) {}

    private final Watches watches;
    private final List<Watch> collected = new ArrayList<>();
    private long heapBytes;

    public WatchBatch(Watches watches) {
        this.watches = watches;
    }

    /**
     * @param missing whether the path does not exist
     */
    public void add(String path, Watcher watcher, boolean children, boolean missing) {
        // The string keeps its hash, so other threads do not wait for this work.
        int _ = path.hashCode();
        collected.add(new Watch(path, watcher, children, missing));
        heapBytes += Watches.heapBytes(path);
        if (heapBytes >= BYTES_MAX) {
            register();
        }
    }

    public void register() {
        if (collected.isEmpty()) {
            return;
        }
        try {
            watches.addAll(collected);
        } finally {
            collected.clear();
            heapBytes = 0;
        }
    }
}
