package zabra.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.network.client.ClientPortOptions;
import zabra.protocol.ConnectResponse;
import zabra.protocol.ErrorCode;
import zabra.protocol.OpCode;
import zabra.server.config.ConfigException;
import zabra.server.config.ConfigReader;
import zabra.server.config.ServerConfig;
import zabra.storage.StorageException;

/** A whole server in this process, on a port of its own choice. */
final class ZabraServerTest {
    private static final int EPHEMERAL = 1;

    /** What {@code mntr} says of the present, and {@code srst} does not change. */
    private static final Set<String> GAUGES =
            Set.of(
                    "zk_version",
                    "zk_server_state",
                    "zk_num_alive_connections",
                    "zk_non_mtls_local_conn_count",
                    "zk_uptime",
                    "zk_znode_count",
                    "zk_disk_capacity_used_ratio",
                    "zk_approximate_data_size",
                    "zk_open_file_descriptor_count",
                    "zk_max_file_descriptor_count",
                    "zk_jvm_threads");

    private static final byte[] PING = {0, 0, 0, 8, -1, -1, -1, -2, 0, 0, 0, 11};

    @TempDir Path directory;

    private ZabraServer start(String... keys) throws Exception {
        List<String> lines = new ArrayList<>(List.of(keys));
        lines.add("dataDir=" + directory.resolve("data"));
        lines.add("clientPort=2181");
        lines.add("admin.enableServer=false");
        lines.add("preAllocSize=64");
        lines.add("4lw.commands.whitelist=*");
        Path file = Files.write(directory.resolve("zoo.cfg"), lines);
        try {
            ServerConfig config =
                    ConfigReader.of(Map.of(), new Properties()).read(file, List.of()).config();
            return ZabraServer.start(
                    config.withClientPort(
                            new ClientPortOptions(ClientPortOptions.ANY_FREE, "127.0.0.1", -1)));
        } catch (ConfigException e) {
            throw new AssertionError(e.problems().toString(), e);
        }
    }

    @Test
    void choosesAPortWhereNoneIsGiven() throws Exception {
        try (ZabraServer server = start();
                WireClient client = new WireClient(server.clientPort())) {
            assertThat(server.clientPort()).isPositive();
            client.send("ruok");
            assertThat(client.readAll()).isEqualTo("imok");
        }
    }

    @Test
    void aSecondServerOnTheSameDataIsRefused() throws Exception {
        try (ZabraServer server = start()) {
            assertThat(server.clientPort()).isPositive();
            assertThatThrownBy(this::start)
                    .isInstanceOf(StorageException.class)
                    .hasMessageContaining(directory.resolve("data").toString())
                    .hasMessageContaining("another server");
        }
        try (ZabraServer server = start()) {
            assertThat(server.clientPort()).isPositive();
        }
    }

    @Test
    void hasItsStateAgainAfterARestart() throws Exception {
        try (ZabraServer server = start();
                WireClient client = WireClient.open(server.clientPort())) {
            assertThat(client.create("/kept", 0)).isZero();
            assertThat(client.create("/gone", 0)).isZero();
            assertThat(client.call(OpCode.DELETE, out -> out.writeString("/gone").writeInt(-1)))
                    .isZero();
        }
        try (ZabraServer server = start();
                WireClient client = WireClient.open(server.clientPort())) {
            assertThat(client.exists("/kept")).isZero();
            assertThat(client.exists("/gone")).isEqualTo(ErrorCode.NONODE.code());
        }
    }

    @Test
    void givesASessionBackAfterARestart() throws Exception {
        ConnectResponse session;
        try (ZabraServer server = start();
                WireClient client = WireClient.open(server.clientPort())) {
            session = client.session();
            assertThat(client.create("/mine", EPHEMERAL)).isZero();
        }
        try (ZabraServer server = start()) {
            try (WireClient thief = new WireClient(server.clientPort())) {
                thief.attach(session.sessionId(), new byte[16]);
                assertThat(thief.session().isRefused()).isTrue();
            }
            try (WireClient client = new WireClient(server.clientPort())) {
                client.attach(session.sessionId(), session.password());
                assertThat(client.session().sessionId()).isEqualTo(session.sessionId());
                assertThat(client.exists("/mine")).isZero();
                assertThat(client.call(OpCode.CLOSE_SESSION, _ -> {})).isZero();
                assertThat(client.readAll()).isEmpty();
            }
            try (WireClient client = WireClient.open(server.clientPort())) {
                assertThat(client.exists("/mine")).isEqualTo(ErrorCode.NONODE.code());
            }
        }
    }

