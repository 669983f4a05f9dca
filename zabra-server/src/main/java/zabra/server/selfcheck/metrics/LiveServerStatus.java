package zabra.server.selfcheck.metrics;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import zabra.network.client.ClientListener;
import zabra.network.client.EventLoops;
import zabra.peer.Peer;
import zabra.peer.port.Clock;
import zabra.peer.stats.LaneStats;
import zabra.protocol.Acl;
import zabra.protocol.HeapBytes;
import zabra.protocol.Id;
import zabra.server.config.ConfigOrigin;
import zabra.server.config.EnsembleConfig;
import zabra.server.data.DataFiles;
import zabra.server.run.DiskStats;
import zabra.server.run.HeapMonitor;
import zabra.server.run.ReplicaQueries;
import zabra.server.selfcheck.capacity.CapacityMonitor;
import zabra.server.selfcheck.verdict.OpenFindings;
import zabra.server.serving.ports.ClientPorts;
import zabra.server.serving.start.PresentSettings;
import zabra.server.telemetry.events.CountSinceReset;
import zabra.server.telemetry.events.ServerEvents;
import zabra.server.telemetry.status.CapacityWarning;
import zabra.server.telemetry.status.ClientControl;
import zabra.server.telemetry.status.ConnectionStatus;
import zabra.server.telemetry.status.JvmEnvironment;
import zabra.server.telemetry.status.Metric;
import zabra.server.telemetry.status.QuorumStatus;
import zabra.server.telemetry.status.ReportTooLargeException;
import zabra.server.telemetry.status.RuntimeLimits;
import zabra.server.telemetry.status.ServerStatus;
import zabra.server.telemetry.status.ServerStatus.Latency;
import zabra.server.telemetry.status.ServerStatus.Sizes;
import zabra.server.telemetry.status.ServerStatus.Uncertified;
import zabra.server.views.admin.AdminCounts;
import zabra.tree.DataTree;
import zabra.tree.ZnodeView;
import zabra.tree.watch.WatchSummary;

/** Reads the status of a running server from its parts. */
public final class LiveServerStatus implements ServerStatus {
    /** A report exists as a growing buffer, as a string and as bytes. */
    private static final int REPORT_COPIES = 4;

    private final PresentSettings config;
    private final Peer peer;
    private final Clock clock;
    private final ServerEvents events;
    private final DiskStats disks;
    private final DataFiles files;
    private final HeapMonitor heap;
    private final CompletableFuture<String> hostName = JvmEnvironment.lookUpHostName();
    private final AdminCounts admin = new AdminCounts();
    private final long startedMillis;
    private final ReplicaQueries replica;

    /** Empty if it is standalone. */
    private final Optional<LiveQuorumStatus> member;

    // Set once, before the client port opens.
    private EventLoops loops;
    private ClientListener listener;
    private OpenConnections connections;
    private CapacityMonitor capacity;
    private Supplier<Map<String, Boolean>> hiddenFaults;
    private OpenFindings findings;

    private final CountSinceReset received =
            new CountSinceReset(() -> laneSum(LaneStats::received));
    private final CountSinceReset sent = new CountSinceReset(() -> laneSum(LaneStats::sent));
    private ServerMetrics metrics;

    public LiveServerStatus(
            PresentSettings config,
            Peer peer,
            Clock clock,
            ServerEvents events,
            DiskStats disks,
            DataFiles files,
            HeapMonitor heap) {
        this.config = config;
        this.peer = peer;
        this.clock = clock;
        this.events = events;
        this.disks = disks;
        this.files = files;
        this.heap = heap;
        this.startedMillis = clock.monotonicMillis();
        this.replica = new ReplicaQueries(peer.replica());
        this.member =
                config.get()
                        .ensemble()
                        .map(_ ->
                                new LiveQuorumStatus(
                                        events.membership(),
                                        peer,
                                        events.ensemble(),
                                        replica,
                                        clock));
    }

    public void connect(
            EventLoops loops,
            ClientListener listener,
            ClientPorts ports,
            CapacityMonitor capacity,
            Supplier<Map<String, Boolean>> hiddenFaults,
            OpenFindings findings) {
        this.findings = findings;
        this.hiddenFaults = hiddenFaults;
        this.capacity = capacity;
        this.loops = loops;
        this.listener = listener;
        this.connections = new OpenConnections(listener, clock, config);
        this.metrics =
                new ServerMetrics(
                        peer, loops, listener, ports, events, disks, admin, heap, this, capacity);
    }

