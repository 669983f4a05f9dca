package zabra.tools.dev;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import zabra.storage.Processes;

/**
 * Waits for the end of a process that is not a child of this one. {@link ProcessHandle#onExit}
 * waits until the parent has collected the process, and in a container without an init that never
 * happens.
 */
public final class ProcessEnd {
    private static final Duration PAUSE = Duration.ofMillis(50);

    private ProcessEnd() {}

    /** Returns false if the process still runs after the limit, or this thread is interrupted. */
    public static boolean await(ProcessHandle process, Duration limit) {
        long start = System.nanoTime();
        while (process.isAlive() && !Processes.isZombie(process.pid())) {
            if (System.nanoTime() - start >= limit.toNanos()
                    || Thread.currentThread().isInterrupted()) {
                return false;
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
        return true;
    }
}
