package zabra.server.selfcheck.metrics;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import zabra.network.client.ClientListener;
import zabra.network.client.EventLoops;
import zabra.peer.Peer;
import zabra.peer.limits.MemoryKind;
import zabra.peer.stats.Distribution;
import zabra.peer.stats.LaneStats;
import zabra.peer.stats.ReplicaStats;
import zabra.peer.tenant.ActiveLimit;
import zabra.protocol.OpCode;
import zabra.server.run.DiskStats;
import zabra.server.run.HeapMonitor;
import zabra.server.selfcheck.capacity.CapacityMonitor;
import zabra.server.serving.ports.ClientPorts;
import zabra.server.telemetry.events.CountSinceReset;
import zabra.server.telemetry.events.ServerEvents;
import zabra.server.telemetry.status.LearnerStatus;
import zabra.server.telemetry.status.Metric;
import zabra.server.telemetry.status.QuorumStatus;
import zabra.server.telemetry.status.ServerStatus.Latency;
import zabra.server.views.admin.AdminCounts;

/** The running parts that {@link DeclaredMetrics} reads, and the counts at the last reset. */
final class ServerMetrics {
    final Peer peer;
    final ReplicaStats replica;
    final EventLoops loops;
    final ClientListener listener;
    final ClientPorts ports;
    final ServerEvents events;
    final DiskStats disks;
    final AdminCounts admin;
    final HeapMonitor heap;
    final Optional<QuorumStatus> member;
    final LiveServerStatus status;
    final CapacityMonitor capacity;

    private final Map<OpCode, CountSinceReset> operations = new EnumMap<>(OpCode.class);
    private final CountSinceReset localReads;

    /** The values of {@link DeclaredMetrics#SINCE_RESET} at the last {@code srst}, by name. */
    private volatile Map<String, Long> atReset = Map.of();

    ServerMetrics(
            Peer peer,
            EventLoops loops,
            ClientListener listener,
            ClientPorts ports,
            ServerEvents events,
            DiskStats disks,
            AdminCounts admin,
            HeapMonitor heap,
            LiveServerStatus status,
            CapacityMonitor capacity) {
        this.peer = peer;
        this.loops = loops;
        this.listener = listener;
        this.ports = ports;
        this.events = events;
        this.disks = disks;
        this.admin = admin;
        this.heap = heap;
        this.status = status;
        this.capacity = capacity;
        member = status.member();
        replica = peer.replica().stats();
        localReads = new CountSinceReset(() -> sum(LaneStats::localReads));
        for (OpCode op : OpCode.values()) {
            operations.put(op, new CountSinceReset(() -> sum(lane -> lane.operations(op))));
        }
        if (member.isPresent()) {
            events.ensemble().commits().count(replica::appliedCount);
            events.ensemble().logged().count(disks::loggedTxns);
        }
    }

    long sum(ToLongFunction<LaneStats> field) {
        return loops.stats().stream().mapToLong(field).sum();
    }

    /** In milliseconds. Reads that a lane answers itself take less than one: they count as 0. */
    Latency latency() {
        Distribution reads = replica.reads();
        Distribution writes = replica.writes();
        long local = localReads.get();
        long count = local + reads.count() + writes.count();
        if (count == 0) {
            return new Latency(0, 0, 0);
        }
        long min =
                local > 0
                        ? 0
                        : Math.min(
                                reads.count() == 0 ? Long.MAX_VALUE : reads.min(),
                                writes.count() == 0 ? Long.MAX_VALUE : writes.min());
        double average = (double) (reads.total() + writes.total()) / count;
        return new Latency(min / 1000, average / 1000, Math.max(reads.max(), writes.max()) / 1000);
    }

    List<Metric> all() {
        List<Metric> all = new ArrayList<>();
        Map<String, Long> before = atReset;
        sinceStart()
                .forEach((name, count) ->
                        all.add(new Metric.Count(name, count - before.getOrDefault(name, 0L))));
        DeclaredMetrics.OTHERS.write(this, all::add);
        return all;
    }

    private Map<String, Long> sinceStart() {
        Map<String, Long> counts = new LinkedHashMap<>();
        DeclaredMetrics.SINCE_RESET.write(
                this, metric -> counts.put(metric.name(), ((Metric.Count) metric).value()));
        return counts;
    }

    long requests(OpCode op) {
        return operations.get(op).get();
    }

    /** Bytes by kind. The tree has three keys, so that the keys add up. */
    Map<String, Long> memory() {
        Map<String, Long> bytes = new LinkedHashMap<>();
        long indexes =
                peer.readTree(tree -> {
                    bytes.put("znodes", tree.liveBytes());
                    bytes.put("deleted", tree.garbageBytes());
                    return tree.heapBytes() - tree.liveBytes() - tree.garbageBytes();
                });
        for (MemoryKind kind : MemoryKind.values()) {
            if (kind == MemoryKind.TREE) {
                bytes.put("indexes", indexes);
            } else {
                bytes.put(name(kind), peer.budget().of(kind).used());
            }
        }
        return bytes;
    }

    Map<String, Long> exceededLimits() {
        Map<String, Long> counts = new LinkedHashMap<>();
        for (ActiveLimit limit : peer.limits().current().limits()) {
            long exceeded =
                    limit.rule().max().keySet().stream().mapToLong(limit.exceeded()::get).sum();
            counts.put(limit.rule().name(), exceeded);
        }
        return counts;
    }

    Map<String, Distribution> writeStages() {
        Map<String, Distribution> stages = new LinkedHashMap<>();
        stages.put("inbox", replica.queued());
        stages.put("log_queue", disks.queued());
        stages.put("sync", disks.flushed());
        stages.put("commit", replica.commits());
        return stages;
    }

    /** By server id. */
    Map<String, LearnerStatus> learners() {
        Map<String, LearnerStatus> learners = new LinkedHashMap<>();
        for (LearnerStatus learner : member.map(QuorumStatus::learners).orElse(List.of())) {
            if (learner.sid() >= 0) {
                learners.put(Long.toString(learner.sid()), learner);
            }
        }
        return learners;
    }

    static String name(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    /** Read latency. Reads that a lane answered itself count as 0 ms. */
    Metric readLatency(String name) {
        Distribution ordered = replica.reads();
        Metric.Percentiles known = Metric.Percentiles.ofMicros(name, ordered);
        long local = localReads.get();
        long count = local + ordered.count();
        Metric.Summary summary =
                new Metric.Summary(
                        known.name(),
                        count == 0 ? 0 : (double) ordered.total() / 1000 / count,
                        local > 0 ? 0 : known.summary().min(),
                        known.summary().max(),
                        count,
                        known.summary().sum());
        return new Metric.Percentiles(
                summary,
                behind(local, ordered, 0.5),
                behind(local, ordered, 0.9),
                behind(local, ordered, 0.95),
                behind(local, ordered, 0.99),
                behind(local, ordered, 0.999));
    }

    /** A percentile, in milliseconds, of a distribution plus {@code zeros} values of 0. */
    private static long behind(long zeros, Distribution micros, double share) {
        double wanted = (zeros + micros.count()) * share - zeros;
        return wanted <= 0 ? 0 : micros.percentile(wanted / micros.count()) / 1000;
    }

    /** {@code srst}. */
    void reset() {
        localReads.reset();
        atReset = sinceStart();
        operations.values().forEach(CountSinceReset::reset);
        replica.requestReset();
        loops.stats().forEach(lane -> lane.namespaceReads().requestReset());
        events.ensemble().requestReset();
        events.pauses().requestReset();
        peer.throttle().deficits().requestReset();
        disks.reset();
        admin.restores().reset();
    }
}
