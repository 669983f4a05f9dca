package zabra.server.views.admin;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import zabra.server.config.Secrets;
import zabra.server.config.ServerConfig;
import zabra.server.telemetry.status.ConnectionStatus;
import zabra.server.telemetry.status.MetricList;
import zabra.server.telemetry.status.QuorumStatus;
import zabra.server.telemetry.status.RuntimeLimits;
import zabra.server.telemetry.status.ServerStatus;
import zabra.server.telemetry.status.ServerVersion;

/** Builds the JSON fields that describe a server and its clients. */
final class ServerReports {
    private static final int DIGEST_VERSION = 2;

    private final ServerStatus status;
    private final ServerConfig config;

    ServerReports(ServerStatus status, ServerConfig config) {
        this.status = status;
        this.config = config;
    }

    Map<String, Object> configuration() {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("client_port", status.clientPort());
        all.put("data_dir", config.dirs().snapshotFiles().toAbsolutePath());
        all.put("data_log_dir", config.dirs().logFiles().toAbsolutePath());
        all.put("tick_time", config.sessions().tickMillis());
        RuntimeLimits limits = status.limits();
        all.put("max_client_cnxns", limits.connectionsPerClientMax());
        all.put("min_session_timeout", limits.admission().minSessionTimeoutMillis());
        all.put("max_session_timeout", limits.admission().maxSessionTimeoutMillis());
        all.put("server_id", status.serverId());
        all.put("client_port_listen_backlog", config.clientPort().backlog());
        return all;
    }

    Map<String, Object> dirs() {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("datadir_size", status.dataDirBytes());
        all.put("logdir_size", status.logDirBytes());
        return all;
    }

    Map<String, Object> connections() {
        return connections(ServerReports::connection);
    }

    private Map<String, Object> connections(Function<ConnectionStatus, Map<String, Object>> form) {
        List<Map<String, Object>> plain = new ArrayList<>();
        List<Map<String, Object>> secure = new ArrayList<>();
        for (ConnectionStatus connection : status.connections()) {
            (connection.secure() ? secure : plain).add(form.apply(connection));
        }
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("connections", plain);
        all.put("secure_connections", secure);
        return all;
    }

    private static Map<String, Object> brief(ConnectionStatus connection) {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("remote_socket_address", connection.remoteAddress().substring(1));
        all.put("interest_ops", connection.traffic().interestOps());
        all.put("outstanding_requests", connection.traffic().queued());
        all.put("packets_received", connection.traffic().received());
        all.put("packets_sent", connection.traffic().sent());
        return all;
    }

    private static Map<String, Object> connection(ConnectionStatus connection) {
        Map<String, Object> all = brief(connection);
        if (connection.hasSession()) {
            all.put("session_id", connection.session().id());
            all.put("last_operation", connection.last().operation());
            all.put("established", connection.session().establishedMillis());
            all.put("session_timeout", connection.session().timeoutMillis());
            all.put("last_cxid", connection.last().cxid());
            all.put("last_zxid", connection.last().zxid());
            all.put("last_response_time", connection.last().responseMillis());
            all.put("last_latency", connection.latency().last());
            all.put("min_latency", connection.latency().min());
            all.put("avg_latency", connection.latency().average());
            all.put("max_latency", connection.latency().max());
        }
        return all;
    }

    Map<String, Object> dump(UnaryOperator<String> shown) {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("expiry_time_to_session_ids", status.sessionExpiryBuckets());
        all.put("session_id_to_ephemeral_paths", cut(status.ephemeralPathsBySession(), shown));
        return all;
    }

    Map<String, Object> watches(UnaryOperator<String> shown) {
        return Map.of("session_id_to_watched_paths", cut(status.watchedPathsBySession(), shown));
    }

    /** Each hidden path keeps its entry, so that a monitor can count the entries. */
    private static Map<Long, List<String>> cut(
            Map<Long, List<String>> bySession, UnaryOperator<String> shown) {
        Map<Long, List<String>> all = new TreeMap<>();
        bySession.forEach((session, paths) -> all.put(session, paths.stream().map(shown).toList()));
        return all;
    }

