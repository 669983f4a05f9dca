package zabra.server.selfcheck.metrics;

import java.lang.management.ManagementFactory;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import zabra.peer.access.AccessControl;
import zabra.peer.limits.Limit;
import zabra.peer.limits.MemoryBudget;
import zabra.peer.limits.MemoryKind;
import zabra.peer.limits.Wait;
import zabra.peer.stats.Distribution;
import zabra.peer.stats.LaneStats;
import zabra.protocol.OpCode;
import zabra.server.run.DamageStats;
import zabra.server.run.DiskStats;
import zabra.server.serving.ports.ClientPorts;
import zabra.server.telemetry.events.EnsembleStats;
import zabra.server.telemetry.status.LearnerStatus;
import zabra.server.telemetry.status.MetricTable;
import zabra.tree.DataTree;
import zabra.tree.acl.EnsembleAuthProvider.Meant;
import zabra.tree.watch.EventType;

/**
 * Declares the metrics that come from the running parts of a server, in the order of the reports.
 */
public final class DeclaredMetrics {
    /** Counts that {@code srst} sets to zero, although their sources keep growing. */
    static final MetricTable<ServerMetrics> SINCE_RESET = new MetricTable<>();

    static final MetricTable<ServerMetrics> OTHERS = new MetricTable<>();

    static {
        counts(SINCE_RESET);
        damage(OTHERS);
        requests(OTHERS);
        operations(OTHERS);
        NamespaceMetrics.declare(OTHERS);
        disks(OTHERS);
        ensemble(OTHERS);
        ClientPorts.declare(OTHERS.part(s -> s.ports));
        memory(OTHERS);
        limits(OTHERS);
        access(OTHERS.part(s -> s.peer.access()));
    }

    private DeclaredMetrics() {}

    /** The declarations behind {@link LiveServerStatus#metrics}. */
    public static Stream<MetricTable.Declaration> all() {
        return Stream.concat(SINCE_RESET.declarations(), OTHERS.declarations());
    }

    private static void counts(MetricTable<ServerMetrics> t) {
        t.shared("connection_request_count", "requests for a session")
                .count(s -> s.sum(lane -> lane.operations(OpCode.CREATE_SESSION)));
        t.shared("connection_revalidate_count", "clients that came back with a session")
                .count(s -> s.peer.connections().returnedCount());
        t.shared("revalidate_count", "on the leader: sessions that moved to another server")
                .count(s -> s.replica.revalidatedCount());
        t.shared("snap_count", "snapshots sent to other servers")
                .count(s -> s.replica.statesSentCount());
        t.shared("diff_count", "how often another server got the transactions that it lacked")
                .count(s -> s.replica.historiesSentCount());
        t.shared("watch_bytes", "bytes of watch events").count(s -> s.sum(LaneStats::eventBytes));
        t.shared("connection_rejected", "connections beyond a limit")
                .count(s -> s.listener.rejectedCount());
        t.shared("connection_drop_count", "clients that the connection throttle refused")
                .count(s -> s.peer.throttle().refusedCount());
        t.shared("sessionless_connections_expired", "connections that asked for no session in time")
                .count(s -> s.listener.sessionlessExpiredCount());
        t.shared("stale_sessions_expired", "expired sessions")
                .count(s -> s.events.sessionsExpiredCount());
        t.shared("large_requests_rejected", "requests beyond `largeRequestMaxBytes`")
                .count(s -> s.events.largeRequestsRefusedCount());
        t.shared("ttl_node_created_count", "created TTL znodes")
                .count(s -> s.peer.readTree(DataTree::ttlCreatedCount));
        t.shared("ttl_node_deleted_count", "deleted TTL znodes")
                .count(s -> s.peer.readTree(DataTree::ttlDeletedCount));
        t.shared("throttled_ops", "requests that failed because they waited too long")
                .count(s -> s.replica.throttledCount());
        t.shared("bytes_received_count", "bytes from clients")
                .count(s -> s.sum(LaneStats::bytesReceived));
        t.shared("response_bytes", "bytes to clients").count(s -> s.sum(LaneStats::bytesSent));
        t.shared("ensemble_auth_success", "clients that named this ensemble")
                .count(s -> s.events.meantCount(Meant.THIS));
        t.shared("ensemble_auth_fail", "clients that named another ensemble")
                .count(s -> s.events.meantCount(Meant.ANOTHER));
        t.shared("ensemble_auth_skip", "clients whose ensemble name was not checked")
                .count(s -> s.events.meantCount(Meant.ANY));
        t.shared("digest_mismatches_count", "how often the digest of the tree was wrong")
                .count(s -> s.events.digestMismatchCount());
        t.shared("sync_processor_request_queued", "logged transactions")
                .count(s -> s.disks.loggedTxns());
        t.shared("snapshot_error_count", "snapshots that could not be written")
                .count(s -> s.disks.failedSnapshots());
        t.shared("snapshot_rate_limited_count", "admin server: snapshots that came too soon")
                .count(s -> s.admin.snapshotsLimited().sum());
        t.shared("restore_error_count", "admin server: failed restores")
                .count(s -> s.admin.restoreErrors().sum());
        t.shared("restore_rate_limited_count", "admin server: restores that came too soon")
                .count(s -> s.admin.restoresLimited().sum());
    }

