package zabra.interop.server;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

/** Waits for a state by asking for it again and again until a deadline. */
public final class Await {
    /** Each question costs a cold server CPU time, so a long wait asks less often, down to this. */
    private static final Duration GROWING_PAUSE_MAX = Duration.ofMillis(200);

    private Await() {}

    /**
     * Returns once {@code condition} is true; an exception it throws counts as "not yet".
     *
     * @throws AssertionError when it was not true within {@code timeout}; caused by the last
     *     exception, if any
     */
    public static void until(String what, Duration timeout, Callable<Boolean> condition) {
        until(what, timeout, Duration.ofMillis(10), condition);
    }

    /** The same for a condition that is expensive to check. */
    public static void until(
            String what, Duration timeout, Duration pause, Callable<Boolean> condition) {
        long begun = System.nanoTime();
        long deadline = begun + timeout.toNanos();
        Exception last = null;
        do {
            try {
                if (condition.call()) {
                    return;
                }
                last = null;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new AssertionError("interrupted while waiting: " + what, e);
            } catch (Exception e) {
                last = e;
            }
            long growing = Math.min((System.nanoTime() - begun) / 8, GROWING_PAUSE_MAX.toNanos());
            LockSupport.parkNanos(Math.max(pause.toNanos(), growing));
        } while (System.nanoTime() < deadline);
        throw new AssertionError("not within " + timeout + ": " + what, last);
    }
}
