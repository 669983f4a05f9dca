package zabra.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.fixtures.OwnPorts;
import zabra.server.config.ConfigReader;

/** Monitors that people have for ZooKeeper read a leader of Zabra, each in its own way. */
final class FamiliarMonitorsTest {
    /** What Telegraf and the OpenTelemetry collector take of a line of {@code mntr}. */
    private static final Pattern LINE = Pattern.compile("^zk_(\\w+)\\s+([\\w.\\-]+)");

    /** What Zabbix' template asks of every server, and then of a leader. */
    private static final List<String> ZABBIX =
            names(
                    """
                    approximate_data_size avg_latency bytes_received_count commit_count
                    connection_drop_count connection_rejected connection_revalidate_count diff_count
                    ephemerals_count global_sessions local_sessions looking_count
                    max_file_descriptor_count max_latency min_latency num_alive_connections
                    open_file_descriptor_count outstanding_requests packets_received packets_sent
                    revalidate_count snap_count uptime watch_count znode_count avg_election_time
                    cnt_election_time avg_fsynctime cnt_fsynctime avg_snapshottime cnt_snapshottime
                    learners pending_syncs quorum_size synced_followers synced_non_voting_followers
                    synced_observers
                    """);

    /** What the rules of ZooKeeper's manual, and of others for it, compare. */
    private static final List<String> RULES =
            names(
                    """
                    znode_count num_alive_connections approximate_data_size watch_count
                    election_time_count open_file_descriptor_count fsynctime_sum snapshottime_sum
                    avg_latency jvm_memory_bytes_used jvm_memory_bytes_max quorum_size
                    leader_unavailable_time jvm_threads_deadlocked
                    """);

    /** What the widest of the public dashboards draws. */
    private static final List<String> DASHBOARD =
            names(
                    """
                    add_dead_watcher_stall_time approximate_data_size avg_latency
                    bytes_received_count close_session_prep_time_sum
                    commit_commit_proc_req_queued_sum commit_count commit_process_time_sum
                    commit_propagation_latency_sum
                    concurrent_request_processing_in_commit_processor_sum connection_drop_count
                    connection_drop_probability connection_rejected connection_request_count
                    connection_token_deficit_sum dbinittime dbinittime_count dbinittime_sum
                    dead_watchers_cleaner_latency_sum dead_watchers_cleared dead_watchers_queued
                    diff_count digest_mismatches_count ensemble_auth_fail ensemble_auth_skip
                    ensemble_auth_success ephemerals_count follower_sync_time_sum fsynctime
                    fsynctime_count fsynctime_sum global_sessions jvm_classes_loaded
                    jvm_gc_collection_seconds_sum jvm_memory_pool_bytes_used jvm_pause_time_ms_sum
                    jvm_threads_current jvm_threads_deadlocked jvm_threads_state
                    last_client_response_size last_proposal_size leader_uptime
                    learner_handler_qp_size_sum learners local_sessions
                    local_write_committed_time_ms_sum looking_count max_client_response_size
                    max_latency max_proposal_size min_client_response_size min_latency
                    min_proposal_size node_changed_watch_count_sum node_children_watch_count_sum
                    node_created_watch_count_sum node_deleted_watch_count_sum num_alive_connections
                    om_commit_process_time_ms_sum om_proposal_process_time_ms_sum
                    open_file_descriptor_count outstanding_changes_queued
                    outstanding_changes_removed outstanding_requests outstanding_tls_handshake
                    packets_received packets_sent pending_session_queue_size_sum
                    prep_process_time_sum prep_processor_queue_size_sum
                    prep_processor_queue_time_ms_sum prep_processor_request_queued
                    propagation_latency_sum proposal_ack_creation_latency proposal_count
                    proposal_latency_sum quit_leading_due_to_disloyal_voter quorum_ack_latency_sum
                    quorum_size read_commit_proc_issued_sum read_commit_proc_req_queued_sum
                    read_commitproc_time_ms_sum read_final_proc_time_ms_sum read_per_namespace_sum
                    readlatency_sum reads_after_write_in_session_queue_sum
                    reads_issued_from_session_queue_sum request_commit_queued
                    requests_in_session_queue_sum response_packet_cache_hits
                    response_packet_cache_misses response_packet_get_children_cache_hits
                    response_packet_get_children_cache_misses revalidate_count
                    server_write_committed_time_ms_sum session_queues_drained_sum
                    sessionless_connections_expired snap_count snapshottime_count snapshottime_sum
                    stale_sessions_expired startup_snap_load_time startup_snap_load_time_count
                    startup_snap_load_time_sum startup_txns_loaded startup_txns_loaded_count
                    startup_txns_loaded_sum sync_process_time_sum sync_processor_batch_size_sum
                    sync_processor_queue_flush_time_ms_sum sync_processor_queue_size_sum
                    sync_processor_request_queued synced_non_voting_followers synced_observers
                    time_waiting_empty_pool_in_commit_processor_read_ms_sum tls_handshake_exceeded
                    unrecoverable_error_count updatelatency_sum uptime watch_count
                    write_batch_time_in_commit_processor_sum write_commit_proc_issued_sum
                    write_commit_proc_req_queued_sum write_commitproc_time_ms_sum
                    write_final_proc_time_ms_sum write_per_namespace_sum znode_count
                    """);

    @TempDir static Path directory;

    private static ZabraServer server;
    private static WireClient client;

    private static List<String> names(String text) {
        return List.of(text.strip().split("\\s+"));
    }

