package zabra.tree.watch;

import java.util.Arrays;

/** Ids of watchers, told apart by identity. */
final class WatcherIds extends Ids<Watcher> {
    private static final int WATCH_BYTES = 80;

    /** By id: what the watches would take if no other watcher had their paths. */
    private long[] weights = new long[16];

    WatcherIds() {
        super(new Watcher[0]);
    }

    // The hash differs from run to run, but it decides only where an id is found, never which.
    @Override
    int hash(Watcher watcher) {
        return System.identityHashCode(watcher);
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    boolean same(Watcher a, Watcher b) {
        return a == b;
    }

    /** The watcher got (+1) or lost (-1) a watch on this path. */
    void weigh(int id, String path, int change) {
        if (id >= weights.length) {
            weights = Arrays.copyOf(weights, 2 * id);
        }
        weights[id] += (long) change * (WATCH_BYTES + path.length());
    }

    /** The length of an encoded list of the watched paths, with one byte for each character. */
    long listBytes(int id) {
        return weights[id] - (long) uses(id) * (WATCH_BYTES - Integer.BYTES);
    }

    long weight(int id) {
        return weights[id];
    }
}
