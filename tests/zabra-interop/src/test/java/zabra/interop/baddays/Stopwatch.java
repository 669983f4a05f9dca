package zabra.interop.baddays;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** Measures the time until one of several conditions is true. One thread uses it. */
final class Stopwatch implements AutoCloseable {
    private static final Duration UNTIL_CLOSED = Duration.ofDays(1);

    private final List<Thread> threads = new ArrayList<>();
    private final CompletableFuture<Duration> result = new CompletableFuture<>();
    private long startNanos;

    /** Each condition gets its own thread, because it may ask a server that stands still. */
    void start(List<BooleanSupplier> conditions) {
        startNanos = System.nanoTime();
        for (BooleanSupplier condition : conditions) {
            threads.add(Thread.ofPlatform().daemon().start(() -> await(condition)));
        }
    }

    private void await(BooleanSupplier condition) {
        try {
            if (Time.within(UNTIL_CLOSED, condition)) {
                result.complete(elapsed());
            }
        } catch (InterruptedException e) {
            // The stopwatch was closed.
        }
    }

    Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    /** Empty while no condition has been true. */
    Optional<Duration> result() {
        return Optional.ofNullable(result.getNow(null));
    }

    @Override
    public void close() {
        threads.forEach(Thread::interrupt);
    }
}
