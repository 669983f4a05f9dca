package zabra.tools.data;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** Paces a loop that polls. One thread. */
public interface Ticker {
    /** Waits until the next round is due. */
    void await() throws InterruptedException;

    /** Each round begins one interval after the last began, or at once if that one took longer. */
    static Ticker every(Duration interval) {
        AtomicLong begin = new AtomicLong(System.nanoTime());
        return () -> {
            Thread.sleep(interval.minusNanos(System.nanoTime() - begin.get()));
            begin.set(System.nanoTime());
        };
    }
}
