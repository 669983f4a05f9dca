package zabra.interop.server;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

/** Waits for a state by asking for it again and again until a deadline. */
public final class Await {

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
        long deadline = System.nanoTime() + timeout.toNanos();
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
            LockSupport.parkNanos(pause.toNanos());
        } while (System.nanoTime() < deadline);
        throw new AssertionError("not within " + timeout + ": " + what, last);
    }
}