    @Test
    void refusesConnectionsOverTheLimitOfAClient() throws Exception {
        refusesTheThird("maxClientCnxns=2");
    }

    @Test
    void refusesConnectionsOverTheLimitOfTheServer() throws Exception {
        refusesTheThird("maxCnxns=2", "maxClientCnxns=0");
    }

    private void refusesTheThird(String... limits) throws Exception {
        try (ZabraServer server = start(limits)) {
            try (WireClient first = WireClient.open(server.clientPort());
                    WireClient second = WireClient.open(server.clientPort())) {
                assertThatExceptionOfType(SocketException.class)
                        .isThrownBy(() -> ask(server, "ruok"))
                        .withMessageContaining("reset");
                assertThat(first.create("/first", 0)).isZero();
                assertThat(second.create("/second", 0)).isZero();
                second.call(OpCode.CLOSE_SESSION, _ -> {});
                assertThat(second.readAll()).isEmpty();
                assertThat(ask(server, "ruok")).isEqualTo("imok");
            }
        }
    }

    private static String ask(ZabraServer server, String word) throws IOException {
        try (WireClient client = new WireClient(server.clientPort())) {
            client.send(word);
            return client.readAll();
        }
    }

    /** Each connection ends by the server's doing, and its client comes again at once. */
    @Test
    void aClientAtItsLimitMayConnectAgainAsSoonAsItsConnectionEnds() throws Exception {
        try (ZabraServer server = start("maxClientCnxns=1")) {
            for (int i = 0; i < 200; i++) {
                assertThat(ask(server, "ruok")).isEqualTo("imok");
                try (WireClient client = WireClient.open(server.clientPort())) {
                    assertThat(client.call(OpCode.CLOSE_SESSION, _ -> {})).isZero();
                }
            }
        }
    }

    @Test
    void allButGaugesStartsAnewWithSrst() throws Exception {
        try (ZabraServer server = start("maxClientCnxns=1")) {
            try (WireClient client = WireClient.open(server.clientPort())) {
                assertThatExceptionOfType(SocketException.class)
                        .isThrownBy(() -> ask(server, "ruok"));
                assertThat(client.create("/written", 0)).isZero();
                assertThat(client.exists("/written")).isZero();
                assertThat(client.call(OpCode.CLOSE_SESSION, _ -> {})).isZero();
            }
            assertThat(aboveZero(server))
                    .containsAll(GAUGES)
                    .contains(
                            "zk_packets_received",
                            "zk_packets_sent",
                            "zk_max_client_response_size",
                            "zk_connection_rejected",
                            "zk_bytes_received_count",
                            "zk_cnt_fsynctime",
                            "zk_cnt_readlatency",
                            "zk_cnt_updatelatency");
            assertThat(ask(server, "srst")).isEqualTo("Server stats reset.\n");
            // The replica and the garbage collector may have had a turn, and time has passed.
            assertThat(aboveZero(server))
                    .filteredOn(name ->
                            !name.endsWith("_prep_processor_queue_size")
                                    && !name.contains("_memory_")
                                    && !name.equals("zk_inbox_size")
                                    && !name.equals("zk_dirs_age_ms")
                                    && !name.equals("zk_heap_in_use_ratio"))
                    .isSubsetOf(GAUGES);
        }
    }

    @Test
    void tellsOfEachNamespaceWhatItUsesAndWhatWasRefused() throws Exception {
        try (ZabraServer server = start("enforceQuota=true");
                WireClient client = WireClient.open(server.clientPort())) {
            assertThat(client.create("/my-app", 0)).isZero();
            assertThat(client.create("/zookeeper/quota/my-app", 0)).isZero();
            String limits = "count=-1,bytes=-1=;byteHardLimit=-1;countHardLimit=2";
            assertThat(client.create("/zookeeper/quota/my-app/zookeeper_limits", limits)).isZero();
            assertThat(client.create("/zookeeper/quota/my-app/zookeeper_stats", "count=1,bytes=10"))
                    .isZero();
            assertThat(client.create("/my-app/a", 0)).isZero();
            assertThat(client.create("/my-app/b", 0)).isEqualTo(ErrorCode.QUOTAEXCEEDED.code());
            assertThat(client.create("/two words", 0)).isZero();
            assertThat(client.create("/a b", 0)).isZero();
            assertThat(client.create("/a_b", 0)).isZero();
            assertThat(
                            ask(server, "mntr")
                                    .lines()
                                    .map(line -> line.substring(0, line.indexOf('\t'))))
                    .doesNotHaveDuplicates()
                    .contains("zk_cnt_a_b_write_per_namespace", "zk_cnt_a_b_2_write_per_namespace");
            assertThat(ask(server, "mntr"))
                    .contains("\nzk_cnt_two_words_write_per_namespace\t1\n")
                    .contains("\nzk_my-app_quota_count_limit_per_namespace\t2\n")
                    .contains("\nzk_my-app_quota_bytes_limit_per_namespace\t-1\n")
                    .contains("\nzk_my-app_quota_count_usage_per_namespace\t2\n")
                    .contains("\nzk_my-app_quota_exceeded_error_per_namespace\t1\n")
                    .contains("\nzk_cnt_my-app_write_per_namespace\t3\n");
        }
    }

