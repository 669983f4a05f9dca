package zabra.tree.watch;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.IntToLongFunction;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import zabra.protocol.Acl;
import zabra.tree.Ranked;
import zabra.tree.TreeListener;
import zabra.tree.acl.Acls;

/**
 * The watches of all connections of this server: the data table and the child table.
 *
 * <p>Threads: registration and removal may come from any thread that holds the tree lock on its
 * read or write side; firing only from the one that holds the write side. An internal lock guards
 * the tables, because several readers register at once. It is not held while watchers are called,
 * so that a watcher may remove itself. The questions ({@link #count}, {@link #summary}, {@link
 * #forEachWatcher}, {@link #forEachPath}) need no tree lock. Work on many watches holds the
 * internal lock for one slice at a time.
 */
public final class Watches implements TreeListener {
    private static final Watcher[] NOBODY = {};

    /** Tables that never had more paths are not worth shrinking. */
    private static final int SHRINK_PATHS_MIN = 1 << 14;

    /** The work on this many watches or ids takes less than a millisecond. */
    static final int SLICE = 1024;

    // Watcher types on the wire.
    private static final int CHILDREN = 1;
    private static final int DATA = 2;
    private static final int ANY = 3;
    private static final int PERSISTENT = 4;
    private static final int PERSISTENT_RECURSIVE = 5;

    private final ReadCheck access;
    private final EventFilter filter;
    private final ObjIntConsumer<EventType> fired;
    private final Object lock = new Object();
    private final PathIds paths = new PathIds();
    private final WatcherIds watchers = new WatcherIds();
    private final WatchTable data = new WatchTable(paths, watchers);
    private final WatchTable child = new WatchTable(paths, watchers);

    private boolean shrinking;

    /** The listings in progress. They would miss a path that {@link #shrink} gives a lower id. */
    private int listings;

    /** Scratch of the firing thread: whom the table at hand tells. */
    private final IdBits found = new IdBits();

    /** Scratch of the firing thread: the ids of the {@link #targets}. */
    private final IdBits aimed = new IdBits();

    /** Scratch of the firing thread: the watchers to call, the first {@link #targetCount}. */
    private Watcher[] targets = NOBODY;

    private int targetCount;

    /** See {@link #heapBytesAtMost}. */
    private volatile long heapBytesAtMost;

    public Watches(Acls acls) {
        this(acls, (_, _) -> {}, EventFilter.ALL);
    }

    /**
     * @param fired told how many watches each event fires, on the thread that does; not told where
     *     there are none
     */
    public Watches(Acls acls, ObjIntConsumer<EventType> fired, EventFilter filter) {
        this((acl, identities) -> acls.allows(acl, Acl.READ, identities), fired, filter);
    }

    Watches(ReadCheck access) {
        this(access, (_, _) -> {}, EventFilter.ALL);
    }

    private Watches(ReadCheck access, ObjIntConsumer<EventType> fired, EventFilter filter) {
        this.access = access;
        this.filter = filter;
        this.fired = fired;
    }

    /** getData and exists (of a znode that is there or not): STANDARD. */
    public void addData(String path, Watcher watcher, WatchMode mode) {
        synchronized (lock) {
            data.add(paths.intern(path), watchers.intern(watcher), mode);
            measure();
        }
    }

    /**
     * getChildren: STANDARD.
     *
     * @throws IllegalArgumentException for PERSISTENT_RECURSIVE, which is for the data table only
     */
    public void addChild(String path, Watcher watcher, WatchMode mode) {
        if (mode == WatchMode.PERSISTENT_RECURSIVE) {
            throw new IllegalArgumentException("recursive watches are not for the child table");
        }
        synchronized (lock) {
            child.add(paths.intern(path), watchers.intern(watcher), mode);
            measure();
        }
    }

