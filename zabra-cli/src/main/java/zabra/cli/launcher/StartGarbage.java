package zabra.cli.launcher;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Returns the heap that only the start needed to the operating system, once. An idle server would
 * keep it for good, because it never collects garbage.
 */
final class StartGarbage {
    /** An election and the rehearsal of a failover are usually over by then. */
    private static final int DELAY_SECONDS = 7;

    /** With more heap in use, a full collection could pause the server noticeably. */
    private static final long USED_BYTES_MAX = 64 << 20;

    private StartGarbage() {}

    /** Blocks for some seconds, or until the server has ended. */
    static void releaseLater(CompletableFuture<?> end) {
        long before = collections();
        end.copy().completeOnTimeout(null, DELAY_SECONDS, TimeUnit.SECONDS).join();
        Runtime runtime = Runtime.getRuntime();
        long used = runtime.totalMemory() - runtime.freeMemory();
        if (!end.isDone() && isSmallAndQuiet(used, collections() - before)) {
            System.gc();
        }
    }

    /** A busy server collects often, and needs the heap that it has. */
    static boolean isSmallAndQuiet(long usedBytes, long collections) {
        return usedBytes <= USED_BYTES_MAX && collections <= 1;
    }

    private static long collections() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionCount)
                .sum();
    }
}
