package zabra.server.metrics;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import zabra.network.client.ClientListener;
import zabra.network.client.EventLoops;
import zabra.peer.ConnectionThrottle;
import zabra.peer.Peer;
import zabra.peer.limits.Limit;
import zabra.peer.limits.MemoryBudget;
import zabra.peer.limits.MemoryKind;
import zabra.peer.limits.Wait;
import zabra.peer.stats.Distribution;
import zabra.peer.stats.LaneStats;
import zabra.peer.stats.ReplicaStats;
import zabra.peer.tenant.ActiveLimit;
import zabra.protocol.OpCode;
import zabra.server.admin.AdminCounts;
import zabra.server.events.CountSinceReset;
import zabra.server.events.ServerEvents;
import zabra.server.ports.ClientPorts;
import zabra.server.run.DiskStats;
import zabra.server.run.Durations;
import zabra.server.run.HeapMonitor;
import zabra.server.status.LearnerStatus;
import zabra.server.status.Metric;
import zabra.server.status.QuorumStatus;
import zabra.server.status.ServerStatus.Latency;
import zabra.tree.DataTree;
import zabra.tree.acl.EnsembleAuthProvider.Meant;
import zabra.tree.watch.EventType;

/**
 * Collects the metrics of a server on request, under ZooKeeper's names where it has them.
 * docs/metrics.md lists them.
 */
final class ServerMetrics {
    private static final String MEMORY = "memory_bytes";

    private final Peer peer;
    private final EventLoops loops;

    private final ClientPorts ports;
    private final ServerEvents events;
    private final DiskStats disks;
    private final AdminCounts admin;
    private final HeapMonitor heap;
    private final Optional<QuorumStatus> member;
    private final BooleanSupplier full;

    /** By name; {@code srst} sets them to zero. */
    private final Map<String, CountSinceReset> counts = new LinkedHashMap<>();

    private final Map<OpCode, CountSinceReset> operations = new EnumMap<>(OpCode.class);

    private final CountSinceReset localReads;
    private final NamespaceMetrics namespaces;

    /**
     * @param full whether writes that add data are refused
     */
    ServerMetrics(
            Peer peer,
            EventLoops loops,
            ClientListener listener,
            ClientPorts ports,
            ServerEvents events,
            DiskStats disks,
            AdminCounts admin,
            HeapMonitor heap,
            Optional<QuorumStatus> member,
            BooleanSupplier full) {
        this.peer = peer;
        this.loops = loops;

        this.ports = ports;
        this.events = events;
        this.disks = disks;
        this.admin = admin;
        this.heap = heap;
        this.member = member;
        this.full = full;
        ReplicaStats replica = peer.replica().stats();
        namespaces = new NamespaceMetrics(peer, loops);
        localReads = new CountSinceReset(() -> sum(LaneStats::localReads));
        for (OpCode op : OpCode.values()) {
            operations.put(op, new CountSinceReset(() -> sum(lane -> lane.operations(op))));
        }
        count(
                "connection_request_count",
                () -> sum(lane -> lane.operations(OpCode.CREATE_SESSION)));
        count("connection_revalidate_count", peer.connections()::returnedCount);
        count("revalidate_count", replica::revalidatedCount);
        count("snap_count", replica::statesSentCount);
        count("diff_count", replica::historiesSentCount);
        count("watch_bytes", () -> sum(LaneStats::eventBytes));
        count("connection_rejected", listener::rejectedCount);
        count("connection_drop_count", throttle()::refusedCount);
        count("sessionless_connections_expired", listener::sessionlessExpiredCount);
        count("stale_sessions_expired", events::sessionsExpiredCount);
        count("large_requests_rejected", events::largeRequestsRefusedCount);
        count("ttl_node_created_count", () -> peer.readTree(DataTree::ttlCreatedCount));
        count("ttl_node_deleted_count", () -> peer.readTree(DataTree::ttlDeletedCount));
        count("throttled_ops", replica::throttledCount);
        count("bytes_received_count", () -> sum(LaneStats::bytesReceived));
        count("response_bytes", () -> sum(LaneStats::bytesSent));
        count("ensemble_auth_success", () -> events.meantCount(Meant.THIS));
        count("ensemble_auth_fail", () -> events.meantCount(Meant.ANOTHER));
        count("ensemble_auth_skip", () -> events.meantCount(Meant.ANY));
        count("digest_mismatches_count", events::digestMismatchCount);
        count("sync_processor_request_queued", disks::loggedTxns);
        count("snapshot_error_count", disks::failedSnapshots);
        count("snapshot_rate_limited_count", admin.snapshotsLimited()::sum);
        count("restore_error_count", admin.restoreErrors()::sum);
        count("restore_rate_limited_count", admin.restoresLimited()::sum);
        if (member.isPresent()) {
            events.ensemble().commits().count(replica::appliedCount);
            events.ensemble().logged().count(disks::loggedTxns);
        }
    }

    private ConnectionThrottle throttle() {
        return peer.throttle();
    }