    private static void damage(MetricTable<ServerMetrics> t) {
        t.shared("unrecoverable_error_count", "always 0").count(_ -> 0);
        t.own("damaged_snapshots_count", "how often a snapshot was found damaged")
                .count(s -> s.disks.damagedSnapshots());
        MetricTable<DamageStats> files = t.part(s -> s.disks.damage());
        files.own("scrub_passes_count", "[checks of the files](recovery.md#damaged-files)")
                .count(DamageStats::passes);
        files.own("damaged_files", "the findings of these checks").gauge(DamageStats::damagedFiles);
        files.own("set_aside_files", "files named `damaged-*`").gauge(DamageStats::setAsideFiles);
        files.own("damage_unrepaired", "1 until the repair is done")
                .flag(DamageStats::isUnrepaired);
    }

    private static void requests(MetricTable<ServerMetrics> t) {
        t.shared("connection_drop_probability", "the chance that the throttle refuses a client")
                .decimal(s -> s.peer.throttle().dropProbability());
        t.shared("connection_token_deficit", "tokens that the connection throttle lacked")
                .summary(s -> s.peer.throttle().deficits());
        t.own("inbox_size", "messages that wait to be ordered")
                .gauge(s -> s.peer.replica().inboxSize());
        t.shared("readlatency", "the time of a read; 0 unless it waited for a write")
                .summaryOf((name, s) -> s.readLatency(name));
        t.shared("updatelatency", "the time of a write").percentiles(s -> s.replica.writes());
        for (String name : List.of("propagation_latency", "commit_propagation_latency")) {
            t.shared(name, "from the leader's decision to this server's tree")
                    .percentiles(s -> s.replica.propagation());
        }
        t.shared("prep_processor_request_queued", "requests that waited to be ordered")
                .count(s -> s.replica.queued().count());
        t.shared("prep_processor_queue_time_ms", "how long requests waited to be ordered")
                .percentiles(s -> s.replica.queued());
        t.shared("prep_processor_queue_size", "messages that were ordered in one batch")
                .summary(s -> s.replica.turns());
        // ZooKeeper has three metrics for what is one step here.
        for (String name :
                List.of(
                        "server_write_committed_time_ms",
                        "local_write_committed_time_ms",
                        "write_commitproc_time_ms")) {
            t.shared(name, "from the log's queue to the tree")
                    .percentiles(s -> s.replica.commits());
        }
        for (EventType type : EventType.values()) {
            t.shared(nameOfWatches(type), "watches that one such change fired")
                    .summary(s -> s.replica.fired().get(type));
        }
    }

    private static String nameOfWatches(EventType type) {
        return switch (type) {
            case NODE_CREATED -> "node_created_watch_count";
            case NODE_DELETED -> "node_deleted_watch_count";
            case NODE_DATA_CHANGED -> "node_changed_watch_count";
            case NODE_CHILDREN_CHANGED -> "node_children_watch_count";
        };
    }