    private static Set<String> aboveZero(ZabraServer server) throws IOException {
        return ask(server, "mntr")
                .lines()
                .map(line -> line.split("\t"))
                .filter(line -> !Set.of("0", "0.0", "-1").contains(line[1]))
                .map(line -> line[0])
                .collect(Collectors.toSet());
    }

    @Test
    void closesAConnectionThatAsksForNoSession() throws Exception {
        try (ZabraServer server = start("nio.sessionlessCnxnTimeout=50");
                WireClient silent = new WireClient(server.clientPort())) {
            assertThat(silent.readAll()).isEmpty();
        }
    }

    @Test
    void keepsAConnectionWithASessionWhileItClosesOneWithout() throws Exception {
        try (ZabraServer server = start("nio.sessionlessCnxnTimeout=200");
                WireClient client = openInTime(server);
                WireClient silent = new WireClient(server.clientPort())) {
            assertThat(silent.readAll()).isEmpty();
            assertThat(client.create("/a", 0)).isZero();
        }
    }

    /** A busy machine may need several attempts to open a session within a short limit. */
    private static WireClient openInTime(ZabraServer server) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                return WireClient.open(server.clientPort());
            } catch (IOException e) {
                if (attempt == 50) {
                    throw e;
                }
            }
        }
    }

    @Test
    void servesClientsAndMonitorsWhileAListOfWatchesIsTooLong() throws Exception {
        try (ZabraServer server = start("memory.budgetBytes=" + (16 << 20));
                WireClient client = WireClient.open(server.clientPort())) {
            for (int i = 0; i < 30; i++) {
                String path = "/" + "n".repeat(100_000) + i;
                assertThat(client.call(OpCode.ADD_WATCH, out -> out.writeString(path).writeInt(1)))
                        .isZero();
            }
            assertThat(ask(server, "wchc")).startsWith("There are too many watches");
            assertThat(ask(server, "mntr")).contains("zk_watch_count\t30");
            assertThat(client.create("/a", 0)).isZero();
        }
    }

    @Test
    void answersWhatCameBeforeTheClientsLastWord() throws Exception {
        try (ZabraServer server = start();
                WireClient client = WireClient.open(server.clientPort())) {
            client.send(PING);
            client.endOutput();
            assertThat(client.readAll()).hasSize(20);
        }
    }

    @Test
    void answersAWordThatComesInPieces() throws Exception {
        try (ZabraServer server = start();
                WireClient client = new WireClient(server.clientPort())) {
            for (String piece : List.of("s", "r", "v", "r")) {
                client.send(piece);
            }
            client.endOutput();
            assertThat(client.readAll()).contains("Mode: standalone");
        }
    }

    @Test
    void answersAWordAndPassesOverWhatFollows() throws Exception {
        try (ZabraServer server = start();
                WireClient client = new WireClient(server.clientPort())) {
            client.send("ruok\r\nand a good many words more\r\n");
            client.endOutput();
            assertThat(client.readAll()).isEqualTo("imok");
        }
    }

    @Test
    void closesAConnectionThatEndsInTheMiddleOfAWord() throws Exception {
        try (ZabraServer server = start();
                WireClient client = new WireClient(server.clientPort())) {
            client.send("ru");
            client.endOutput();
            assertThat(client.readAll()).isEmpty();
        }
    }

    @Test
    void doesNotCloseTwice() throws Exception {
        ZabraServer server = start();
        server.close();
        server.close();
        assertThat(server.exitCode()).isNotDone();
    }
}
