package zabra.server.views.words;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import zabra.peer.ConnectionThrottle;
import zabra.peer.limits.AdmissionLimits;
import zabra.server.telemetry.status.CapacityWarning;
import zabra.server.telemetry.status.ClientControl;
import zabra.server.telemetry.status.ConnectionStatus;
import zabra.server.telemetry.status.Metric;
import zabra.server.telemetry.status.QuorumStatus;
import zabra.server.telemetry.status.RuntimeLimits;
import zabra.server.telemetry.status.ServerStatus;
import zabra.tree.watch.WatchSummary;

/** A server that tells what a test wrote into its fields. */
final class FakeServerStatus implements ServerStatus {
    String mode = "standalone";
    boolean serving = true;
    boolean readOnly;
    long lastZxid = 0x90;
    Latency latency = new Latency(0, 1.21333, 15);
    long received = 155;
    long sent = 156;
    final List<ConnectionStatus> connections = new ArrayList<>();
    final Map<Long, List<String>> watches = new LinkedHashMap<>();
    final Map<Long, List<String>> ephemerals = new LinkedHashMap<>();
    final SortedMap<Long, List<Long>> sessionBuckets = new TreeMap<>();
    final SortedMap<Long, List<ConnectionStatus>> connectionBuckets = new TreeMap<>();
    final SortedMap<Long, Long> digests = new TreeMap<>();
    final List<Metric> metrics = new ArrayList<>();
    RuntimeLimits limits =
            new RuntimeLimits(
                    60, new AdmissionLimits(4000, 40_000, 0), ConnectionThrottle.Options.OFF);
    QuorumStatus member;
    int resets;
    int connectionResets;

    @Override
    public List<ClientControl> clients(int max) {
        return List.of();
    }

    @Override
    public RuntimeLimits limits() {
        return limits;
    }

    @Override
    public void change(String key, Number value, UnaryOperator<RuntimeLimits> change) {
        limits = change.apply(limits);
    }

    @Override
    public List<String> ephemeralPaths(long sessionId) {
        return ephemerals.get(sessionId);
    }

    @Override
    public String mode() {
        return mode;
    }

    @Override
    public Optional<QuorumStatus> member() {
        return Optional.ofNullable(member);
    }

    @Override
    public boolean isServing() {
        return serving;
    }

    @Override
    public boolean isReadOnly() {
        return readOnly;
    }

    @Override
    public long lastZxid() {
        return lastZxid;
    }

    @Override
    public long uptimeMillis() {
        return 40530;
    }

    @Override
    public Latency latency() {
        return latency;
    }

    @Override
    public long packetsReceived() {
        return received;
    }

    @Override
    public long packetsSent() {
        return sent;
    }

    @Override
    public long outstandingRequests() {
        return 0;
    }

    @Override
    public Sizes responseBytes() {
        return new Sizes(16, 16, 91);
    }

    @Override
    public List<ConnectionStatus> connections() {
        return connections;
    }

    @Override
    public int znodeCount() {
        return 7;
    }

    @Override
    public int ephemeralCount() {
        return 1;
    }

    @Override
    public long dataBytes() {
        return 191;
    }

    @Override
    public int watchCount() {
        return 4;
    }

    @Override
    public Map<Long, List<String>> watchedPathsBySession() {
        return watches;
    }

    private Map<String, List<Long>> sessionsByPath() {
        Map<String, List<Long>> sessions = new LinkedHashMap<>();
        watches.forEach((session, paths) -> {
            for (String path : paths) {
                sessions.computeIfAbsent(path, _ -> new ArrayList<>()).add(session);
            }
        });
        return sessions;
    }

    @Override
    public void forEachWatchedPath(BiConsumer<String, List<Long>> consumer) {
        sessionsByPath().forEach(consumer);
    }

    @Override
    public Map<Long, List<String>> ephemeralPathsBySession() {
        return ephemerals;
    }

    @Override
    public int globalSessionCount() {
        return 2;
    }

    @Override
    public int localSessionCount() {
        return 0;
    }

    @Override
    public SortedMap<Long, List<Long>> sessionExpiryBuckets() {
        return sessionBuckets;
    }

    @Override
    public SortedMap<Long, List<ConnectionStatus>> connectionExpiryBuckets() {
        return connectionBuckets;
    }

    @Override
    public SortedMap<Long, Long> digests() {
        return digests;
    }

    @Override
    public String hostName() {
        return "localhost";
    }

    @Override
    public long dataDirBytes() {
        return 478;
    }

    @Override
    public long logDirBytes() {
        return 67108880;
    }

    @Override
    public long lastSyncMillis() {
        return -1;
    }

    @Override
    public long slowSyncs() {
        return 0;
    }

    @Override
    public Optional<SnapshotFile> lastSnapshot() {
        return Optional.empty();
    }

    @Override
    public Uncertified uncertified() {
        return new Uncertified(0, 0);
    }

    @Override
    public int clientPort() {
        return 21891;
    }

    @Override
    public int secureClientPort() {
        return -1;
    }

    @Override
    public long serverId() {
        return 0;
    }

    @Override
    public String zone() {
        return "";
    }

    @Override
    public long authFailedCount() {
        return 0;
    }

    @Override
    public List<CapacityWarning> capacityWarnings() {
        return List.of();
    }

    @Override
    public List<Metric> metrics() {
        return metrics;
    }

    @Override
    public void resetStatistics() {
        resets++;
    }

    @Override
    public void resetConnectionStatistics() {
        connectionResets++;
    }

    @Override
    public WatchSummary watchSummary() {
        return new WatchSummary(
                watches.size(),
                sessionsByPath().size(),
                watches.values().stream().mapToInt(List::size).sum());
    }

    @Override
    public String whyIdle() {
        return "";
    }

    @Override
    public boolean refusesGrowth() {
        return false;
    }

    @Override
    public Map<String, String> findings() {
        return Map.of("tls-off", "warning");
    }
}
