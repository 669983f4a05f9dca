package zabra.tree.watch;

/**
 * The watchers of each path, for one table and one mode: pairs of path id and watcher id, in both
 * directions.
 */
final class Relation {
    private static final int PAIR_BYTES = 6;
    private static final int SET_BYTES = 128;

    private final IntMultimap watchersOf = new IntMultimap();
    private final IntMultimap pathsOf = new IntMultimap();
    private int size;

    /** The number of pairs. */
    int size() {
        return size;
    }

    /** Whether the pair was not there. */
    boolean add(int path, int watcher) {
        if (!watchersOf.add(path, watcher)) {
            return false;
        }
        pathsOf.add(watcher, path);
        size++;
        return true;
    }

    /** Whether the pair was there. */
    boolean remove(int path, int watcher) {
        // Most relations are empty most of the time.
        if (size == 0 || !watchersOf.remove(path, watcher)) {
            return false;
        }
        pathsOf.remove(watcher, path);
        size--;
        return true;
    }

    /** Takes all pairs of a path out; returns its watchers, ascending. */
    int[] removePath(int path) {
        int[] watchers = watchersOf.values(path);
        watchersOf.clear(path);
        for (int watcher : watchers) {
            pathsOf.remove(watcher, path);
        }
        size -= watchers.length;
        return watchers;
    }

    /** Gives the watchers of a path to an id that has none. */
    void movePath(int from, int to) {
        for (int watcher : removePath(from)) {
            add(to, watcher);
        }
    }

    /** Frees the room for the path ids from {@code end} on, which must be unused. */
    void trimPaths(int end) {
        watchersOf.trim(end);
    }

    boolean contains(int path, int watcher) {
        return size != 0 && watchersOf.contains(path, watcher);
    }

    boolean hasPath(int path) {
        return watchersOf.size(path) != 0;
    }

    boolean hasWatcher(int watcher) {
        return pathsOf.size(watcher) != 0;
    }

    /** A copy of the path's watchers, ascending. */
    int[] watchersOf(int path) {
        return watchersOf.values(path);
    }

    /** A copy of up to {@code max} of the watcher's paths from {@code least} on, ascending. */
    int[] pathsOf(int watcher, int least, int max) {
        return pathsOf.values(watcher, least, max);
    }

    long heapBytes() {
        return (long) PAIR_BYTES * size + (long) SET_BYTES * (watchersOf.sets() + pathsOf.sets());
    }
}