    /** An ensemble of one, which has told everything that only a leader can. */
    @BeforeAll
    static void start() throws Exception {
        Path data = Files.createDirectories(directory.resolve("data"));
        Files.writeString(data.resolve("myid"), "1\n");
        Path file = directory.resolve("zoo.cfg");
        Files.writeString(
                file,
                """
                dataDir=%s
                tickTime=500
                initLimit=20
                syncLimit=10
                preAllocSize=64
                standaloneEnabled=false
                4lw.commands.whitelist=*
                admin.serverPort=0
                metricsProvider.className=%s
                metricsProvider.httpPort=%d
                server.1=127.0.0.1:%d:%d;127.0.0.1:%d
                """
                        .formatted(
                                data,
                                "org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider",
                                OwnPorts.next(),
                                OwnPorts.next(),
                                OwnPorts.next(),
                                OwnPorts.next()));
        server =
                ZabraServer.start(
                        ConfigReader.of(Map.of(), new Properties()).read(file, List.of()).config());
        while (!ask("srvr").contains("Mode: leader")) {
            Thread.onSpinWait();
        }
        client = WireClient.open(server.clientPort());
        client.create("/app", 0);
        client.exists("/app");
    }

    @AfterAll
    static void stop() throws IOException {
        client.close();
        server.close();
    }

    private static String ask(String word) throws IOException {
        try (WireClient connection = new WireClient(server.clientPort())) {
            connection.send(word);
            return connection.readAll();
        }
    }

    private static String page(int port, String path) throws IOException {
        try (var in = URI.create("http://127.0.0.1:" + port + path).toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void telegrafTakesEveryLine() throws IOException {
        Map<String, String> fields = new TreeMap<>();
        for (String line : ask("mntr").lines().toList()) {
            Matcher found = LINE.matcher(line);
            assertThat(found.find()).as(line).isTrue();
            fields.put(found.group(1), found.group(2));
        }
        assertThat(fields)
                .containsEntry("server_state", "leader")
                .containsEntry("znode_count", "6")
                .hasSizeGreaterThan(200);
    }

    /** It keeps whole numbers only. */
    @Test
    void openTelemetryGetsItsNumbers() throws IOException {
        Set<String> whole =
                ask("mntr")
                        .lines()
                        .map(LINE::matcher)
                        .filter(line -> line.find() && line.group(2).matches("-?[0-9]+"))
                        .map(line -> line.group(1))
                        .collect(Collectors.toSet());
        assertThat(whole)
                .containsAll(
                        names(
                                """
                                max_latency min_latency packets_received packets_sent
                                num_alive_connections outstanding_requests znode_count watch_count
                                ephemerals_count approximate_data_size open_file_descriptor_count
                                max_file_descriptor_count fsync_threshold_exceed_count followers
                                synced_followers pending_syncs
                                """));
    }

    /**
     * It counts lines of {@code stat}: a version, the clients up to an empty line, seven status.
     */
    @Test
    void datadogFindsEachFactOnItsLine() throws IOException {
        List<String> lines = ask("stat").lines().toList();
        assertThat(lines.getFirst()).matches("Zookeeper version: 3\\.[0-9.]+-[^,]+, .*");
        assertThat(lines.get(1)).isEqualTo("Clients:");
        List<String> status = lines.subList(lines.indexOf("") + 1, lines.size());
        assertThat(status.getFirst()).matches("[^:]+: *-?[0-9.]+/[0-9.]+/[0-9.]+");
        for (String fact : status.subList(1, 5)) {
            assertThat(fact).matches("[^:]+: *[0-9]+");
        }
        assertThat(status.get(5)).matches("Zxid: 0x[0-9a-f]+");
        assertThat(status.get(6)).isEqualTo("Mode: leader");
        assertThat(status.get(7)).matches("[^:]+: *[0-9]+");
        // It passes over version and state.
        for (String line : ask("mntr").lines().skip(3).toList()) {
            assertThat(line.split("\\s+", -1)).as(line).hasSize(2);
        }
    }

    @Test
    void zabbixGetsItsNumbers() throws IOException {
        String monitor = page(server.adminPort(), "/commands/monitor");
        for (String name : ZABBIX) {
            assertThat(monitor).containsPattern("\"" + name + "\" : -?[0-9]");
        }
        assertThat(monitor)
                .contains("\"server_state\" : \"leader\"")
                .containsPattern("\"version\" : \"[0-9.]+-");
    }

    private static Set<String> series() throws IOException {
        Set<String> names = new TreeSet<>();
        for (String line : page(server.metricsPort(), "/metrics").lines().toList()) {
            if (!line.startsWith("#")) {
                names.add(line.split("[{ ]", 2)[0]);
            }
        }
        return names;
    }

    @Test
    void rulesCompareWhatIsThere() throws IOException {
        assertThat(series()).containsAll(RULES);
    }

    @Test
    void theDashboardIsEmptyOnlyWhereTheManualSaysWhy() throws IOException {
        Set<String> missing = new TreeSet<>(DASHBOARD);
        missing.removeAll(series());
        assertThat(DASHBOARD).hasSizeGreaterThan(125);
        assertThat(missing).hasSizeLessThan(45);
        List<String> rows =
                Files.readAllLines(Path.of("../docs/metrics.md")).stream()
                        .filter(line -> line.matches("\\| `.*\\| (no|instead): .*"))
                        .toList();
        for (String name : missing) {
            String base = "`" + name.replaceFirst("_sum$", "") + "`";
            assertThat(rows)
                    .as(base)
                    .anyMatch(row -> row.contains(base.replace("`learner_", "`N_learner_")));
        }
    }
}
