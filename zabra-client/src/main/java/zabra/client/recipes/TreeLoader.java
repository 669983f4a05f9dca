package zabra.client.recipes;

import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import zabra.client.ClientException;
import zabra.client.ClientSession;
import zabra.client.Reply;
import zabra.client.SessionState;
import zabra.client.WatchEvent;
import zabra.client.WatchMode;
import zabra.client.Watcher;
import zabra.client.Znode;
import zabra.protocol.ErrorCode;
import zabra.protocol.Paths;
import zabra.protocol.Stat;

/**
 * Fills a {@link TreeCache}. A recursive watch names the znodes to read again. That watch misses
 * changes between connections, so each new connection reads everything. It also misses changes
 * while an ACL is closed, and the change of the ACL itself. So the loader compares the stats of all
 * znodes again and again, in slow rounds.
 */
final class TreeLoader extends Recipe {
    private static final int BATCH = 256;
    private static final long ROUND_MILLIS_MIN = 10_000;

    final Map<String, Znode> znodes = new ConcurrentSkipListMap<>();
    final Reply<Void> loaded = new Reply<>();
    final Reply<Void> stopped = new Reply<>();
    private final boolean recursive;
    private final TreeCache.Listener listener;
    private final Watcher watcher = this::onEvent;

    /** Znodes to read, with their children. */
    private final Set<String> toWalk = new LinkedHashSet<>();

    /** Znodes to read after an event. */
    private final Set<String> changed = new LinkedHashSet<>();

    /** The number of events for each znode since the last reply that has shown it. */
    private final Map<String, Integer> events = new HashMap<>();

    /** The znodes that the present round has yet to compare. */
    private final Set<String> toCompare = new LinkedHashSet<>();

    /** The znodes whose last read the servers have refused. */
    private final Set<String> unreadable = ConcurrentHashMap.newKeySet();

    private boolean reload = true;
    private boolean hasTurnToCompare;
    private long nextRoundMillis;

    /** The connection on which everything was last read; 0 before the first load. */
    private volatile long loadedConnection;

    private long loadingConnection;
    private volatile @Nullable ClientException stopReason;

    TreeLoader(Location location, boolean recursive, TreeCache.Listener listener) {
        super(location, "cache");
        this.recursive = recursive;
        this.listener = listener;
    }

    @Override
    boolean outlivesSession() {
        return true;
    }

    /** Any thread. */
    boolean hasLoaded() {
        return loadedConnection != 0;
    }

    /** Any thread. */
    boolean isCurrent() {
        return isCaughtUp() && !unreadable.contains(path);
    }

    private boolean isCaughtUp() {
        return stopReason == null
                && client.state() == SessionState.CONNECTED
                && loadedConnection == session.connections();
    }

    /** Throws if the cache has stopped for another reason than its own close. Any thread. */
    void throwIfFailed(String operation) {
        ClientException reason = stopReason;
        if (reason != null && reason.code() != ErrorCode.APIERROR) {
            throw ClientSession.failure(operation, reason.code(), path, reason.getMessage(), false);
        }
    }

    @Override
    public void onRefresh() {
        reload = true;
        super.onRefresh();
    }

    @Override
    public void onTick() {
        if (isCaughtUp() && !hasTurnToCompare) {
            if (toCompare.isEmpty() && driver.nowMillis() >= nextRoundMillis) {
                nextRoundMillis = driver.nowMillis() + ROUND_MILLIS_MIN;
                addKnownTo(toCompare);
            }
            if (!toCompare.isEmpty() && session.claimComparison(this)) {
                hasTurnToCompare = true;
                retry();
            }
        }
        super.onTick();
    }

    private void addKnownTo(Set<String> paths) {
        paths.add(path);
        // A walk does not find the znodes that were deleted.
        paths.addAll(znodes.keySet());
        paths.addAll(unreadable);
    }

    private void onEvent(WatchEvent event) {
        if (event.type() != WatchEvent.Type.CHILDREN_CHANGED) {
            events.merge(event.path(), 1, Integer::sum);
        }
        changed.add(event.path());
        if (event.type() != WatchEvent.Type.DATA_CHANGED && !event.path().equals(path)) {
            // The parent's stat counts its children.
            changed.add(Paths.parent(event.path()));
        }
        wake();
    }