    void addAll(List<WatchBatch.Watch> batch) {
        synchronized (lock) {
            for (WatchBatch.Watch watch : batch) {
                WatchTable table = watch.children() ? child : data;
                int id = paths.intern(watch.path());
                setMissing(id, watch.missing());
                table.add(id, watchers.intern(watch.watcher()), WatchMode.STANDARD);
            }
            measure();
        }
    }

    /**
     * addWatch: PERSISTENT goes to both tables, PERSISTENT_RECURSIVE to the data table. The path is
     * not checked; a null path is kept as the empty one, which never changes.
     */
    public void addPersistent(String path, Watcher watcher, WatchMode mode) {
        if (mode == WatchMode.STANDARD) {
            throw new IllegalArgumentException("a standard watch is not persistent");
        }
        String key = path == null ? "" : path;
        synchronized (lock) {
            addData(key, watcher, mode);
            if (mode == WatchMode.PERSISTENT) {
                addChild(key, watcher, mode);
            }
        }
    }

    /** Says that a watched path does not exist. The next create of that path takes this back. */
    public void setMissing(String path) {
        synchronized (lock) {
            setMissing(paths.find(path), true);
        }
    }

    private void setMissing(int id, boolean missing) {
        if (id >= 0 && paths.isMissing(id) != missing) {
            paths.setMissing(id, missing);
            data.weighMissing(id, missing ? 1 : -1);
            child.weighMissing(id, missing ? 1 : -1);
        }
    }

    /**
     * checkWatches and removeWatches.
     *
     * @param type as on the wire: 1 children, 2 data, 3 any, 4 persistent, 5 persistent recursive
     * @param remove whether what matches is removed
     * @return whether anything matched
     */
    public boolean match(String path, Watcher watcher, int type, boolean remove) {
        boolean any = type == ANY;
        if (type < CHILDREN || type > PERSISTENT_RECURSIVE) {
            throw new IllegalArgumentException("watcher type " + type);
        }
        boolean matched = false;
        if (any || type == CHILDREN) {
            matched |= matchIn(child, path, watcher, WatchMode.STANDARD, remove);
        }
        if (any || type == DATA) {
            matched |= matchIn(data, path, watcher, WatchMode.STANDARD, remove);
        }
        if (any || type == PERSISTENT) {
            matched |= matchIn(data, path, watcher, WatchMode.PERSISTENT, remove);
            matched |= matchIn(child, path, watcher, WatchMode.PERSISTENT, remove);
        }
        if (any || type == PERSISTENT_RECURSIVE) {
            matched |= matchIn(data, path, watcher, WatchMode.PERSISTENT_RECURSIVE, remove);
        }
        return matched;
    }

    private boolean matchIn(
            WatchTable table, String path, Watcher watcher, WatchMode mode, boolean remove) {
        synchronized (lock) {
            int pathId = paths.find(path == null ? "" : path);
            int watcherId = watchers.find(watcher);
            if (pathId < 0 || watcherId < 0 || !table.contains(pathId, watcherId, mode)) {
                return false;
            }
            if (remove) {
                table.remove(pathId, watcherId, mode);
            }
            return true;
        }
    }

    /**
     * Removes a slice of the watches of a closed connection. The caller must not register others
     * for that connection, because nobody would remove them.
     *
     * @return whether the connection has no watches any more
     */
    public boolean removeSome(Watcher watcher) {
        synchronized (lock) {
            int id = watchers.find(watcher);
            if (id < 0) {
                return true;
            }
            watchers.retain(id); // So that the id stays while both tables are cleared.
            child.removeSome(id, SLICE - data.removeSome(id, SLICE));
            watchers.release(id);
            return watchers.get(id) == null;
        }
    }

