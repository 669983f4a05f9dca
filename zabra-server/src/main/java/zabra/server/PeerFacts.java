package zabra.server;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import zabra.network.client.ClientListener;
import zabra.network.client.EventLoops;
import zabra.peer.Peer;
import zabra.peer.port.Clock;
import zabra.peer.stats.LaneStats;
import zabra.protocol.Acl;
import zabra.protocol.HeapBytes;
import zabra.server.admin.AdminCounts;
import zabra.server.config.EnsembleConfig;
import zabra.server.config.ServerConfig;
import zabra.server.run.DiskStats;
import zabra.server.run.HeapGuard;
import zabra.server.words.ClientHandle;
import zabra.server.words.ConnectionFacts;
import zabra.server.words.Limits;
import zabra.server.words.MemberFacts;
import zabra.server.words.Metric;
import zabra.server.words.ReportTooLargeException;
import zabra.server.words.ServerFacts;
import zabra.tree.ZnodeView;
import zabra.tree.watch.WatchSummary;

/** What operators ask of a running server, gathered from its parts. */
final class PeerFacts implements ServerFacts {
    /** A report exists as a growing buffer, as a string and as bytes. */
    private static final int REPORT_COPIES = 4;

    private final ServerConfig config;
    private final Peer peer;
    private final Clock clock;
    private final ServerEvents events;
    private final DiskStats disks;
    private final HeapGuard heap;
    private final AdminCounts admin = new AdminCounts();
    private final long startedMillis;
    private final ReplicaQuestions replica;

    /** Empty where it stands alone. */
    private final Optional<PeerMemberFacts> member;

    // Set once, before the client port opens.
    private EventLoops loops;
    private ClientListener listener;
    private OpenConnections connections;

    private final CountSinceReset received =
            new CountSinceReset(() -> laneSum(LaneStats::received));
    private final CountSinceReset sent = new CountSinceReset(() -> laneSum(LaneStats::sent));
    private ServerMetrics metrics;

    PeerFacts(
            ServerConfig config,
            Peer peer,
            Clock clock,
            ServerEvents events,
            DiskStats disks,
            HeapGuard heap) {
        this.config = config;
        this.peer = peer;
        this.clock = clock;
        this.events = events;
        this.disks = disks;
        this.heap = heap;
        this.startedMillis = clock.monotonicMillis();
        this.replica = new ReplicaQuestions(peer.replica());
        this.member =
                config.ensemble()
                        .map(_ ->
                                new PeerMemberFacts(
                                        events.membership(),
                                        peer,
                                        events.ensemble(),
                                        replica,
                                        clock));
    }

    void connect(EventLoops loops, ClientListener listener, ClientPorts ports) {
        this.loops = loops;
        this.listener = listener;
        this.connections = new OpenConnections(listener, clock, config);
        this.metrics =
                new ServerMetrics(
                        peer,
                        loops,
                        listener,
                        ports,
                        events,
                        disks,
                        admin,
                        heap,
                        member.map(Function.identity()),
                        this::refusesGrowth);
    }

    @Override
    public String mode() {
        return member.map(PeerMemberFacts::mode).orElse("standalone");
    }

    @Override
    public Optional<MemberFacts> member() {
        return member.map(Function.identity());
    }

    @Override
    public boolean isServing() {
        return member.map(PeerMemberFacts::isServing).orElse(true);
    }

    /** Why a member of an ensemble does not serve, or only those that read. */
    String whyIdle() {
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
    public List<ConnectionFacts> connections() {
        return connections.all();
    }

    /** There may be very many, and monitors ask all the time. */
    @Override
    public int connectionCount() {
        return listener.connections().size();
    }

    @Override
    public List<ClientHandle> clients(int max) {
        return connections.handles(max);
    }

    @Override
    public Limits limits() {
        return new Limits(
                listener.perClientMax(), peer.connections().admission(), peer.throttle().options());
    }

    @Override
    public void change(Limits limits) {
        listener.changePerClientMax(limits.connectionsPerClientMax());
        peer.connections().change(limits.admission());
        peer.throttle().change(limits.throttle());
    }

    @Override
    public List<String> ephemeralPaths(long sessionId) {
        return read(() -> peer.tree().ephemerals(sessionId));
    }

    /** Asks the tree under the read side of its lock. */
    private <T> T read(Supplier<T> question) {
        long stamp = peer.treeLock().readLock();
        try {
            return question.get();
        } finally {
            peer.treeLock().unlockRead(stamp);
        }
    }

    /** Who may do what with the root znode. */
    List<Acl> rootAcl() {
        return read(() -> {
            ZnodeView root = new ZnodeView();
            peer.tree().find("/", root);
            return root.acl();
        });
    }

    /** Kept for the admin server. */
    AdminCounts adminCounts() {
        return admin;
    }

    /**
     * One more than there are: the reference counts the root twice, and monitors know its number.
     */
    @Override
    public int znodeCount() {
        return read(() -> peer.tree().znodeCount()) + 1;
    }

    @Override
    public int ephemeralCount() {
        return read(() -> peer.tree().ephemeralCount());
    }

    @Override
    public long dataBytes() {
        return read(() -> peer.tree().dataSize());
    }

    @Override
    public int watchCount() {
        return read(() -> peer.watches().count());
    }

    @Override
    public Map<Long, List<String>> watchedPathsBySession() {
        return list("watches", peer.watches()::forEachWatcher);
    }

    @Override
    public WatchSummary watchSummary() {
        return peer.watches().summary();
    }

    @Override
    public Map<Long, List<String>> ephemeralPathsBySession() {
        return list("ephemerals", peer.tree()::forEachEphemeralOwner);
    }

    /**
     * @throws ReportTooLargeException if the text of these paths would not fit into the budget
     */
    private Map<Long, List<String>> list(
            String what, Consumer<BiConsumer<Long, List<String>>> bySession) {
        AtomicLong room = new AtomicLong(peer.budget().replyBytesMax());
        return read(() -> {
            Map<Long, List<String>> all = new HashMap<>();
            bySession.accept((session, paths) -> {
                if (room.addAndGet(-REPORT_COPIES * paths.stream().mapToLong(HeapBytes::of).sum())
                        < 0) {
                    throw new ReportTooLargeException(what);
                }
                all.put(session, paths);
            });
            return all;
        });
    }

    @Override
    public int globalSessionCount() {
        return read(() -> peer.tree().sessions().size());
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
    public SortedMap<Long, List<ConnectionFacts>> connectionExpiryBuckets() {
        return connections.expiryBuckets();
    }

    @Override
    public SortedMap<Long, Long> digests() {
        return peer.replica().digests().all();
    }

    @Override
    public long dataDirBytes() {
        return DirectorySize.of(config.dirs().snapshotFiles());
    }

    @Override
    public long logDirBytes() {
        return DirectorySize.of(config.dirs().logFiles());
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
        return NewestSnapshot.in(config.dirs().snapshotFiles());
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
        return config.ensemble().map(EnsembleConfig::sid).orElse(0L);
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

    /**
     * Whether writes that add data are refused because the heap is nearly full. A follower leaves
     * that decision to its leader.
     */
    boolean refusesGrowth() {
        return peer.replica().isFull() && member.map(PeerMemberFacts::leads).orElse(true);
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
