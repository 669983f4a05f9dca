package zabra.interop.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import zabra.fixtures.OwnPorts;
import zabra.interop.server.Await;
import zabra.interop.server.FourLetterWord;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;

/**
 * Real ClickHouse on three servers. Needs Node.js with npm's chdb in NODE_PATH, and Debian's
 * clickhouse-server on the PATH.
 */
@Tag("soak")
@Timeout(900)
final class ClickHouseTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Runs each line of its input, and prints the result in one line. */
    private static final String CHDB =
            """
            const session = new (require('chdb').Session)('data', {connectionArgs: ['--config-file=config.xml']});
            require('readline').createInterface({input: process.stdin})
                .on('line', sql => console.log(JSON.stringify(session.query(sql, 'CSV').trim())));
            """;

    private static final List<String> STATEMENTS =
            """
            CREATE DATABASE d ENGINE = Atomic
            CREATE TABLE d.r (k UInt64) ENGINE = ReplicatedMergeTree('/ch/r', 'one') ORDER BY k
            DROP TABLE d.r SYNC
            CREATE TABLE d.m (k UInt64, v UInt64) ENGINE = KeeperMap('/m') PRIMARY KEY k
            INSERT INTO d.m SELECT number, number FROM numbers(3000)
            SELECT count(), sum(v) FROM d.m
            ALTER TABLE d.m UPDATE v = 0 WHERE k < 100
            ALTER TABLE d.m DELETE WHERE k >= 2000
            SELECT count(), sum(v) FROM d.m
            SELECT v FROM d.m WHERE k IN (500, 2500)
            DROP TABLE d.m SYNC
            SELECT max(generateSerialID('s')) FROM numbers(10)
            """
                    .lines()
                    .toList();

    @TempDir Path directory;

    private record Outcome(String result, long requests) {}

    private Ensemble start(boolean extensions) {
        return Ensemble.startDirect(
                directory.resolve("zabra-" + extensions),
                Ensemble.all(ServerKind.ZABRA, 3),
                ServerOptions.defaults()
                        .with("initLimit", "10")
                        .with("syncLimit", "5")
                        .with("keeper.extensions", Boolean.toString(extensions)));
    }

    private static String zooKeeper(Member member) {
        return "<zookeeper><node><host>127.0.0.1</host><port>"
                + member.port()
                + "</port></node></zookeeper>";
    }

    @Test
    void statementsHaveEqualResultsWithFewerRequestsAndZooKeeperOpensTheData() throws Exception {
        List<Outcome> without;
        try (Ensemble ensemble = start(false)) {
            without = runStatements(ensemble.followers().getFirst());
        }
        try (Ensemble ensemble = start(true)) {
            Member follower = ensemble.followers().getFirst();
            List<Outcome> with = runStatements(follower);
            for (int i = 0; i < with.size(); i++) {
                System.out.printf(
                        "%5d %5d requests: %s%n",
                        without.get(i).requests(), with.get(i).requests(), STATEMENTS.get(i));
                assertThat(with.get(i).result()).isEqualTo(without.get(i).result());
            }
            assertThat(with.get(5).result()).contains("3000,4498500");
            assertThat(with.get(5).requests()).isLessThan(10);
            assertThat(FourLetterWord.ask(follower.port(), "mntr")).contains("remove_recursive");

            Map<String, Trees.Node> tree = Trees.of(follower.port());
            ensemble.members().forEach(Member::kill);
            for (Member member : ensemble.members()) {
                member.become(ServerKind.REFERENCE);
                ensemble.start(member);
            }
            ensemble.awaitAll();
            assertThat(Trees.of(follower.port())).isEqualTo(tree);
            assertThat(FourLetterWord.ask(follower.port(), "mntr"))
                    .contains("zk_digest_mismatches_count\t0");
        }
    }

    private List<Outcome> runStatements(Member member) throws Exception {
        Path home = Files.createTempDirectory(directory, "chdb");
        Files.writeString(
                home.resolve("config.xml"),
                "<clickhouse>"
                        + zooKeeper(member)
                        + "<keeper_map_path_prefix>/maps</keeper_map_path_prefix></clickhouse>");
        Path errors = home.resolve("errors");
        Process chdb =
                new ProcessBuilder("node", "-e", CHDB)
                        .directory(home.toFile())
                        .redirectError(errors.toFile())
                        .start();
        try {
            List<Outcome> outcomes = new ArrayList<>();
            for (String statement : STATEMENTS) {
                long before = requests(member);
                chdb.outputWriter().append(statement).append('\n').flush();
                String result = chdb.inputReader().readLine();
                assertThat(result).as("%s: %s", statement, Files.readString(errors)).isNotNull();
                outcomes.add(new Outcome(result, requests(member) - before));
            }
            return outcomes;
        } finally {
            chdb.destroyForcibly().waitFor();
        }
    }

    private static long requests(Member member) throws IOException {
        return Long.parseLong(FourLetterWord.monitor(member.port()).get("op_count_total"));
    }

    @Test
    void twoServersReplicateATableAcrossAFailover() throws Exception {
        try (Ensemble ensemble = start(true);
                Database first =
                        new Database(directory.resolve("first"), ensemble.followers().getFirst());
                Database second =
                        new Database(directory.resolve("second"), ensemble.followers().getLast())) {
            for (Database each : List.of(first, second)) {
                each.await("SELECT 1", "1");
                each.await(
                        "CREATE TABLE t (k UInt64) ENGINE = ReplicatedMergeTree('/t', 'r"
                                + each.port
                                + "') ORDER BY k",
                        "");
            }
            first.await("INSERT INTO t SELECT number FROM numbers(1000)", "");
            second.await("SELECT count() FROM t", "1000");
            ensemble.leader().kill();
            assertThat(second.query("INSERT INTO t SELECT number FROM numbers(500)")).isEmpty();
            first.await("SELECT count() FROM t", "1500");
        }
    }

    /** One clickhouse-server. */
    private static final class Database implements AutoCloseable {
        private final int port = OwnPorts.next();
        private final HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        private final Process process;

        Database(Path home, Member member) throws IOException {
            Path config = Files.createDirectories(home).resolve("config.xml");
            Files.writeString(
                    config,
                    """
                    <yandex><logger><console>1</console></logger>
                    %s<path>%s/</path><listen_host>127.0.0.1</listen_host><http_port>%d</http_port><tcp_port>%d</tcp_port>
                    <interserver_http_host>127.0.0.1</interserver_http_host><interserver_http_port>%d</interserver_http_port>
                    <mark_cache_size>10000000</mark_cache_size><profiles><default/></profiles><quotas><default/></quotas>
                    <users><default><password/><networks><ip>127.0.0.1</ip></networks>
                    <profile>default</profile><quota>default</quota></default></users></yandex>
                    """
                            .formatted(
                                    zooKeeper(member),
                                    home,
                                    port,
                                    OwnPorts.next(),
                                    OwnPorts.next()));
            process =
                    new ProcessBuilder("clickhouse-server", "--config-file=" + config)
                            .directory(home.toFile())
                            .redirectErrorStream(true)
                            .redirectOutput(home.resolve("log").toFile())
                            .start();
        }

        String query(String sql) throws InterruptedException {
            HttpRequest request =
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port))
                            .POST(HttpRequest.BodyPublishers.ofString(sql))
                            .build();
            try {
                return http.send(request, HttpResponse.BodyHandlers.ofString()).body().strip();
            } catch (IOException e) {
                return e.toString();
            }
        }

        void await(String sql, String result) {
            Await.until(sql, TIMEOUT, () -> query(sql).equals(result));
        }

        @Override
        public void close() {
            process.destroyForcibly().onExit().join();
            http.close();
        }
    }
}