    /** The hidden paths below one parent share an entry, with a session id for each watch. */
    Map<String, Object> watchesByPath(UnaryOperator<String> shown) {
        Map<String, List<Long>> all = new LinkedHashMap<>();
        status.forEachWatchedPath((path, sessions) ->
                all.computeIfAbsent(shown.apply(path), _ -> new ArrayList<>(sessions.size()))
                        .addAll(sessions));
        return Map.of("path_to_session_ids", all);
    }

    Map<String, Object> hash() {
        List<Map<String, Object>> digests = new ArrayList<>();
        status.digests()
                .forEach((zxid, digest) -> {
                    Map<String, Object> one = new LinkedHashMap<>();
                    one.put("zxid", zxid);
                    one.put("digest", digest);
                    one.put("digest_version", DIGEST_VERSION);
                    digests.add(one);
                });
        return Map.of("digests", digests);
    }

    Map<String, Object> lastSnapshot() {
        Map<String, Object> all = new LinkedHashMap<>();
        status.lastSnapshot()
                .ifPresent(snapshot -> {
                    all.put("zxid", Long.toHexString(snapshot.zxid()));
                    all.put("timestamp", snapshot.writtenSeconds());
                });
        return all;
    }

    Map<String, Object> monitor(UnaryOperator<String> shown) {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("version", ServerVersion.CURRENT.asReference());
        all.put("server_state", status.mode());
        status.member().ifPresent(member -> all.put("peer_state", member.peerState()));
        MetricList.write(status, new MonitorFields(all, shown));
        return all;
    }

    Map<String, Object> serverStats() {
        Map<String, Object> stats = new LinkedHashMap<>();
        ServerStatus.Latency latency = status.latency();
        stats.put("packets_sent", status.packetsSent());
        stats.put("packets_received", status.packetsReceived());
        stats.put("fsync_threshold_exceed_count", status.slowSyncs());
        stats.put("client_response_stats", sizes(status.responseBytes()));
        stats.put("data_dir_size", status.dataDirBytes());
        stats.put("log_dir_size", status.logDirBytes());
        stats.put("provider_null", false);
        stats.put("last_processed_zxid", status.lastZxid());
        stats.put("outstanding_requests", status.outstandingRequests());
        stats.put("server_state", status.mode());
        stats.put("avg_latency", MonitorFields.rounded(latency.average()));
        stats.put("max_latency", latency.max());
        stats.put("min_latency", latency.min());
        stats.put("num_alive_client_connections", status.connectionCount());
        stats.put("uptime", status.uptimeMillis());
        stats.put("auth_failed_count", status.authFailedCount());
        ServerStatus.Uncertified uncertified = status.uncertified();
        stats.put("non_mtlsremote_conn_count", uncertified.remote());
        stats.put("non_mtlslocal_conn_count", uncertified.local());
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("version", ServerVersion.CURRENT.asReference());
        all.put("read_only", status.isReadOnly());
        all.put("server_stats", stats);
        all.put("client_response", sizes(status.responseBytes()));
        status.member()
                .flatMap(QuorumStatus::proposalBytes)
                .ifPresent(proposals -> all.put("proposal_stats", sizes(proposals)));
        all.put("node_count", status.znodeCount());
        return all;
    }

    Map<String, Object> stats() {
        Map<String, Object> all = serverStats();
        all.putAll(connections(ServerReports::brief));
        return all;
    }

    private static Map<String, Object> sizes(ServerStatus.Sizes sizes) {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("last_buffer_size", sizes.last());
        all.put("min_buffer_size", sizes.min());
        all.put("max_buffer_size", sizes.max());
        return all;
    }

    /** Masks secrets, because a system property may hold a password. */
    static Map<String, String> systemProperties() {
        Map<String, String> all = new TreeMap<>();
        for (String name : System.getProperties().stringPropertyNames()) {
            all.put(name, Secrets.property(name, System.getProperty(name, "")));
        }
        return all;
    }
}