    @Override
    void step() {
        if (reload) {
            reload = false;
            loadingConnection = session.connections();
            addKnownTo(toWalk);
            WatchMode mode = recursive ? WatchMode.PERSISTENT_RECURSIVE : WatchMode.PERSISTENT;
            handle(client.addWatch(path, mode, watcher), added -> wake(), this::restart);
            handle(client.sync(path), synced -> {}, this::syncFailed);
            return;
        }
        if (toWalk.isEmpty() && loadedConnection != loadingConnection) {
            if (!hasLoaded()) {
                session.deliverEvent(listener::onLoaded);
                nextRoundMillis = driver.nowMillis() + ROUND_MILLIS_MIN;
            }
            loadedConnection = loadingConnection;
            complete(loaded, null);
        }
        takeBatch(toWalk, BATCH).forEach(znode -> read(znode, true));
        takeBatch(changed, BATCH).forEach(znode -> read(znode, false));
        if (hasTurnToCompare) {
            hasTurnToCompare = false;
            // One at a time, because the application's requests wait behind those that a limit
            // delays.
            takeBatch(toCompare, 1).forEach(this::compare);
        }
    }

    private void restart(ClientException error) {
        reload = true;
        retryOrFail(error);
    }

    private void syncFailed(ClientException error) {
        if (error.code() != ErrorCode.NOTREADONLY) {
            restart(error);
        }
    }

    private static List<String> takeBatch(Set<String> paths, int size) {
        List<String> batch = paths.stream().limit(size).toList();
        batch.forEach(paths::remove);
        return batch;
    }

    private void read(String znode, boolean walk) {
        Consumer<ClientException> onError =
                error -> {
                    if (error.code() == ErrorCode.NONODE) {
                        update(znode, null);
                    } else if (error.code() == ErrorCode.NOAUTH
                            && (hasLoaded() || !znode.equals(path))) {
                        markUnreadable(znode);
                    } else {
                        toWalk.add(znode);
                        retryOrFail(error);
                    }
                };
        handle(
                client.get(znode),
                found -> {
                    boolean isNew = !znodes.containsKey(znode);
                    update(znode, found);
                    if (walk || isNew) {
                        findChildren(znode, found.stat(), onError);
                    }
                },
                onError);
    }

    /** Another error than NOAUTH changes nothing, because the next round asks again. */
    private void compare(String znode) {
        Consumer<ClientException> onError =
                error -> {
                    if (error.code() == ErrorCode.NOAUTH) {
                        markUnreadable(znode);
                    }
                };
        handle(
                client.exists(znode),
                found -> {
                    Optional<Stat> known = Optional.ofNullable(znodes.get(znode)).map(Znode::stat);
                    if (unreadable.contains(znode) || !found.equals(known)) {
                        toWalk.add(znode);
                    } else {
                        // The stat may count a child that came without an event.
                        found.ifPresent(stat -> findChildren(znode, stat, onError));
                    }
                    wake();
                },
                onError);
    }

    private void findChildren(String parent, Stat stat, Consumer<ClientException> onError) {
        if (recursive && stat.numChildren() > 0) {
            handle(client.children(parent), found -> addUnknown(parent, found.names()), onError);
        }
    }

    private void markUnreadable(String znode) {
        events.remove(znode);
        if (unreadable.add(znode)) {
            session.deliverEvent(() -> listener.onUnreadable(znode));
        }
        wake();
    }

    private void addUnknown(String parent, List<String> names) {
        names.stream()
                .map(name -> Paths.child(parent, name))
                .filter(child -> !znodes.containsKey(child) && !unreadable.contains(child))
                .forEach(toWalk::add);
    }

    private void update(String znode, @Nullable Znode after) {
        Znode before = after == null ? znodes.remove(znode) : znodes.put(znode, after);
        int count = Objects.requireNonNullElse(events.remove(znode), 0);
        unreadable.remove(znode);
        if (!isSameValue(before, after) || (after == null && count > 0)) {
            session.deliverEvent(() -> listener.onChanges(znode, before, after, count));
        }
        wake();
    }

    /** A zxid is not enough: a new installation or a restore uses the same zxids again. */
    private static boolean isSameValue(@Nullable Znode before, @Nullable Znode after) {
        if (before == null || after == null) {
            return before == null && after == null;
        }
        return before.stat().mzxid() == after.stat().mzxid()
                && before.stat().mtime() == after.stat().mtime()
                && Arrays.equals(before.data(), after.data());
    }

    void close() {
        complete(stopped, null);
        onFailure(failure(ErrorCode.APIERROR, "the cache is closed"));
    }

    @Override
    void onFailure(ClientException failure) {
        if (stopReason == null) {
            stopReason = failure;
        }
        finish();
        client.removeWatcher(path, watcher);
        fail(loaded, failure);
        fail(stopped, failure);
    }
}
