package zabra.server.views.prometheus;

import com.sun.management.UnixOperatingSystemMXBean;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.Quantiles;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ClassLoadingMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.Map;
import java.util.TreeMap;

/** Reports process and JVM metrics under the names that ZooKeeper dashboards use. */
final class JvmMetrics {
    private static final double MILLIS = 1e3;
    private static final double NANOS = 1e9;

    private JvmMetrics() {}

    static void write(PrometheusReport report) {
        memoryTo(report);
        collectionsTo(report);
        threadsTo(report);
        classesTo(report);
        processTo(report);
    }

    private static void memoryTo(PrometheusReport report) {
        var memory = ManagementFactory.getMemoryMXBean();
        usageTo(report, "jvm_memory_bytes_", "area", "heap", memory.getHeapMemoryUsage());
        usageTo(report, "jvm_memory_bytes_", "area", "nonheap", memory.getNonHeapMemoryUsage());
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            usageTo(report, "jvm_memory_pool_bytes_", "pool", pool.getName(), pool.getUsage());
        }
        for (BufferPoolMXBean pool : ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class)) {
            Labels labels = Labels.of("pool", pool.getName());
            report.gauge("jvm_buffer_pool_used_bytes", labels, pool.getMemoryUsed());
            report.gauge("jvm_buffer_pool_capacity_bytes", labels, pool.getTotalCapacity());
            report.gauge("jvm_buffer_pool_used_buffers", labels, pool.getCount());
        }
    }

    private static void usageTo(
            PrometheusReport report, String prefix, String label, String kind, MemoryUsage usage) {
        Labels labels = Labels.of(label, kind);
        report.gauge(prefix + "used", labels, usage.getUsed());
        report.gauge(prefix + "committed", labels, usage.getCommitted());
        report.gauge(prefix + "max", labels, usage.getMax());
        report.gauge(prefix + "init", labels, usage.getInit());
    }

    private static void collectionsTo(PrometheusReport report) {
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            report.summary(
                    "jvm_gc_collection_seconds",
                    Labels.of("gc", collector.getName()),
                    Quantiles.EMPTY,
                    collector.getCollectionCount(),
                    collector.getCollectionTime() / MILLIS);
        }
    }

    private static void threadsTo(PrometheusReport report) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        report.whole("jvm_threads_current", threads.getThreadCount());
        report.whole("jvm_threads_daemon", threads.getDaemonThreadCount());
        report.whole("jvm_threads_peak", threads.getPeakThreadCount());
        report.counter(
                "jvm_threads_started_total", Labels.EMPTY, threads.getTotalStartedThreadCount());
        report.whole("jvm_threads_deadlocked", count(threads.findDeadlockedThreads()));
        report.whole(
                "jvm_threads_deadlocked_monitor", count(threads.findMonitorDeadlockedThreads()));
        Map<Thread.State, Integer> states = new TreeMap<>();
        for (ThreadInfo thread : threads.getThreadInfo(threads.getAllThreadIds(), 0)) {
            if (thread != null) {
                states.merge(thread.getThreadState(), 1, Integer::sum);
            }
        }
        states.forEach((state, number) ->
                report.gauge("jvm_threads_state", Labels.of("state", state.name()), number));
    }

    private static int count(long[] ids) {
        return ids == null ? 0 : ids.length;
    }

    private static void classesTo(PrometheusReport report) {
        ClassLoadingMXBean classes = ManagementFactory.getClassLoadingMXBean();
        report.whole("jvm_classes_loaded", classes.getLoadedClassCount());
        report.counter("jvm_classes_unloaded_total", Labels.EMPTY, classes.getUnloadedClassCount());
    }

    private static void processTo(PrometheusReport report) {
        var runtime = ManagementFactory.getRuntimeMXBean();
        report.decimal("process_start_time_seconds", runtime.getStartTime() / MILLIS);
        if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean os) {
            report.counter(
                    "process_cpu_seconds_total", Labels.EMPTY, os.getProcessCpuTime() / NANOS);
            report.whole("process_open_fds", os.getOpenFileDescriptorCount());
            report.whole("process_max_fds", os.getMaxFileDescriptorCount());
        }
    }
}