    /**
     * Shrinks the tables if they are mostly empty. Each call moves a slice of paths to low ids, and
     * the last call cuts the arrays. Only the firing thread, between transactions.
     *
     * @return whether more slices are needed
     */
    public boolean shrink() {
        synchronized (lock) {
            shrinking |= paths.end() >= SHRINK_PATHS_MIN && paths.count() <= paths.end() / 8;
            if (!shrinking || listings > 0) {
                return shrinking;
            }
            for (int work = 0; work < SLICE && paths.count() < paths.end(); work++) {
                int moved = paths.dropLast();
                if (moved >= 0) {
                    paths.setMissing(moved, paths.isMissing(paths.end()));
                    paths.setMissing(paths.end(), false);
                    data.movePath(paths.end(), moved);
                    child.movePath(paths.end(), moved);
                    work += paths.uses(moved);
                }
            }
            if (paths.count() == paths.end()) {
                paths.trim();
                data.trimPaths();
                child.trimPaths();
                shrinking = false;
            }
            return shrinking;
        }
    }

    /** The heap that all watches take. */
    public long heapBytes() {
        synchronized (lock) {
            return measure();
        }
    }

    /**
     * Like {@link #heapBytes()}, without the lock. The result may include watches that are gone.
     */
    public long heapBytesAtMost() {
        return heapBytesAtMost;
    }

    private long measure() {
        long bytes = paths.heapBytes() + data.heapBytes() + child.heapBytes();
        if (bytes != heapBytesAtMost) {
            heapBytesAtMost = bytes;
        }
        return bytes;
    }

    /** About the heap that a first watch on this path takes. */
    public static long heapBytes(String path) {
        return PathIds.heapBytes(path);
    }

    /** What one watch on this path adds to the {@link WatcherWeight} of its connection. */
    public static long weight(String path) {
        return WatcherIds.weightOf(path);
    }

    public WatcherWeight weight(Watcher watcher) {
        synchronized (lock) {
            int id = watchers.find(watcher);
            return id < 0
                    ? new WatcherWeight(0, 0, watcher.peakWeight())
                    : new WatcherWeight(
                            watchers.weight(id), watchers.missingWeight(id), watcher.peakWeight());
        }
    }

    /** The connection whose watches take most; null if nobody watches. */
    public Watcher largest() {
        return largest(watchers::weight);
    }

    /** The same for the watches on paths that do not exist. */
    public Watcher mostMissing() {
        return largest(watchers::missingWeight);
    }

    private Watcher largest(IntToLongFunction weight) {
        synchronized (lock) {
            int largest = 0;
            for (int id = 1; id < watchers.end(); id++) {
                if (weight.applyAsLong(id) > weight.applyAsLong(largest)) {
                    largest = id;
                }
            }
            return watchers.get(largest);
        }
    }

    /**
     * The sessions whose lists of watched paths take at least that many bytes, in no order. It
     * holds the lock for a few connections at a time.
     */
    public List<Ranked<Long>> longWatchLists(long bytesMin) {
        List<Ranked<Long>> found = new ArrayList<>();
        for (int from = 0; ; from += SLICE) {
            synchronized (lock) {
                if (from >= watchers.end()) {
                    return found;
                }
                for (int id = from; id < Math.min(watchers.end(), from + SLICE); id++) {
                    if (watchers.uses(id) > 0 && watchers.listBytes(id) >= bytesMin) {
                        found.add(
                                new Ranked<>(watchers.get(id).sessionId(), watchers.listBytes(id)));
                    }
                }
            }
        }
    }

    /** The number of (connection, path, table) registrations. */
    public int count() {
        synchronized (lock) {
            return data.count() + child.count();
        }
    }

    /**
     * How much is watched in the data table. ZooKeeper's {@code wch*} commands tell of that table
     * alone; {@link #count} tells of both.
     */
    public WatchSummary summary() {
        synchronized (lock) {
            return data.summary();
        }
    }

