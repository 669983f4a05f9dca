package zabra.tools.script;

import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import zabra.client.ClientException;
import zabra.client.SessionListener;
import zabra.client.SessionState;
import zabra.client.ZabraClient;
import zabra.client.Znode;
import zabra.client.recipes.TreeCache;
import zabra.tools.script.WatchLine.Change;
import zabra.tools.script.WatchLine.Event;

/**
 * Turns the changes of a cache, and the states of its session, into lines. The client's threads
 * never wait for the reader. Thread-safe.
 */
public final class ChangeFeed implements SessionListener {
    private final boolean withInitial;
    private final WatchBacklog backlog = new WatchBacklog();
    private boolean isLoaded;
    private boolean isConnected;
    private boolean hasExpired;
    private @Nullable Throwable failure;

    /**
     * @param withInitial whether the znodes that exist at the start get lines
     */
    public ChangeFeed(boolean withInitial) {
        this.withInitial = withInitial;
    }

    /** Follows a znode until the client ends. This feed must be the client's listener. */
    public void start(ZabraClient client, String path, boolean recursive) {
        TreeCache.Listener listener = new CacheListener();
        TreeCache cache =
                recursive
                        ? TreeCache.start(client, path, listener)
                        : TreeCache.startOne(client, path, listener);
        cache.stopped().whenComplete((_, reason) -> fail(reason));
    }

    /**
     * Returns the next line, or waits for one. Null if none has come in this time.
     *
     * @throws ClientException if the cache has stopped, and no line is left
     */
    public synchronized @Nullable WatchLine poll(Duration wait) throws InterruptedException {
        long endNanos = System.nanoTime() + wait.toNanos();
        while (backlog.isEmpty() && failure == null && endNanos - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, endNanos - System.nanoTime());
        }
        if (backlog.isEmpty() && failure != null) {
            throw failure instanceof ClientException refusal
                    ? refusal
                    : new CompletionException(failure);
        }
        return backlog.poll();
    }

    private synchronized void fail(Throwable reason) {
        failure = reason;
        notifyAll();
    }

    @Override
    public synchronized void onState(SessionState state, String reason) {
        hasExpired |= state == SessionState.EXPIRED;
        if (state.isConnected()) {
            if (isLoaded) {
                backlog.add(
                        new WatchLine.Gap(
                                hasExpired
                                        ? "the session has expired"
                                        : "the connection was lost"));
                notifyAll();
            }
            hasExpired = false;
        } else if (isConnected && isLoaded && state == SessionState.CONNECTING) {
            backlog.add(new WatchLine.Disconnected(reason));
            notifyAll();
        }
        isConnected = state.isConnected();
    }

    private final class CacheListener implements TreeCache.Listener {
        @Override
        public void onChange(String path, @Nullable Znode before, @Nullable Znode after) {
            onChanges(path, before, after, 1);
        }

        @Override
        public void onChanges(
                String path, @Nullable Znode before, @Nullable Znode after, int count) {
            synchronized (ChangeFeed.this) {
                if (isLoaded || withInitial) {
                    Change change =
                            new Change(
                                    event(before, after),
                                    path,
                                    after,
                                    skipped(before, after, count));
                    backlog.add(change, before != null);
                    ChangeFeed.this.notifyAll();
                }
            }
        }

        private Event event(@Nullable Znode before, @Nullable Znode after) {
            if (after == null) {
                return Event.DELETED;
            }
            if (before == null) {
                return isLoaded ? Event.CREATED : Event.EXISTS;
            }
            return isSame(before, after) ? Event.CHANGED : Event.CREATED;
        }

        /** The versions also show the changes of the time without a connection. */
        private long skipped(@Nullable Znode before, @Nullable Znode after, int count) {
            int changes = count;
            if (before != null && after != null && isSame(before, after)) {
                changes = Math.max(count, after.stat().version() - before.stat().version());
            }
            return Math.max(0, changes - 1);
        }

        /** A new installation or a restore uses the same zxids again. */
        private static boolean isSame(Znode before, Znode after) {
            return before.stat().czxid() == after.stat().czxid()
                    && before.stat().ctime() == after.stat().ctime();
        }

        @Override
        public void onUnreadable(String path) {
            synchronized (ChangeFeed.this) {
                backlog.add(new WatchLine.Unreadable(path));
                ChangeFeed.this.notifyAll();
            }
        }

        @Override
        public void onLoaded() {
            synchronized (ChangeFeed.this) {
                isLoaded = true;
                backlog.add(new WatchLine.Ready());
                ChangeFeed.this.notifyAll();
            }
        }
    }
}