    private static void operations(MetricTable<ServerMetrics> t) {
        t.byKey(s -> byName(OpCode.values(), s::requests, count -> count > 0))
                .own("requests", "requests, by operation")
                .count(Long::longValue);
        t.own(
                        "request_duration_seconds",
                        "from reading a write, or a read behind one, to its answer")
                .histogram(
                        "operation",
                        s ->
                                byName(
                                        OpCode.values(),
                                        s.replica.answered()::get,
                                        d -> d.count() > 0));
        t.own(
                        "write_stage_duration_seconds",
                        "where writes wait: `inbox`, `log_queue`, `sync`, and `commit` for all from"
                                + " the log's queue on")
                .histogram("stage", ServerMetrics::writeStages);
        MetricTable<Map<String, Long>> counts = t.part(s -> OperationCounts.of(s::requests));
        for (String name : OperationCounts.of(_ -> 0).keySet()) {
            counts.shared(
                            "op_count_" + name,
                            "requests; the variants of an operation count as one kind")
                    .count(all -> all.get(name));
        }
    }

    private static void disks(MetricTable<ServerMetrics> t) {
        t.shared("fsynctime", "syncs of the log").summary(s -> s.disks.syncs().millis());
        t.own("fsync_running_ms", "the age of the running sync").gauge(s -> s.events.syncMillis());
        t.shared("snapshottime", "writing a snapshot").summary(s -> s.disks.snapshots().millis());
        t.shared("restore_time", "admin server: a restore")
                .summary(s -> s.admin.restores().millis());
        MetricTable<DiskStats> d = t.part(s -> s.disks);
        d.shared("sync_processor_queue_time_ms", "the wait in the log's queue")
                .percentiles(DiskStats::queued);
        d.shared("sync_processor_queue_flush_time_ms", "syncs of the log, with percentiles")
                .percentiles(DiskStats::flushed);
        d.shared("sync_processor_batch_size", "transactions per sync").summary(DiskStats::batches);
        d.shared("dbinittime", "loading the data at the start")
                .summary(s -> s.recoveries().millis());
        d.shared("startup_snap_load_time", "loading the snapshot at the start")
                .summary(s -> s.snapshotLoads().millis());
        d.shared("startup_txns_load_time", "replaying the log at the start")
                .summary(s -> s.logLoads().millis());
        d.shared("startup_txns_loaded", "transactions replayed at the start")
                .summary(DiskStats::recoveredTxns);
    }

    /** A standalone server reports these too, because monitors ask in any mode. */
    private static void ensemble(MetricTable<ServerMetrics> t) {
        EnsembleStats.declare(t.part(s -> s.events.ensemble()));
        t.own("failover_timeout_ms", "how long the leader may be silent now")
                .gauge(s ->
                        s.member.isEmpty() ? 0 : s.peer.replica().member().failoverTimeoutMillis());
        t.shared("quorum_ack_latency", "in an ensemble: from the log's queue to the tree")
                .percentiles(s -> s.member.isEmpty() ? new Distribution() : s.replica.commits());
        MetricTable<LearnerStatus> learners = t.byKey(ServerMetrics::learners);
        String lag = "on the leader: how far each other server lags";
        learners.own("learner_missing_txns", lag).gauge(LearnerStatus::missingTxns);
        learners.own("learner_queued_packets", lag).gauge(s -> s.traffic().queued());
        learners.own("learner_queued_bytes", lag).gauge(s -> s.traffic().queuedBytes());
    }

