package zabra.server.status;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;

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

    private MetricList() {}

    /** Writes all metrics to the sink. */
    public static void write(ServerStatus status, Sink sink) {
        gaugesTo(sink, status);
        status.member().ifPresent(member -> memberTo(sink, member));
        descriptorsTo(sink);
        status.metrics().forEach(sink::metric);
    }

    private static void gaugesTo(Sink sink, ServerStatus status) {
        ServerStatus.Latency latency = status.latency();
        ServerStatus.Sizes response = status.responseBytes();
        sink.decimal("avg_latency", latency.average());
        sink.whole("max_latency", latency.max());
        sink.whole("min_latency", latency.min());
        sink.whole("packets_received", status.packetsReceived());
        sink.whole("packets_sent", status.packetsSent());
        sink.whole("num_alive_connections", status.connectionCount());
        sink.whole("outstanding_requests", status.outstandingRequests());
        sink.whole("uptime", status.uptimeMillis());
        sink.whole("znode_count", status.znodeCount());
        sink.whole("watch_count", status.watchCount());
        sink.whole("ephemerals_count", status.ephemeralCount());
        sink.whole("approximate_data_size", status.dataBytes());
        sink.whole("global_sessions", status.globalSessionCount());
        sink.whole("local_sessions", status.localSessionCount());
        sink.whole("last_client_response_size", response.last());
        sink.whole("max_client_response_size", response.max());
        sink.whole("min_client_response_size", response.min());
        sink.whole("auth_failed_count", status.authFailedCount());
        sink.whole("fsync_threshold_exceed_count", status.slowSyncs());
        ServerStatus.Uncertified uncertified = status.uncertified();
        sink.whole("non_mtls_remote_conn_count", uncertified.remote());
        sink.whole("non_mtls_local_conn_count", uncertified.local());
    }

    private static void memberTo(Sink sink, QuorumStatus member) {
        sink.whole("quorum_size", member.voterCount());
        member.leader()
                .ifPresent(leader -> {
                    sink.whole("learners", leader.learners());
                    // What learners were called before 3.6; many monitors still ask for it.
                    sink.whole("followers", leader.learners());
                    sink.whole("synced_followers", leader.syncedFollowers());
                    sink.whole("synced_non_voting_followers", leader.syncedNonVoting());
                    sink.whole("synced_observers", leader.syncedObservers());
                    sink.whole("pending_syncs", leader.pendingSyncs());
                    sink.whole("leader_uptime", leader.uptimeMillis());
                });
        member.proposalBytes()
                .ifPresent(sizes -> {
                    sink.whole("last_proposal_size", sizes.last());
                    sink.whole("max_proposal_size", sizes.max());
                    sink.whole("min_proposal_size", sizes.min());
                });
    }

    private static void descriptorsTo(Sink sink) {
        if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean os) {
            sink.whole("open_file_descriptor_count", os.getOpenFileDescriptorCount());
            sink.whole("max_file_descriptor_count", os.getMaxFileDescriptorCount());
        }
    }
}
