package zabra.server.telemetry.status;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import zabra.tree.watch.WatchSummary;

/**
 * The status of a server, which four-letter words, the admin server, JMX, Prometheus and the health
 * pages all read. Any thread. Each answer is consistent in itself. No method waits for a disk or a
 * name server: it returns what a background task has found last.
 */
public interface ServerStatus {
    /**
     * {@code standalone}, {@code leader}, {@code follower}, {@code observer}, {@code read-only}.
     */
    String mode();

    /** The status as an ensemble member; empty for a standalone server. */
    Optional<QuorumStatus> member();

    /** Whether clients are served; false while there is no quorum. */
    boolean isServing();

    /** Whether only read-only clients are served. */
    boolean isReadOnly();

    /** Why a member of an ensemble serves no clients, or only read-only ones. */
    String whyIdle();

    /** Whether writes that add data are refused for lack of memory. Only a leader decides that. */
    boolean refusesGrowth();

    /** The last applied transaction. */
    long lastZxid();

    /** Milliseconds since the server began to serve. */
    long uptimeMillis();

    /** Request latency since start or reset. */
    Latency latency();

    /** Packets received from clients since start or reset. */
    long packetsReceived();

    /** Packets sent to clients, replies and notifications, since start or reset. */
    long packetsSent();

    /** Requests received and not yet answered. */
    long outstandingRequests();

    /** Sizes in bytes of the replies since start or reset. */
    Sizes responseBytes();

    /** The open client connections, the asking one among them, plaintext ones first. */
    List<ConnectionStatus> connections();

    /** The number of open connections. */
    default int connectionCount() {
        return connections().size();
    }

    /** At most {@code max} connections with sessions, in no set order. */
    List<ClientControl> clients(int max);

    /** Limits as they are now. */
    RuntimeLimits limits();

    /** JMX gives a key of {@code zoo.cfg} this value, until the next reload or restart. */
    void change(String key, Number value, UnaryOperator<RuntimeLimits> change);

    /** The ephemerals of a session. */
    List<String> ephemeralPaths(long sessionId);

    int znodeCount();

    int ephemeralCount();

    /** Bytes of paths and data. */
    long dataBytes();

    int watchCount();

    /** Data watches, persistent ones too: session id to paths. */
    Map<Long, List<String>> watchedPathsBySession();

    /** The same watches, path by path, each with its session ids. */
    void forEachWatchedPath(BiConsumer<String, List<Long>> consumer);

    /** Counts the watches of {@link #watchedPathsBySession} without listing them. */
    WatchSummary watchSummary();

    /** Session id to the paths of its ephemerals; sessions without any are absent. */
    Map<Long, List<String>> ephemeralPathsBySession();

    /** Sessions known to the ensemble. */
    int globalSessionCount();

    /** Sessions known to this server only. */
    int localSessionCount();

    /** Session ids by the wall-clock time of expiry (milliseconds since the epoch), per bucket. */
    SortedMap<Long, List<Long>> sessionExpiryBuckets();

    /** Connections by the wall-clock time when they count as idle, per bucket. */
    SortedMap<Long, List<ConnectionStatus>> connectionExpiryBuckets();

    /** The tree digests kept, zxid to digest: one of every 128 zxids. */
    SortedMap<Long, Long> digests();

    /** Bytes of the files in the snapshot directory; -1 where it cannot be read. */
    long dataDirBytes();

    /** Bytes of the files in the transaction log directory; -1 where it cannot be read. */
    long logDirBytes();

    /** Syncs of the log that took longer than {@code fsync.warningthresholdms}. */
    long slowSyncs();

    /** How long the last sync of the transaction log took; -1 before the first. */
    long lastSyncMillis();

    /** The newest snapshot on disk; empty if there is none. */
    Optional<SnapshotFile> lastSnapshot();

    /** The name of this machine; {@link JvmEnvironment#UNKNOWN} until the name server answers. */
    String hostName();

    /** The client port; -1 for none. */
    int clientPort();

    /** The TLS client port; -1 for none. */
    int secureClientPort();

    /** As configured, 0 in a standalone server. */
    long serverId();

    /** The {@code member.zone}; empty if it is not set, and in a standalone server. */
    String zone();

    /** Counts connections without a client certificate. */
    Uncertified uncertified();

    /** Authentications that failed. */
    long authFailedCount();

    /** The limits that are near: at most one of each kind, the fullest first. */
    List<CapacityWarning> capacityWarnings();

    /** The severity of each open finding, by its id. Empty without a port for metrics. */
    Map<String, String> findings();

    /** All further metrics, in report order. */
    List<Metric> metrics();

    /** {@code srst}: resets latency, packet counts and metrics. */
    void resetStatistics();

    /** {@code crst}: sets the counters of every connection to zero. */
    void resetConnectionStatistics();

    /** Request latency in milliseconds; all 0 before the first request. */
    record Latency(long min, double average, long max) {}

    /**
     * A snapshot on disk.
     *
     * @param writtenSeconds since the epoch
     */
    record SnapshotFile(long zxid, long writtenSeconds) {}

    /** The numbers of remote and local connections without a client certificate. */
    record Uncertified(long remote, long local) {}

    /** Sizes in bytes; all -1 before the first. */
    record Sizes(long last, long min, long max) {
        public static final Sizes NONE = new Sizes(-1, -1, -1);
    }
}