    private static void memory(MetricTable<ServerMetrics> t) {
        t.own("jvm_threads", "threads of the JVM")
                .gauge(_ -> ManagementFactory.getThreadMXBean().getThreadCount());
        t.shared("jvm_pause_time_ms", "pauses of the process, with `jvm.pause.monitor`")
                .percentiles(s -> s.events.pauses());
        t.own("heap_in_use_ratio", "the heap after the last collection")
                .decimal(s -> s.heap.inUseRatio());
        t.own("heap_refuses_growth", "1 while creates are refused")
                .flag(s -> s.status.refusesGrowth());
        t.byKey(ServerMetrics::memory)
                .own("memory_bytes", "use [by kind](internals/bounds.md#keys-of-the-metrics)")
                .gauge(Long::longValue);
        MetricTable<MemoryBudget> budget = t.part(s -> s.peer.budget());
        budget.byKey(s -> byName(MemoryKind.values(), kind -> s.of(kind).max(), _ -> true))
                .own("memory_limit_bytes", "the limit of each kind")
                .gauge(Long::longValue);
        budget.own("memory_budget_bytes", "the [budget](limits.md)")
                .gauge(s -> s.limits().budgetBytes());
        budget.own("memory_stored_ratio", "the use of the budget's stored part")
                .decimal(s -> (double) s.storedBytes() / s.limits().storedBytesMax());
    }

    private static void limits(MetricTable<ServerMetrics> t) {
        t.byKey(s -> byName(Limit.values(), s.events.limits()::count, _ -> true))
                .own("limit_reached_count", "requests beyond the server's limits")
                .count(Long::longValue);
        t.byKey(s -> byName(Wait.values(), s.events.waits()::millis, _ -> true))
                .own("replica_wait_ms", "how long [writes have waited](limits.md#when-writes-wait)")
                .count(Long::longValue);
        t.own("snapshots_given_up_count", "snapshots that ended early to free memory")
                .count(s -> s.events.waits().snapshotsGivenUp());
        t.byKey(ServerMetrics::exceededLimits)
                .own("tenant_limit_exceeded_count", "requests beyond [your limits](load.md#limits)")
                .count(Long::longValue);
        t.ifPresent(s -> Optional.of(s.peer.extensions()).filter(on -> on.hasKeeper()))
                .own(
                        "keeper_writes_announced",
                        "1 if all voters have [Keeper's requests](clickhouse.md)")
                .flag(on -> on.hasKeeperOnAllVoters());
        t.own("accounting_memory_bytes", "memory of the load reports")
                .gauge(s -> s.peer.accounting().heapBytes());
        t.byKey(s -> s.capacity.report().shares())
                .own(
                        "capacity_used_ratio",
                        "how near each [limit](monitoring.md#capacity-warnings) is")
                .decimal(Double::doubleValue);
        t.byKey(s -> s.status.hiddenFaults())
                .own(
                        "hidden_fault",
                        "1 while this server predicts that a [failover, restart or restore would"
                                + " fail](status.md#what-healthy-predicts)")
                .flag(open -> open);
        t.own("dirs_age_ms", "the age of the measured sizes of the directories")
                .gauge(s -> s.status.filesAgeMillis());
        t.ifPresent(s -> s.status.findingsAgeMillis())
                .own("findings_age_ms", "the age of the metric `finding`")
                .gauge(Long::longValue);
        t.ifPresent(s -> s.status.undoReachMillis())
                .own(
                        "undo_reach_ms",
                        "[how far back an undo reaches](undo.md#how-far-back-an-undo-reaches); only"
                                + " on a leader or a standalone server")
                .gauge(Long::longValue);
    }

    private static void access(MetricTable<AccessControl> t) {
        t.own("access_rules_enforced", "1 while [access rules](access.md) are in force")
                .flag(access -> access.state().enforced() != null);
        t.byKey(AccessControl::refusedByBlock)
                .own(
                        "access_refused_count",
                        "requests and events that the rules refused, by the client's first block")
                .count(Long::longValue);
        t.own("access_would_refuse_count", "those that rehearsed rules would have refused")
                .count(AccessControl::wouldRefuseCount);
        t.own(
                        "access_ignoring_servers",
                        "connected servers that may [ignore the rules](access.md#older-servers)")
                .gauge(access -> access.ignoringServers().size());
    }

    /** The values that are to be shown, by the names of the constants. */
    private static <E extends Enum<E>, V> Map<String, V> byName(
            E[] constants, Function<E, V> read, Predicate<V> shown) {
        Map<String, V> values = new LinkedHashMap<>();
        for (E constant : constants) {
            V value = read.apply(constant);
            if (shown.test(value)) {
                values.put(ServerMetrics.name(constant), value);
            }
        }
        return values;
    }
}
