package zabra.client.recipes;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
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

/**
 * Fills a {@link TreeCache}. A recursive watch names the znodes to read again. That watch misses
 * changes between connections, so each new connection reads everything.
 */
final class TreeLoader extends Recipe {
    private static final int BATCH = 256;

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

    private boolean reload = true;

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
            toWalk.add(path);
            // The walk does not find those that were deleted.
            toWalk.addAll(znodes.keySet());
            WatchMode mode = recursive ? WatchMode.PERSISTENT_RECURSIVE : WatchMode.PERSISTENT;
            handle(client.addWatch(path, mode, watcher), added -> wake(), this::restart);
            handle(client.sync(path), synced -> {}, this::syncFailed);
            return;
        }
        if (toWalk.isEmpty() && loadedConnection != loadingConnection) {
            if (!hasLoaded()) {
                session.deliverEvent(listener::onLoaded);
            }
            loadedConnection = loadingConnection;
            complete(loaded, null);
        }
        takeBatch(toWalk).forEach(znode -> read(znode, true));
        takeBatch(changed).forEach(znode -> read(znode, false));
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

    private static List<String> takeBatch(Set<String> paths) {
        List<String> batch = paths.stream().limit(BATCH).toList();
        batch.forEach(paths::remove);
        return batch;
    }

    private void read(String znode, boolean walk) {
        Consumer<ClientException> onError =
                error -> {
                    if (error.code() == ErrorCode.NONODE) {
                        update(znode, null);
                    } else if (error.code() == ErrorCode.NOAUTH && !znode.equals(path)) {
                        events.remove(znode);
                        update(znode, null);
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
                    if (recursive && (walk || isNew) && found.stat().numChildren() > 0) {
                        handle(
                                client.children(znode),
                                children -> addUnknown(znode, children.names()),
                                onError);
                    }
                },
                onError);
    }

    private void addUnknown(String parent, List<String> names) {
        names.stream()
                .map(name -> Paths.child(parent, name))
                .filter(child -> !znodes.containsKey(child))
                .forEach(toWalk::add);
    }

    private void update(String znode, @Nullable Znode after) {
        Znode before = after == null ? znodes.remove(znode) : znodes.put(znode, after);
        int count = Objects.requireNonNullElse(events.remove(znode), 0);
        if (modifiedZxid(before) != modifiedZxid(after) || (after == null && count > 0)) {
            session.deliverEvent(() -> listener.onChanges(znode, before, after, count));
        }
        wake();
    }

    private static long modifiedZxid(@Nullable Znode znode) {
        return znode == null ? -1 : znode.stat().mzxid();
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
