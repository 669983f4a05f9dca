package zabra.server.metrics;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import zabra.network.client.EventLoops;
import zabra.peer.Peer;
import zabra.peer.stats.LaneStats;
import zabra.peer.stats.NamespaceStats;
import zabra.peer.stats.ReplicaStats;
import zabra.server.status.Metric;
import zabra.tree.Quotas;

/** Collects traffic and quota metrics for each namespace, which is a child of the root znode. */
final class NamespaceMetrics {
    private static final String EXCEEDED = "quota_exceeded_error_per_namespace";

    /** Clients can create quotas, and each is four lines of every report. */
    private static final int QUOTAS_MAX = 5_000;

    private final Peer peer;
    private final EventLoops loops;

    NamespaceMetrics(Peer peer, EventLoops loops) {
        this.peer = peer;
        this.loops = loops;
    }

    List<Metric> all() {
        ReplicaStats replica = peer.replica().stats();
        List<NamespaceStats> reads = new ArrayList<>();
        reads.add(replica.namespaceReads());
        loops.stats().stream().map(LaneStats::namespaceReads).forEach(reads::add);
        List<Metric> all = new ArrayList<>();
        trafficTo(all, "read_per_namespace", reads);
        trafficTo(all, "write_per_namespace", List.of(replica.namespaceWrites()));
        quotasTo(all);
        replica.exceededQuotas()
                .all()
                .forEach((key, writes) ->
                        all.add(new Metric.Keyed(key, new Metric.Count(EXCEEDED, writes.count()))));
        return all;
    }

    private static void trafficTo(List<Metric> all, String name, List<NamespaceStats> parts) {
        Map<String, Metric.Summary> sums = new TreeMap<>();
        for (NamespaceStats part : parts) {
            part.all()
                    .forEach((key, bytes) -> {
                        if (bytes.count() > 0) {
                            sums.merge(key, Metric.Summary.of(name, bytes), Metric.Summary::plus);
                        }
                    });
        }
        sums.forEach((key, sum) -> all.add(new Metric.Keyed(key, sum)));
    }

    /** If a namespace has several quotas, reports the one with the shortest path. */
    private void quotasTo(List<Metric> all) {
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
        gaugesTo(all, quotas, "count_limit", Quota::countLimit);
        gaugesTo(all, quotas, "bytes_limit", Quota::bytesLimit);
        gaugesTo(all, quotas, "count_usage", quota -> quota.usage().count());
        gaugesTo(all, quotas, "bytes_usage", quota -> quota.usage().bytes());
    }

    private static void gaugesTo(
            List<Metric> all, Map<String, Quota> quotas, String what, ToLongFunction<Quota> value) {
        String name = "quota_" + what + "_per_namespace";
        quotas.forEach((key, quota) ->
                all.add(new Metric.Keyed(key, new Metric.Gauge(name, value.applyAsLong(quota)))));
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
