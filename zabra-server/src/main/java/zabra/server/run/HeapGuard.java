package zabra.server.run;

import com.sun.management.GarbageCollectionNotificationInfo;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import javax.management.ListenerNotFoundException;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.NotificationListener;
import javax.management.openmbean.CompositeData;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops the growth of the tree if the heap is full of something that the memory budget does not
 * know, such as the data of an application that embeds the server. Only a collection of the whole
 * heap proves that. Has spare heap given back where the tree is large, see {@link SpareHeap}.
 */
public final class HeapGuard implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HeapGuard.class);

    /** The default budget never takes more. */
    private static final int FULL_PERCENT = 92;

    /** So that it does not change its mind with every collection. */
    private static final int ROOM_PERCENT = 88;

    /** While the heap is full, it is collected this often, or sooner after data was deleted. */
    private static final int COLLECT_SECONDS = 60;

    private final Consumer<Boolean> full;
    private final LongSupplier storedBytes;
    private Thread collecting;
    private final NotificationListener listener = this::collected;
    private final Set<String> heapPools;
    private final SpareHeap spare = new SpareHeap();
    private volatile boolean isFull;
    private volatile double inUseRatio;

    /**
     * @param full is told when it becomes full, and when it has room again; on a thread of the JVM
     * @param storedBytes falls when clients delete data
     */
    public HeapGuard(Consumer<Boolean> full, LongSupplier storedBytes) {
        this(full, storedBytes, poolsOfThisJvm());
    }

    HeapGuard(Consumer<Boolean> full, LongSupplier storedBytes, Set<String> heapPools) {
        this.full = full;
        this.storedBytes = storedBytes;
        this.heapPools = heapPools;
    }

    private static Set<String> poolsOfThisJvm() {
        Set<String> names = new HashSet<>();
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            if (pool.getType() == MemoryType.HEAP) {
                names.add(pool.getName());
            }
        }
        return names;
    }

    /** Begins to look. */
    public void start() {
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            if (tellsWhatIsInUse(collector.getName(), List.of(collector.getMemoryPoolNames()))
                    && collector instanceof NotificationEmitter emitter) {
                emitter.addNotificationListener(listener, null, null);
            }
        }
    }

    /**
     * Whether what a kind of collection leaves is what is in use. Collections of a part of the heap
     * leave the garbage in the rest, and so do ZGC's minor ones; of single pauses within a
     * collection ZGC and Shenandoah tell no sizes.
     *
     * @param pools which it collects
     */
    boolean tellsWhatIsInUse(String collection, List<String> pools) {
        return pools.containsAll(heapPools)
                && !collection.endsWith(" Pauses")
                && !collection.startsWith("ZGC Minor ");
    }

    private void collected(Notification notification, Object handback) {
        String type = GarbageCollectionNotificationInfo.GARBAGE_COLLECTION_NOTIFICATION;
        if (!notification.getType().equals(type)
                || !(notification.getUserData() instanceof CompositeData data)) {
            return;
        }
        GarbageCollectionNotificationInfo info = GarbageCollectionNotificationInfo.from(data);
        Map<String, MemoryUsage> after = info.getGcInfo().getMemoryUsageAfterGc();
        long used = 0;
        for (String pool : heapPools) {
            MemoryUsage usage = after.get(pool);
            used += usage == null ? 0 : usage.getUsed();
        }
        spare.used(used);
        left(used, Runtime.getRuntime().maxMemory(), !info.getGcAction().contains("minor"));
    }

    /**
     * After a collection so many bytes are in use, of so many.
     *
     * @param whole false if the collection has left the garbage among old objects
     */
    synchronized void left(long used, long max, boolean whole) {
        inUseRatio = (double) used / max;
        long percent = used * 100 / max;
        if (!isFull && whole && percent >= FULL_PERCENT) {
            isFull = true;
            LOG.warn(
                    "The heap is nearly full: {} of {} MiB in use after a collection. While this"
                            + " server leads or stands alone, it refuses creates and larger data"
                            + " (SystemError) until less than {} % are in use. Delete data, or give"
                            + " this server more memory",
                    used >> 20, max >> 20, ROOM_PERCENT);
            full.accept(true);
            collecting =
                    Thread.ofVirtual()
                            .name("zabra-heap")
                            .start(() -> collectAfterDeletes(max / 50));
        } else if (isFull && percent < ROOM_PERCENT) {
            isFull = false;
            LOG.warn("The heap has room again: {} of {} MiB", used >> 20, max >> 20);
            full.accept(false);
            stopCollecting();
        }
    }

    /** What part of the heap was in use after the last collection, 0 to 1; 0 before the first. */
    public double inUseRatio() {
        return inUseRatio;
    }

    /**
     * A server that refuses writes makes little garbage, so no collection would show that there is
     * room again.
     */
    private void collectAfterDeletes(long deletedBytes) {
        try {
            while (true) {
                long before = storedBytes.getAsLong();
                for (int i = 0;
                        i < COLLECT_SECONDS && before - storedBytes.getAsLong() < deletedBytes;
                        i++) {
                    TimeUnit.SECONDS.sleep(1);
                }
                System.gc();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void stopCollecting() {
        if (collecting != null) {
            collecting.interrupt();
        }
    }

    /** Looks no more. */
    @Override
    public void close() {
        stopCollecting();
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            if (collector instanceof NotificationEmitter emitter) {
                try {
                    emitter.removeNotificationListener(listener);
                } catch (ListenerNotFoundException e) {
                    LOG.debug("Nobody listened to {}", collector.getName(), e);
                }
            }
        }
    }
}
