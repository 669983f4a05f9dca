package zabra.tree.watch;

import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One of the two tables: its registrations in each mode. Path and watcher ids are those of the
 * owner of both tables, which this table keeps in use while it needs them.
 */
final class WatchTable {
    private final PathIds paths;
    private final WatcherIds watchers;
    private final Relation standard = new Relation();
    private final Relation persistent = new Relation();
    private final Relation recursive = new Relation();
    private final Relation[] modes = {standard, persistent, recursive};
    private int count;
    private int pathCount;

    WatchTable(PathIds paths, WatcherIds watchers) {
        this.paths = paths;
        this.watchers = watchers;
    }

    /** The number of (path, watcher) pairs, in whatever modes. */
    int count() {
        return count;
    }

    long heapBytes() {
        return standard.heapBytes() + persistent.heapBytes() + recursive.heapBytes();
    }

    private Relation in(WatchMode mode) {
        return switch (mode) {
            case STANDARD -> standard;
            case PERSISTENT -> persistent;
            case PERSISTENT_RECURSIVE -> recursive;
        };
    }

    private boolean contains(int path, int watcher) {
        for (Relation relation : modes) {
            if (relation.contains(path, watcher)) {
                return true;
            }
        }
        return false;
    }

    boolean contains(int path, int watcher, WatchMode mode) {
        return in(mode).contains(path, watcher);
    }

    void add(int path, int watcher, WatchMode mode) {
        boolean watched = hasPath(path);
        boolean known = watched && contains(path, watcher);
        if (in(mode).add(path, watcher)) {
            paths.retain(path);
            watchers.retain(watcher);
            watchers.weigh(watcher, paths.get(path), paths.isMissing(path), 1);
        }
        if (!known) {
            count++;
            pathCount += watched ? 0 : 1;
            watchers.get(watcher).watchCounted(paths.get(path), 1);
        }
    }

    void remove(int path, int watcher, WatchMode mode) {
        remove(path, watcher, in(mode));
    }

    private void remove(int path, int watcher, Relation relation) {
        if (relation.remove(path, watcher)) {
            pathCount -= hasPath(path) ? 0 : 1;
            removed(path, watcher);
        }
    }

    private void removed(int path, int watcher) {
        if (!contains(path, watcher)) {
            count--;
            watchers.get(watcher).watchCounted(paths.get(path), -1);
        }
        watchers.weigh(watcher, paths.get(path), paths.isMissing(path), -1);
        paths.release(path);
        if (paths.uses(path) == 0) {
            paths.setMissing(path, false);
        }
        watchers.release(watcher);
    }

    /** The path has ceased (+1) or begun (-1) to exist. */
    void weighMissing(int path, int change) {
        for (Relation relation : modes) {
            if (relation.size() != 0) {
                for (int watcher : relation.watchersOf(path)) {
                    watchers.weighMissing(watcher, paths.get(path), change);
                }
            }
        }
    }

    /** The path's standard watches were fired: they are spent. */
    void removeStandard(int path) {
        int[] spent = standard.removePath(path);
        pathCount -= spent.length == 0 || hasPath(path) ? 0 : 1;
        for (int watcher : spent) {
            removed(path, watcher);
        }
    }

    /** Takes out up to {@code max} watches of a watcher, in any mode. Returns their number. */
    int removeSome(int watcher, int max) {
        int removed = 0;
        for (Relation relation : modes) {
            if (removed < max) {
                for (int path : relation.pathsOf(watcher, 0, max - removed)) {
                    remove(path, watcher, relation);
                    removed++;
                }
            }
        }
        return removed;
    }

    /** Adds all watchers of exactly this path, in any mode, to {@code found}. */
    void collect(int path, IdBits found) {
        for (Relation relation : modes) {
            collect(relation, path, found);
        }
    }

    private static void collect(Relation relation, int path, IdBits found) {
        if (relation.size() != 0) {
            for (int watcher : relation.watchersOf(path)) {
                found.add(watcher);
            }
        }
    }

    int[] watchersOf(int path, WatchMode mode) {
        return in(mode).watchersOf(path);
    }

    /** Adds all recursive watchers of a path above {@code path} to {@code found}. */
    void collectAbove(String path, IdBits found) {
        if (recursive.size() == 0 || path.length() <= 1) {
            return;
        }
        int hash = 0;
        for (int i = 0; i < path.length(); i++) {
            char c = path.charAt(i);
            if (c == '/') {
                // The prefix before this slash; before the first slash that is the root.
                int above = i == 0 ? paths.find("/") : paths.findPrefix(path, i, hash);
                if (above >= 0) {
                    collect(recursive, above, found);
                }
            }
            hash = 31 * hash + c;
        }
    }

    /** Up to {@code max} of the watcher's paths from the id {@code least} on, ascending. */
    int[] pathsOf(int watcher, int least, int max) {
        return Stream.of(modes)
                .flatMapToInt(relation -> IntStream.of(relation.pathsOf(watcher, least, max)))
                .sorted()
                .distinct()
                .limit(max)
                .toArray();
    }

    /** The path has got another id. */
    void movePath(int from, int to) {
        for (Relation relation : modes) {
            relation.movePath(from, to);
        }
    }

    /** Frees the room for ids that no path has. */
    void trimPaths() {
        for (Relation relation : modes) {
            relation.trimPaths(paths.end());
        }
    }

    WatchSummary summary() {
        int connections = 0;
        for (int id = 0; id < watchers.end(); id++) {
            connections += hasWatcher(id) ? 1 : 0;
        }
        return new WatchSummary(connections, pathCount, count);
    }

    private boolean hasWatcher(int id) {
        for (Relation relation : modes) {
            if (relation.hasWatcher(id)) {
                return true;
            }
        }
        return false;
    }

    private boolean hasPath(int id) {
        for (Relation relation : modes) {
            if (relation.hasPath(id)) {
                return true;
            }
        }
        return false;
    }
}
