package zabra.server.telemetry.status;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Optional;
import zabra.server.telemetry.status.QuorumStatus.Leader;
import zabra.server.telemetry.status.ServerStatus.Latency;
import zabra.server.telemetry.status.ServerStatus.Sizes;
import zabra.server.telemetry.status.ServerStatus.Uncertified;

/**
 * Lists all metrics of a server in one order, for {@code mntr}, the admin server and Prometheus.
 */
public final class MetricList {
    /** Receives the metrics, and formats them. */
    public interface Sink {
        void whole(String name, long value);

        void decimal(String name, double value);

        void metric(Metric metric);
    }

    /** The metrics that precede {@link ServerStatus#metrics}. */
    public static final MetricTable<ServerStatus> TABLE = new MetricTable<>();

    static {
        declareClients(TABLE);
        declareMember(TABLE.ifPresent(ServerStatus::member));
        MetricTable<UnixOperatingSystemMXBean> os = TABLE.ifPresent(_ -> unix());
        os.shared("open_file_descriptor_count", "open files and sockets")
                .gauge(UnixOperatingSystemMXBean::getOpenFileDescriptorCount);
        os.shared("max_file_descriptor_count", "the limit of open files and sockets")
                .gauge(UnixOperatingSystemMXBean::getMaxFileDescriptorCount);
    }

    private MetricList() {}

    /** Writes all metrics to the sink. */
    public static void write(ServerStatus status, Sink sink) {
        TABLE.write(status, sink::metric);
        status.metrics().forEach(sink::metric);
    }

    private static void declareClients(MetricTable<ServerStatus> t) {
        MetricTable<Latency> latency = t.part(ServerStatus::latency);
        latency.shared("avg_latency", "the average time of a request").decimal(Latency::average);
        latency.shared("max_latency", "the longest time of a request").gauge(Latency::max);
        latency.shared("min_latency", "the shortest time of a request").gauge(Latency::min);
        t.shared("packets_received", "packets from clients").gauge(ServerStatus::packetsReceived);
        t.shared("packets_sent", "replies and watch events").gauge(ServerStatus::packetsSent);
        t.shared("num_alive_connections", "open client connections")
                .gauge(ServerStatus::connectionCount);
        t.shared("outstanding_requests", "requests that have no answer yet")
                .gauge(ServerStatus::outstandingRequests);
        t.shared("uptime", "time since the start").gauge(ServerStatus::uptimeMillis);
        t.shared("znode_count", "znodes").gauge(ServerStatus::znodeCount);
        t.shared("watch_count", "watches on this server").gauge(ServerStatus::watchCount);
        t.shared("ephemerals_count", "ephemeral znodes").gauge(ServerStatus::ephemeralCount);
        t.shared("approximate_data_size", "bytes of paths and data").gauge(ServerStatus::dataBytes);
        t.shared("global_sessions", "sessions that the ensemble knows")
                .gauge(ServerStatus::globalSessionCount);
        t.shared("local_sessions", "sessions that only this server knows")
                .gauge(ServerStatus::localSessionCount);
        MetricTable<Sizes> replies = t.part(ServerStatus::responseBytes);
        replies.shared("last_client_response_size", "bytes of the last reply").gauge(Sizes::last);
        replies.shared("max_client_response_size", "bytes of the longest reply").gauge(Sizes::max);
        replies.shared("min_client_response_size", "bytes of the shortest reply").gauge(Sizes::min);
        t.shared("auth_failed_count", "failed authentications")
                .gauge(ServerStatus::authFailedCount);
        t.own("fsync_threshold_exceed_count", "slow syncs").gauge(ServerStatus::slowSyncs);
        MetricTable<Uncertified> plain = t.part(ServerStatus::uncertified);
        plain.shared("non_mtls_remote_conn_count", "remote connections without a certificate")
                .gauge(Uncertified::remote);
        plain.shared("non_mtls_local_conn_count", "local connections without a certificate")
                .gauge(Uncertified::local);
    }

    private static void declareMember(MetricTable<QuorumStatus> member) {
        member.shared("quorum_size", "voters").gauge(QuorumStatus::voterCount);
        MetricTable<Leader> t = member.ifPresent(QuorumStatus::leader);
        // Many monitors still ask for the second name, which is from before ZooKeeper 3.6.
        for (String name : List.of("learners", "followers")) {
            t.shared(name, "on the leader: connected servers").gauge(Leader::learners);
        }
        t.shared("synced_followers", "on the leader: followers that are up to date")
                .gauge(Leader::syncedFollowers);
        t.shared("synced_non_voting_followers", "on the leader: serving followers without a vote")
                .gauge(Leader::syncedNonVoting);
        t.shared("synced_observers", "on the leader: observers that serve clients")
                .gauge(Leader::syncedObservers);
        t.shared("pending_syncs", "on the leader: servers that are catching up")
                .gauge(Leader::pendingSyncs);
        t.shared("leader_uptime", "how long this server has led").gauge(Leader::uptimeMillis);
        MetricTable<Sizes> proposals = member.ifPresent(QuorumStatus::proposalBytes);
        proposals.shared("last_proposal_size", "bytes of the last proposal").gauge(Sizes::last);
        proposals.shared("max_proposal_size", "bytes of the longest proposal").gauge(Sizes::max);
        proposals.shared("min_proposal_size", "bytes of the shortest proposal").gauge(Sizes::min);
    }

    private static Optional<UnixOperatingSystemMXBean> unix() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean os
                ? Optional.of(os)
                : Optional.empty();
    }
}