    private void count(String name, LongSupplier sinceStart) {
        counts.put(name, new CountSinceReset(sinceStart));
    }

    private long sum(ToLongFunction<LaneStats> field) {
        return loops.stats().stream().mapToLong(field).sum();
    }

    /** In milliseconds. Reads that a lane answers itself take less than one: they count as 0. */
    Latency latency() {
        Distribution reads = peer.replica().stats().reads();
        Distribution writes = peer.replica().stats().writes();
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
        counts.forEach((name, count) -> all.add(new Metric.Count(name, count.get())));
        all.add(new Metric.Count("unrecoverable_error_count", 0));
        all.add(new Metric.Count("damaged_snapshots_count", disks.damagedSnapshots()));
        all.add(new Metric.Count("scrub_passes_count", disks.damage().passes()));
        all.add(new Metric.Gauge("damaged_files", disks.damage().damagedFiles()));
        all.add(new Metric.Gauge("set_aside_files", disks.damage().setAsideFiles()));
        all.add(new Metric.Gauge("damage_unrepaired", disks.damage().isUnrepaired() ? 1 : 0));
        all.add(new Metric.Decimal("connection_drop_probability", throttle().dropProbability()));
        all.add(Metric.Summary.of("connection_token_deficit", throttle().deficits()));
        requestsTo(all);
        all.addAll(OperationCounts.of(op -> operations.get(op).get()));
        all.addAll(namespaces.all());
        disksTo(all);
        ensembleTo(all);
        all.addAll(ports.metrics());
        all.add(
                new Metric.Gauge(
                        "jvm_threads", ManagementFactory.getThreadMXBean().getThreadCount()));
        all.add(Metric.Percentiles.ofMicros("jvm_pause_time_ms", events.pauses()));
        all.add(new Metric.Decimal("heap_in_use_ratio", heap.inUseRatio()));
        all.add(new Metric.Gauge("heap_refuses_growth", full.getAsBoolean() ? 1 : 0));
        memoryTo(all);
        return all;
    }

    private void memoryTo(List<Metric> all) {
        long indexes;
        long stamp = peer.treeLock().readLock();
        try {
            all.add(keyed("znodes", MEMORY, peer.tree().liveBytes()));
            all.add(keyed("deleted", MEMORY, peer.tree().garbageBytes()));
            indexes =
                    peer.tree().heapBytes() - peer.tree().liveBytes() - peer.tree().garbageBytes();
        } finally {
            peer.treeLock().unlockRead(stamp);
        }
        MemoryBudget budget = peer.budget();
        for (MemoryKind kind : MemoryKind.values()) {
            long used = budget.of(kind).used();
            // Znodes and deleted ones are named above, so that the keys add up.
            all.add(
                    kind == MemoryKind.TREE
                            ? keyed("indexes", MEMORY, indexes)
                            : keyed(name(kind), MEMORY, used));
        }
        for (MemoryKind kind : MemoryKind.values()) {
            all.add(keyed(name(kind), "memory_limit_bytes", budget.of(kind).max()));
        }
        all.add(new Metric.Gauge("memory_budget_bytes", budget.limits().budgetBytes()));
        all.add(
                new Metric.Decimal(
                        "memory_stored_ratio",
                        (double) budget.storedBytes() / budget.limits().storedBytesMax()));
        for (Limit limit : Limit.values()) {
            all.add(
                    new Metric.Keyed(
                            name(limit),
                            new Metric.Count("limit_reached_count", events.limits().count(limit))));
        }
        for (Wait wait : Wait.values()) {
            all.add(
                    new Metric.Keyed(
                            name(wait),
                            new Metric.Count("replica_wait_ms", events.waits().millis(wait))));
        }
        all.add(new Metric.Count("snapshots_given_up_count", events.waits().snapshotsGivenUp()));
        for (ActiveLimit limit : peer.limits().current().limits()) {
            long exceeded =
                    limit.rule().max().keySet().stream().mapToLong(limit.exceeded()::get).sum();
            all.add(
                    new Metric.Keyed(
                            limit.rule().name(),
                            new Metric.Count("tenant_limit_exceeded_count", exceeded)));
        }
        if (peer.extensions().hasKeeper()) {
            all.add(
                    new Metric.Gauge(
                            "keeper_writes_announced",
                            peer.extensions().hasKeeperOnAllVoters() ? 1 : 0));
        }
        all.add(new Metric.Gauge("accounting_memory_bytes", peer.accounting().heapBytes()));
    }

