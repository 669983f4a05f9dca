package zabra.server.run;

import com.sun.management.GarbageCollectionNotificationInfo;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import javax.management.ListenerNotFoundException;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.NotificationListener;
import javax.management.openmbean.CompositeData;

/**
 * Observes how much heap is in use after each garbage collection. It changes nothing in the JVM.
 */
public final class HeapMonitor implements AutoCloseable {
    /**
     * Decides after each collection whether the tree must stop growing. A thread of the JVM calls
     * it.
     */
    public interface Policy {
        /**
         * @param whole false if the collection has left the garbage among old objects
         * @param storedBytes falls when clients delete data
         */
        boolean isFull(long usedBytes, long maxBytes, boolean whole, LongSupplier storedBytes);
    }

    private final Policy policy;
    private final Consumer<Boolean> full;
    private final LongSupplier storedBytes;
    private final NotificationListener listener = this::collected;
    private final List<NotificationEmitter> collectors = new ArrayList<>();
    private final Set<String> heapPools = new HashSet<>();
    private volatile double inUseRatio;

    /**
     * @param full receives each decision of the policy
     */
    public HeapMonitor(Policy policy, Consumer<Boolean> full, LongSupplier storedBytes) {
        this.policy = policy;
        this.full = full;
        this.storedBytes = storedBytes;
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            if (pool.getType() == MemoryType.HEAP) {
                heapPools.add(pool.getName());
            }
        }
    }

    public void start() {
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            List<String> pools = List.of(collector.getMemoryPoolNames());
            if (showsLiveData(collector.getName(), pools, heapPools)
                    && collector instanceof NotificationEmitter emitter) {
                emitter.addNotificationListener(listener, null, null);
                collectors.add(emitter);
            }
        }
    }

    /**
     * Whether the sizes after such a collection are those of live data. Partial collections, and
     * ZGC's minor ones, leave garbage. ZGC and Shenandoah report no sizes for single pauses.
     */
    static boolean showsLiveData(String collection, List<String> pools, Set<String> heapPools) {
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
        long max = Runtime.getRuntime().maxMemory();
        inUseRatio = (double) used / max;
        full.accept(policy.isFull(used, max, !info.getGcAction().contains("minor"), storedBytes));
    }

    /** What part of the heap was in use after the last collection, 0 to 1; 0 before the first. */
    public double inUseRatio() {
        return inUseRatio;
    }

    @Override
    public void close() throws ListenerNotFoundException {
        while (!collectors.isEmpty()) {
            collectors.removeLast().removeNotificationListener(listener);
        }
    }
}