    @Override
    public String mode() {
        return member.map(LiveQuorumStatus::mode).orElse("standalone");
    }

    @Override
    public Optional<QuorumStatus> member() {
        return member.map(Function.identity());
    }

    @Override
    public boolean isServing() {
        return member.map(LiveQuorumStatus::isServing).orElse(true);
    }

    @Override
    public String whyIdle() {
        return events.whyIdle();
    }

    @Override
    public boolean isReadOnly() {
        return member.isPresent() && peer.isReadOnly();
    }

    @Override
    public long lastZxid() {
        return peer.replica().lastZxid();
    }

    @Override
    public long uptimeMillis() {
        return clock.monotonicMillis() - startedMillis;
    }

    @Override
    public Latency latency() {
        return metrics.latency();
    }

    private long laneSum(ToLongFunction<LaneStats> field) {
        return loops.stats().stream().mapToLong(field).sum();
    }

    @Override
    public long packetsReceived() {
        return received.get();
    }

    @Override
    public long packetsSent() {
        return sent.get();
    }

    @Override
    public long outstandingRequests() {
        return laneSum(LaneStats::outstanding);
    }

    @Override
    public Sizes responseBytes() {
        int last = -1;
        int min = Integer.MAX_VALUE;
        int max = -1;
        for (LaneStats lane : loops.stats()) {
            if (lane.replyBytesMax() >= 0) {
                last = lane.replyBytesLast();
                min = Math.min(min, lane.replyBytesMin());
                max = Math.max(max, lane.replyBytesMax());
            }
        }
        return max < 0 ? Sizes.NONE : new Sizes(last, min, max);
    }

    @Override
    public List<ConnectionStatus> connections() {
        return connections.all();
    }

    /** Builds no statuses, because monitors ask often. */
    @Override
    public int connectionCount() {
        return listener.connections().size();
    }

    @Override
    public List<ClientControl> clients(int max) {
        return connections.handles(max);
    }

    @Override
    public RuntimeLimits limits() {
        return ConfiguredLimits.of(config.get());
    }

    @Override
    public void change(String key, Number value, UnaryOperator<RuntimeLimits> change) {
        config.change(now ->
                ConfigOrigin.noteJmx(
                        ConfiguredLimits.put(change.apply(ConfiguredLimits.of(now)), now),
                        key,
                        value.toString()));
    }

    @Override
    public List<String> ephemeralPaths(long sessionId) {
        return peer.listEphemerals(sessionId);
    }

    /** The ACL of the root znode. */
    public List<Acl> rootAcl() {
        return peer.readTree(tree -> {
            ZnodeView root = new ZnodeView();
            tree.find("/", root);
            return root.acl();
        });
    }

    /** Turns a path into what these identities may see of it. Use it for one report. */
    public UnaryOperator<String> pathsFor(List<Id> identities) {
        return new ListablePaths(peer, identities);
    }

    /** Whether each finding about the next failure is open, by its id. */
    Map<String, Boolean> hiddenFaults() {
        return hiddenFaults.get();
    }

    @Override
    public Map<String, String> findings() {
        return findings.get();
    }

    Optional<Long> findingsAgeMillis() {
        return findings.ageMillis();
    }

    Optional<Long> undoReachMillis() {
        return findings.undoReachMillis();
    }

    long filesAgeMillis() {
        return files.ageMillis();
    }

    @Override
    public String hostName() {
        return hostName.getNow(JvmEnvironment.UNKNOWN);
    }

    /** Kept for the admin server. */
    public AdminCounts adminCounts() {
        return admin;
    }

    /** Adds one, because ZooKeeper counts the root twice and monitors expect that. */
    @Override
    public int znodeCount() {
        return peer.readTree(DataTree::znodeCount) + 1;
    }

    @Override
    public int ephemeralCount() {
        return peer.readTree(DataTree::ephemeralCount);
    }

    @Override
    public long dataBytes() {
        return peer.readTree(DataTree::dataSize);
    }

    @Override
    public int watchCount() {
        return peer.readTree(_ -> peer.watches().count());
    }

    @Override
    public Map<Long, List<String>> watchedPathsBySession() {
        return list("watches", peer.watches()::forEachWatcher);
    }