    /**
     * Hands each connection's session and the paths it watches in the data table to {@code
     * consumer}, in the order of ids. Not one instant: watches that come and go meanwhile may be
     * told or not.
     */
    public void forEachWatcher(BiConsumer<Long, List<String>> consumer) {
        for (int id = 0; ; id++) {
            Watcher watcher;
            synchronized (lock) {
                if (id >= watchers.end()) {
                    return;
                }
                watcher = watchers.get(id);
            }
            List<String> watched = watcher == null ? List.of() : pathsOf(watcher, List.of(data));
            if (!watched.isEmpty()) {
                consumer.accept(watcher.sessionId(), watched);
            }
        }
    }

    /**
     * Hands each path watched in the data table and the sessions that watch it to {@code consumer},
     * in the order of ids. Not one instant, as {@link #forEachWatcher}.
     */
    public void forEachPath(BiConsumer<String, List<Long>> consumer) {
        countListing(1);
        try {
            IdBits ids = new IdBits();
            for (int id = 0; ; id++) {
                String path;
                List<Long> sessions = new ArrayList<>(1);
                synchronized (lock) {
                    if (id >= paths.end()) {
                        return;
                    }
                    path = paths.get(id);
                    data.collect(id, ids);
                    for (int each = ids.next(0); each >= 0; each = ids.next(each + 1)) {
                        sessions.add(watchers.get(each).sessionId());
                    }
                }
                ids.clear();
                if (!sessions.isEmpty()) {
                    consumer.accept(path, sessions);
                }
            }
        } finally {
            countListing(-1);
        }
    }

    /** The watches of one connection on matching paths, counted as in {@link #count()}. */
    public int countOf(Watcher watcher, Predicate<String> matches) {
        return (int) pathsOf(watcher).stream().filter(matches).count();
    }

    /** The paths that one connection watches, once for each table. */
    public List<String> pathsOf(Watcher watcher) {
        return pathsOf(watcher, List.of(data, child));
    }

    private List<String> pathsOf(Watcher watcher, List<WatchTable> tables) {
        List<String> watched = new ArrayList<>();
        countListing(1);
        try {
            tables.forEach(table -> addPaths(watcher, table, watched));
        } finally {
            countListing(-1);
        }
        return watched;
    }

    private void addPaths(Watcher watcher, WatchTable table, List<String> watched) {
        for (int least = 0; least >= 0; ) {
            List<String> slice;
            synchronized (lock) {
                int id = watchers.find(watcher);
                int[] ids = id < 0 ? new int[0] : table.pathsOf(id, least, SLICE);
                slice = IntStream.of(ids).mapToObj(paths::get).toList();
                least = ids.length == SLICE ? ids[SLICE - 1] + 1 : -1;
            }
            watched.addAll(slice);
        }
    }

    private void countListing(int change) {
        synchronized (lock) {
            listings += change;
        }
    }

    public boolean hasRecursive(String path, Watcher watcher) {
        return match(path, watcher, PERSISTENT_RECURSIVE, false);
    }

    /** Whether the connection has a watch of any mode on the data or the children of that path. */
    public boolean has(String path, Watcher watcher, boolean children) {
        return Arrays.stream(WatchMode.values())
                .anyMatch(mode -> matchIn(children ? child : data, path, watcher, mode, false));
    }

    /**
     * Passes on watched paths with their numbers of watches. With more than {@code max} watches, it
     * passes on a sample with the same total.
     */
    public void sample(int max, ObjIntConsumer<String> consumer) {
        int step = Math.max(1, Math.ceilDiv(count(), max));
        int sum = 0;
        for (int from = 0; ; from += SLICE) {
            synchronized (lock) {
                if (from >= paths.end()) {
                    return;
                }
                for (int id = from; id < Math.min(paths.end(), from + SLICE); id++) {
                    sum += paths.uses(id);
                    if (sum >= step) {
                        consumer.accept(paths.get(id), sum - sum % step);
                        sum %= step;
                    }
                }
            }
        }
    }

