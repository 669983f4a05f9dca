package zabra.tree.watch;

import java.util.Arrays;

/** Ids of watchers, told apart by identity. */
final class WatcherIds extends Ids<Watcher> {
    private static final int WATCH_BYTES = 80;

    /** By id: what the watches would take if no other watcher had their paths. */
    private long[] weights = new long[16];

    /** By id: the part of that weight for paths that do not exist. */
    private long[] missingWeights = new long[16];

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
    void weigh(int id, String path, boolean missing, int change) {
        if (id >= weights.length) {
            weights = Arrays.copyOf(weights, 2 * id);
            missingWeights = Arrays.copyOf(missingWeights, 2 * id);
        }
        weights[id] += change * weightOf(path);
        if (missing) {
            weighMissing(id, path, change);
        }
        if (weights[id] > get(id).peakWeight()) {
            get(id).setPeakWeight(weights[id]);
        }
    }

    /** A path that the watcher watches has ceased (+1) or begun (-1) to exist. */
    void weighMissing(int id, String path, int change) {
        missingWeights[id] += change * weightOf(path);
    }

    static long weightOf(String path) {
        return (long) WATCH_BYTES + path.length();
    }

    long missingWeight(int id) {
        return missingWeights[id];
    }

    /** The length of an encoded list of the watched paths, with one byte for each character. */
    long listBytes(int id) {
        return weights[id] - (long) uses(id) * (WATCH_BYTES - Integer.BYTES);
    }

    long weight(int id) {
        return weights[id];
    }
}