    @Override
    public void forEachWatchedPath(BiConsumer<String, List<Long>> consumer) {
        LongConsumer charge = roomForReport("watches");
        peer.watches()
                .forEachPath((path, sessions) -> {
                    charge.accept(HeapBytes.of(path) * sessions.size());
                    consumer.accept(path, sessions);
                });
    }

    @Override
    public WatchSummary watchSummary() {
        return peer.watches().summary();
    }

    @Override
    public Map<Long, List<String>> ephemeralPathsBySession() {
        return list("ephemerals", this::forEachEphemeralOwner);
    }

    private void forEachEphemeralOwner(BiConsumer<Long, List<String>> consumer) {
        for (long session : peer.readTree(DataTree::ephemeralOwners).stream().sorted().toList()) {
            List<String> paths = peer.listEphemerals(session);
            if (!paths.isEmpty()) {
                consumer.accept(session, paths);
            }
        }
    }

    private Map<Long, List<String>> list(
            String what, Consumer<BiConsumer<Long, List<String>>> bySession) {
        LongConsumer charge = roomForReport(what);
        Map<Long, List<String>> all = new HashMap<>();
        bySession.accept((session, paths) -> {
            charge.accept(paths.stream().mapToLong(HeapBytes::of).sum());
            all.put(session, paths);
        });
        return all;
    }

    /**
     * The result takes the bytes of each part of a report. It throws a {@link
     * ReportTooLargeException} when their text would not fit into the budget.
     */
    private LongConsumer roomForReport(String what) {
        AtomicLong room = new AtomicLong(peer.budget().replyBytesMax());
        return bytes -> {
            if (room.addAndGet(-REPORT_COPIES * bytes) < 0) {
                throw new ReportTooLargeException(what);
            }
        };
    }

    @Override
    public int globalSessionCount() {
        return peer.readTree(tree -> tree.sessions().size());
    }

    @Override
    public int localSessionCount() {
        return member.isEmpty() ? 0 : replica.ask(() -> peer.replica().sessions().localCount());
    }

    @Override
    public SortedMap<Long, List<Long>> sessionExpiryBuckets() {
        long wallMinusMonotonic = clock.wallMillis() - clock.monotonicMillis();
        return replica.ask(() -> {
            SortedMap<Long, List<Long>> buckets = new TreeMap<>();
            peer.replica()
                    .sessions()
                    .tracker()
                    .deadlines()
                    .forEach((deadline, ids) ->
                            buckets.put(
                                    deadline + wallMinusMonotonic,
                                    Arrays.stream(ids).boxed().toList()));
            return buckets;
        });
    }

    @Override
    public SortedMap<Long, List<ConnectionStatus>> connectionExpiryBuckets() {
        return connections.expiryBuckets();
    }

    @Override
    public SortedMap<Long, Long> digests() {
        return peer.replica().digests().all();
    }

    @Override
    public long dataDirBytes() {
        return files.snapshots().bytes();
    }

    @Override
    public long logDirBytes() {
        return files.log().bytes();
    }

    @Override
    public long slowSyncs() {
        return disks.slowSyncs();
    }

    @Override
    public long lastSyncMillis() {
        return disks.lastSyncMillis();
    }

    @Override
    public Optional<SnapshotFile> lastSnapshot() {
        return files.snapshots().newestSnapshot();
    }

    @Override
    public int clientPort() {
        return listener.port();
    }

    @Override
    public int secureClientPort() {
        return listener.securePort();
    }

    @Override
    public long serverId() {
        return config.get().ensemble().map(EnsembleConfig::sid).orElse(0L);
    }

    @Override
    public String zone() {
        return config.get().ensemble().map(EnsembleConfig::zone).orElse("");
    }

    @Override
    public Uncertified uncertified() {
        return connections.uncertified();
    }

    @Override
    public long authFailedCount() {
        return events.authFailedCount();
    }

    @Override
    public List<Metric> metrics() {
        return metrics.all();
    }

    @Override
    public List<CapacityWarning> capacityWarnings() {
        return capacity.report().warnings();
    }

    @Override
    public boolean refusesGrowth() {
        return peer.replica().isFull() && member.map(LiveQuorumStatus::leads).orElse(true);
    }

    @Override
    public void resetStatistics() {
        received.reset();
        sent.reset();
        loops.stats().forEach(LaneStats::resetReplySizes);
        metrics.reset();
    }

    @Override
    public void resetConnectionStatistics() {
        listener.connections().forEach(connection -> connection.stats().requestReset());
    }
}
