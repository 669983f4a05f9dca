package zabra.client;

import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * Where replies and events go, and how many bytes of requests may be pending. The application has
 * one, and the recipes have their own. Thread-safe.
 */
final class Delivery {
    /** How the session treats the requests. */
    enum Mode {
        IN_ORDER,
        RETRY_READS,
        URGENT
    }

    final Mode mode;
    private final Executor replies;
    private final Executor events;
    private final long pendingBytesMax;
    private final AtomicLong pendingBytes;
    private final BooleanSupplier expired;

    /** A record, so that a watcher that is added twice is called once. */
    private record QueuedWatcher(Executor events, Watcher target) implements Watcher {
        @Override
        public void onEvent(WatchEvent event) {
            events.execute(() -> target.onEvent(event));
        }

        @Override
        public void onSessionState(SessionState state) {
            events.execute(() -> target.onSessionState(state));
        }
    }

    Delivery(Executor replies, Executor events, long pendingBytesMax, Mode mode) {
        this.mode = mode;
        this.replies = replies;
        this.events = events;
        this.pendingBytesMax = pendingBytesMax;
        pendingBytes = new AtomicLong();
        expired = () -> false;
    }

    /** Shares the threads and the limit of {@code shared}, but sends only until it has expired. */
    Delivery(Delivery shared, BooleanSupplier expired) {
        mode = shared.mode;
        replies = shared.replies;
        events = shared.events;
        pendingBytesMax = shared.pendingBytesMax;
        pendingBytes = shared.pendingBytes;
        this.expired = expired;
    }

    boolean hasExpired() {
        return expired.getAsBoolean();
    }

    boolean reserve(long bytes, boolean force) {
        if (pendingBytes.addAndGet(bytes) > pendingBytesMax && !force) {
            release(bytes);
            return false;
        }
        return true;
    }

    void release(long bytes) {
        pendingBytes.addAndGet(-bytes);
    }

    void reply(Runnable completion) {
        replies.execute(completion);
    }

    Watcher wrap(Watcher watcher) {
        return new QueuedWatcher(events, Objects.requireNonNull(watcher, "watcher"));
    }
}
