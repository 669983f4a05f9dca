package zabra.interop.baddays;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Real time, which is a part of each cell here: the length of a harm, and the pace of a client. */
public final class Time {
    private static final Duration POLL = Duration.ofMillis(200);

    private Time() {}

    /** Lets this time pass. To wait for a state, use {@link #within}. */
    public static void pass(Duration time) throws InterruptedException {
        long end = System.nanoTime() + time.toNanos();
        for (long left = time.toNanos(); left > 0; left = end - System.nanoTime()) {
            LockSupport.parkNanos(left);
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
        }
    }

    /** Whether the condition became true in this time. Unlike {@code Await}, it does not fail. */
    static boolean within(Duration time, BooleanSupplier condition) throws InterruptedException {
        long deadline = System.nanoTime() + time.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                return false;
            }
            pass(POLL);
        }
        return true;
    }
}
