package zabra.interop.ensemble;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The pauses of the clients of a {@link Load}. At full speed they leave little CPU for a JVM that
 * starts, so a test slows them down while it only waits for one. The test's thread changes the
 * speed; any thread may pause.
 */
final class Pace {
    private static final int SLOW_PAUSE_MILLIS = 200;

    private volatile CountDownLatch fullSpeed = new CountDownLatch(0);

    /** Closing it wakes the clients at once. */
    interface Slowdown extends AutoCloseable {
        @Override
        void close();
    }

    Slowdown slowDown() {
        CountDownLatch end = new CountDownLatch(1);
        fullSpeed = end;
        return end::countDown;
    }

    /** Waits this long, and longer during a slowdown. */
    void pause(long nanos) {
        LockSupport.parkNanos(nanos);
        try {
            fullSpeed.await(SLOW_PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