    /**
     * Passes on each connection that a change of that znode would notify, with the kind of its
     * watch.
     */
    public void forEachWatcherOf(String path, BiConsumer<Watcher, String> consumer) {
        synchronized (lock) {
            int id = paths.find(path);
            if (id >= 0) {
                passOn(data.watchersOf(id, WatchMode.STANDARD), "data", consumer);
                passOn(child.watchersOf(id, WatchMode.STANDARD), "children", consumer);
                passOn(data.watchersOf(id, WatchMode.PERSISTENT), "persistent", consumer);
                passOn(data.watchersOf(id, WatchMode.PERSISTENT_RECURSIVE), "recursive", consumer);
            }
            IdBits above = new IdBits();
            data.collectAbove(path, above);
            for (int each = above.next(0); each >= 0; each = above.next(each + 1)) {
                consumer.accept(watchers.get(each), "recursive");
            }
        }
    }

    private void passOn(int[] ids, String kind, BiConsumer<Watcher, String> consumer) {
        for (int id : ids) {
            consumer.accept(watchers.get(id), kind);
        }
    }

    @Override
    public void created(String path, List<Acl> acl, String parent, List<Acl> parentAcl, long zxid) {
        if (isIdle()) {
            return;
        }
        synchronized (lock) {
            setMissing(paths.find(path), false);
            aim(data, path, true);
        }
        tell(EventType.NODE_CREATED, path, acl, zxid);
        fireChildrenChanged(parent, parentAcl, zxid);
    }

    @Override
    public void deleted(
            String path, List<Acl> lastAcl, String parent, List<Acl> parentAcl, long zxid) {
        if (isIdle()) {
            return;
        }
        synchronized (lock) {
            aim(data, path, true);
            aim(child, path, false);
            setMissing(paths.find(path), true);
        }
        tell(EventType.NODE_DELETED, path, lastAcl, zxid);
        fireChildrenChanged(parent, parentAcl, zxid);
    }

    @Override
    public void dataChanged(String path, List<Acl> acl, long zxid) {
        if (isIdle()) {
            return;
        }
        synchronized (lock) {
            aim(data, path, true);
        }
        tell(EventType.NODE_DATA_CHANGED, path, acl, zxid);
    }

    /** Read without a lock: while a thread fires watches, no other can register any. */
    private boolean isIdle() {
        return watchers.count() == 0;
    }

    private void fireChildrenChanged(String parent, List<Acl> parentAcl, long zxid) {
        synchronized (lock) {
            aim(child, parent, false);
        }
        tell(EventType.NODE_CHILDREN_CHANGED, parent, parentAcl, zxid);
    }

    /**
     * Adds to the targets whom the table tells of a change of {@code path}, but for those who are
     * targets already, and spends the standard watches among them.
     */
    private void aim(WatchTable table, String path, boolean above) {
        int id = paths.find(path);
        if (id >= 0) {
            table.collect(id, found);
        }
        if (above) {
            table.collectAbove(path, found);
        }
        if (found.isEmpty()) {
            return;
        }
        for (int each = found.next(0); each >= 0; each = found.next(each + 1)) {
            if (!aimed.contains(each)) {
                if (targetCount == targets.length) {
                    targets = Arrays.copyOf(targets, Math.max(16, targetCount * 2));
                }
                targets[targetCount++] = watchers.get(each);
                aimed.add(each);
            }
        }
        found.clear();
        if (id >= 0) {
            table.removeStandard(id); // From here on the id may be free.
        }
    }

    /** Sends the event to the targets that may see it. */
    private void tell(EventType type, String path, List<Acl> acl, long zxid) {
        if (targetCount == 0) {
            return;
        }
        aimed.clear();
        // A closed set of targets: a watcher may remove itself, and must not reach into this loop.
        int count = targetCount;
        targetCount = 0;
        fired.accept(type, count);
        for (int i = 0; i < count; i++) {
            Watcher watcher = targets[i];
            targets[i] = null;
            if (access.mayRead(acl, watcher.identities()) && filter.passes(watcher, type, path)) {
                watcher.event(type, path, zxid);
            }
        }
    }
}
