package zabra.server.selfcheck.metrics;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import zabra.peer.Peer;
import zabra.peer.stats.Distribution;
import zabra.peer.stats.NamespaceStats;
import zabra.server.telemetry.status.Metric;
import zabra.server.telemetry.status.MetricTable;
import zabra.tree.Quotas;

/**
 * Declares the traffic and quota metrics for each namespace, which is a child of the root znode.
 */
final class NamespaceMetrics {
    /** Clients can create quotas, and each is four lines of every report. */
    private static final int QUOTAS_MAX = 5_000;

    private NamespaceMetrics() {}

    static void declare(MetricTable<ServerMetrics> t) {
        t.byKey(s -> traffic(reads(s)))
                .shared("read_per_namespace", "bytes of reads")
                .summaryOf(NamespaceMetrics::merged);
        t.byKey(s -> traffic(List.of(s.replica.namespaceWrites())))
                .shared("write_per_namespace", "bytes of writes")
                .summaryOf(NamespaceMetrics::merged);
        MetricTable<Map<String, Quota>> quotas = t.part(s -> quotas(s.peer));
        quotas.byKey(all -> all)
                .shared("quota_count_limit_per_namespace", "the quota of znodes")
                .gauge(Quota::countLimit);
        quotas.byKey(all -> all)
                .shared("quota_bytes_limit_per_namespace", "the quota of bytes")
                .gauge(Quota::bytesLimit);
        quotas.byKey(all -> all)
                .shared("quota_count_usage_per_namespace", "znodes that count for the quota")
                .gauge(quota -> quota.usage().count());
        quotas.byKey(all -> all)
                .shared("quota_bytes_usage_per_namespace", "bytes that count for the quota")
                .gauge(quota -> quota.usage().bytes());
        t.byKey(s -> s.replica.exceededQuotas().all())
                .shared("quota_exceeded_error_per_namespace", "writes that a full quota refused")
                .count(Distribution::count);
    }

    private static List<NamespaceStats> reads(ServerMetrics server) {
        List<NamespaceStats> reads = new ArrayList<>(List.of(server.replica.namespaceReads()));
        server.loops.stats().forEach(lane -> reads.add(lane.namespaceReads()));
        return reads;
    }

    private static Map<String, List<Distribution>> traffic(List<NamespaceStats> parts) {
        Map<String, List<Distribution>> all = new TreeMap<>();
        for (NamespaceStats part : parts) {
            for (Map.Entry<String, Distribution> bytes : part.all().entrySet()) {
                if (bytes.getValue().count() > 0) {
                    all.computeIfAbsent(bytes.getKey(), _ -> new ArrayList<>())
                            .add(bytes.getValue());
                }
            }
        }
        return all;
    }

    private static Metric merged(String name, List<Distribution> parts) {
        return parts.stream()
                .map(part -> Metric.Summary.of(name, part))
                .reduce(Metric.Summary::plus)
                .orElseThrow();
    }

    /** If a namespace has several quotas, reports the one with the shortest path. */
    private static Map<String, Quota> quotas(Peer peer) {
        Map<String, Quota> quotas = new TreeMap<>();
        long stamp = peer.treeLock().readLock();
        try {
            Quotas known = peer.tree().quotas();
            for (String path : known.paths()) {
                Quotas.Limits limits = known.limits(path);
                Quotas.Usage usage = known.usage(path);
                String name = path.split("/", 3)[1];
                if (limits != null
                        && usage != null
                        && name.length() <= NamespaceStats.NAME_BYTES_MAX
                        && quotas.size() < QUOTAS_MAX) {
                    quotas.putIfAbsent(name, new Quota(limits, usage));
                }
            }
        } finally {
            peer.treeLock().unlockRead(stamp);
        }
        return quotas;
    }

    /** A hard limit comes before one that only warns; -1 for none. */
    private record Quota(Quotas.Limits limits, Quotas.Usage usage) {
        long countLimit() {
            return limits.countHard() >= 0 ? limits.countHard() : limits.count();
        }

        long bytesLimit() {
            return limits.bytesHard() >= 0 ? limits.bytesHard() : limits.bytes();
        }
    }
}
