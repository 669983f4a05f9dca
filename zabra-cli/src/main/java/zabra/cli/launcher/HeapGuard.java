package zabra.cli.launcher;

import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.network.threads.Work;
import zabra.protocol.text.Sizes;
import zabra.server.run.HeapMonitor;

/**
 * Stops the growth of the tree if the heap is full of something that the memory budget does not
 * know. Only a collection of the whole heap proves that. It starts collections and tunes the heap,
 * so it is only for a process that runs nothing but the server.
 */
final class HeapGuard implements HeapMonitor.Policy {
    private static final Logger LOG = LoggerFactory.getLogger(HeapGuard.class);

    /** The default budget never takes more. */
    private static final int FULL_PERCENT = 92;

    /** Lower, so that the decision does not change with every collection. */
    private static final int ROOM_PERCENT = 88;

    /**
     * A full heap is collected after this time, or sooner after data was deleted. The time then
     * doubles, because each collection stops the server.
     */
    private static final int COLLECT_SECONDS = 60;

    private static final int COLLECT_SECONDS_MAX = 16 * COLLECT_SECONDS;

    private FutureTask<?> collecting;
    private final HeapFreeRatio spare = new HeapFreeRatio();
    private boolean isFull;

    @Override
    public synchronized boolean isFull(
            long used, long max, boolean whole, LongSupplier storedBytes) {
        spare.used(used);
        long percent = used * 100 / max;
        if (!isFull && whole && percent >= FULL_PERCENT) {
            isFull = true;
            LOG.warn(
                    "The heap is nearly full: {} of {} in use after a collection. While this"
                            + " server leads or stands alone, it refuses creates and larger data"
                            + " (SystemError) until less than {} % are in use. Delete data, or give"
                            + " this server more memory",
                    Sizes.text(used), Sizes.text(max), ROOM_PERCENT);

            collecting = new FutureTask<>(() -> collectAfterDeletes(storedBytes, max / 50), null);
            Work.BACKGROUND.execute(collecting);
        } else if (isFull && percent < ROOM_PERCENT) {
            isFull = false;
            LOG.warn("The heap has room again: {} of {}", Sizes.text(used), Sizes.text(max));
            collecting.cancel(true);
        }
        return isFull;
    }

    /**
     * A server that refuses writes makes little garbage, so no collection would show that there is
     * room again.
     */
    private static void collectAfterDeletes(LongSupplier storedBytes, long deletedBytes) {
        try {
            for (int seconds = COLLECT_SECONDS;
                    ;
                    seconds = Math.min(2 * seconds, COLLECT_SECONDS_MAX)) {
                long before = storedBytes.getAsLong();
                for (int i = 0;
                        i < seconds && before - storedBytes.getAsLong() < deletedBytes;
                        i++) {
                    TimeUnit.SECONDS.sleep(1);
                }
                System.gc();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