    private void requestsTo(List<Metric> all) {
        ReplicaStats replica = peer.replica().stats();
        all.add(new Metric.Gauge("inbox_size", peer.replica().inboxSize()));
        all.add(reads(replica.reads()));
        all.add(Metric.Percentiles.ofMicros("updatelatency", replica.writes()));
        for (String name : List.of("propagation_latency", "commit_propagation_latency")) {
            all.add(Metric.Percentiles.ofMicros(name, replica.propagation()));
        }
        all.add(new Metric.Count("prep_processor_request_queued", replica.queued().count()));
        all.add(Metric.Percentiles.ofMicros("prep_processor_queue_time_ms", replica.queued()));
        all.add(Metric.Summary.of("prep_processor_queue_size", replica.turns()));
        // ZooKeeper has three metrics for what is one step here.
        for (String name :
                List.of(
                        "server_write_committed_time_ms",
                        "local_write_committed_time_ms",
                        "write_commitproc_time_ms")) {
            all.add(Metric.Percentiles.ofMicros(name, replica.commits()));
        }
        replica.fired()
                .forEach((type, watches) ->
                        all.add(Metric.Summary.of(nameOfWatches(type), watches)));
        Map<String, Distribution> byOperation = new LinkedHashMap<>();
        for (OpCode op : OpCode.values()) {
            long asked = operations.get(op).get();
            if (asked > 0) {
                all.add(new Metric.Keyed(name(op), new Metric.Count("requests", asked)));
            }
            Distribution micros = replica.answered().get(op);
            if (micros.count() > 0) {
                byOperation.put(name(op), micros);
            }
        }
        all.add(
                new Metric.Histogram(
                        "request_duration_seconds",
                        "From reading an ordered request to its answer",
                        "operation",
                        byOperation));
        Map<String, Distribution> stages = new LinkedHashMap<>();
        stages.put("inbox", replica.queued());
        stages.put("log_queue", disks.queued());
        stages.put("sync", disks.flushed());
        stages.put("commit", replica.commits());
        all.add(
                new Metric.Histogram(
                        "write_stage_duration_seconds",
                        "What a write waits for: its turn, the log, the disk; commit is from the"
                                + " log's queue to the tree",
                        "stage",
                        stages));
    }

    private static String nameOfWatches(EventType type) {
        return switch (type) {
            case NODE_CREATED -> "node_created_watch_count";
            case NODE_DELETED -> "node_deleted_watch_count";
            case NODE_DATA_CHANGED -> "node_changed_watch_count";
            case NODE_CHILDREN_CHANGED -> "node_children_watch_count";
        };
    }

    private static String name(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    /** Read latency. Reads that a lane answered itself count as 0 ms. */
    private Metric reads(Distribution ordered) {
        Metric.Percentiles known = Metric.Percentiles.ofMicros("readlatency", ordered);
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

    private void disksTo(List<Metric> all) {
        all.add(summary("fsynctime", disks.syncs()));
        all.add(new Metric.Gauge("fsync_running_ms", events.syncMillis()));
        all.add(summary("snapshottime", disks.snapshots()));
        all.add(summary("restore_time", admin.restores()));
        all.add(Metric.Percentiles.ofMicros("sync_processor_queue_time_ms", disks.queued()));
        all.add(Metric.Percentiles.ofMicros("sync_processor_queue_flush_time_ms", disks.flushed()));
        all.add(Metric.Summary.of("sync_processor_batch_size", disks.batches()));
        all.add(summary("dbinittime", disks.recoveries()));
        all.add(summary("startup_snap_load_time", disks.snapshotLoads()));
        all.add(summary("startup_txns_load_time", disks.logLoads()));
        all.add(Metric.Summary.of("startup_txns_loaded", disks.recoveredTxns()));
    }

    /** A standalone server reports these too, because monitors ask in any mode. */
    private void ensembleTo(List<Metric> all) {
        all.addAll(events.ensemble().metrics());
        long timeout = member.isPresent() ? peer.replica().member().failoverTimeoutMillis() : 0;
        all.add(new Metric.Gauge("failover_timeout_ms", timeout));
        Distribution acknowledged =
                member.isPresent() ? peer.replica().stats().commits() : new Distribution();
        all.add(Metric.Percentiles.ofMicros("quorum_ack_latency", acknowledged));
        for (LearnerStatus learner : member.map(QuorumStatus::learners).orElse(List.of())) {
            if (learner.sid() >= 0) {
                String key = Long.toString(learner.sid());
                all.add(keyed(key, "learner_missing_txns", learner.missingTxns()));
                all.add(keyed(key, "learner_queued_packets", learner.traffic().queued()));
                all.add(keyed(key, "learner_queued_bytes", learner.traffic().queuedBytes()));
            }
        }
    }

    private static Metric keyed(String key, String name, long value) {
        return new Metric.Keyed(key, new Metric.Gauge(name, value));
    }

    private static Metric.Summary summary(String name, Durations times) {
        return Metric.Summary.of(name, times.millis());
    }

    /** {@code srst}. */
    void reset() {
        localReads.reset();
        counts.values().forEach(CountSinceReset::reset);
        operations.values().forEach(CountSinceReset::reset);
        peer.replica().stats().requestReset();
        loops.stats().forEach(lane -> lane.namespaceReads().requestReset());
        events.ensemble().requestReset();
        events.pauses().requestReset();
        throttle().deficits().requestReset();
        disks.reset();
        admin.restores().reset();
    }
}
