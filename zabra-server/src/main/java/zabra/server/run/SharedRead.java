package zabra.server.run;

import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import zabra.network.threads.Work;
import zabra.peer.port.Clock;

/**
 * Reads something that may hang, such as a disk, on another thread. At most one read runs, and
 * callers share its result for a second. Thread-safe.
 */
public final class SharedRead<T> {

    private static final long PAUSE_MILLIS = 1_000;

    private final Callable<T> read;
    private final Clock clock;

    /** Null before the first read. The result is empty if the read has failed. */
    private CompletableFuture<Optional<T>> result;

    private long startMillis;
    private Optional<T> last = Optional.empty();
    private long lastMillis;

    public SharedRead(Callable<T> read, Clock clock) {
        this.read = read;
        this.clock = clock;
    }

    /** The result is empty if the read fails, or has run for this long. */
    public synchronized CompletableFuture<Optional<T>> within(long millis) {
        long now = clock.monotonicMillis();
        if (result == null || (result.isDone() && now - startMillis >= PAUSE_MILLIS)) {
            startMillis = now;
            result = CompletableFuture.supplyAsync(() -> keep(attempt()), Work.STATUS);
        }
        return result.copy()
                .completeOnTimeout(
                        Optional.empty(),
                        Math.max(0, startMillis + millis - now),
                        TimeUnit.MILLISECONDS);
    }

    private Optional<T> attempt() {
        try {
            return Optional.of(read.call());
        } catch (Exception e) {
            return Optional.empty();
        }
    }

    /**
     * The last result, without a new read; empty if that read has begun more than this long ago.
     */
    public synchronized Optional<T> last(long ageMillisMax) {
        return last.filter(_ -> clock.monotonicMillis() - lastMillis <= ageMillisMax);
    }

    private synchronized Optional<T> keep(Optional<T> found) {
        last = found;
        lastMillis = startMillis;
        return found;
    }

    /** How long the running read has taken; 0 if none runs. */
    public synchronized long runningMillis() {
        return result == null || result.isDone() ? 0 : clock.monotonicMillis() - startMillis;
    }

    /** The next caller does not get a result that exists already. */
    public synchronized void forget() {
        if (result != null && result.isDone()) {
            result = null;
        }
    }

    /** Waits for the running read, if there is one, but no longer than this. */
    public void await(long millis) {
        CompletableFuture<Optional<T>> running;
        synchronized (this) {
            running = result;
        }
        if (running != null) {
            running.copy()
                    .completeOnTimeout(Optional.empty(), millis, TimeUnit.MILLISECONDS)
                    .join();
        }
    }
}
