package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import zabra.bench.canary.Event;
import zabra.bench.canary.Guarantee;
import zabra.client.CreateMode;
import zabra.client.ZabraClient;
import zabra.fixtures.OwnPorts;
import zabra.json.JsonReader;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.server.ZabraServer;
import zabra.tools.canary.CanaryRun;
import zabra.tools.canary.StateDirectory;
import zabra.tools.canary.StateFile;
import zabra.tools.connect.Connector;

@Tag("slow")
@Timeout(120)
final class CanaryCommandTest {
    private static final List<Acl> WRITE_ONLY = List.of(new Acl(Acl.WRITE, Id.ANYONE));

    @TempDir Path home;
    private ZabraServer server;

    @BeforeEach
    void start() throws Exception {
        server = startIn("data");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private ZabraServer startIn(String name) throws Exception {
        return TestServer.start(home.resolve(name), "admin.enableServer=false");
    }

    private static String address(ZabraServer server) {
        return "127.0.0.1:" + server.clientPort();
    }

    private String[] line(String... more) {
        return Stream.concat(
                        Stream.of(
                                "canary",
                                "-s",
                                address(server),
                                "--state=" + home.resolve("state")),
                        Stream.of(more))
                .toArray(String[]::new);
    }

    private Run once(String option) {
        return Run.of(line("--duration=1ms", "--rate=200", option));
    }

    private Run once() {
        return Run.of(line("--duration=1ms", "--rate=200"));
    }

    @Test
    void aRunEndsWithASummaryAndAPicture() throws Exception {
        Run run = once("--chart=" + home.resolve("run.svg"));
        assertThat(run.code()).as(run.toString()).isZero();
        assertThat(run.out()).endsWith("\nNo guarantee was broken.\n");
        assertThat(
                        DocumentBuilderFactory.newInstance()
                                .newDocumentBuilder()
                                .parse(home.resolve("run.svg").toFile())
                                .getDocumentElement()
                                .getTextContent())
                .contains(address(server), "Zabra ", "No guarantee was broken.");

        Map<?, ?> summary =
                (Map<?, ?>) JsonReader.read(once("--json").out().lines().toList().getLast());
        assertThat(List.of(summary.get("event"), summary.get("broken"), summary.get("result")))
                .isEqualTo(List.of("summary", false, "held"));
        assertThat(summary.get("continuedFrom")).isNotNull();
        assertThat((List<?>) summary.get("lastWrites")).isNotEmpty();
        try (ZabraClient client = ZabraClient.to(address(server)).connect()) {
            assertThat(client.children("/").await().names())
                    .containsOnly("zabra-canary", "zookeeper");
        }
    }

    @Test
    void aDeleteLeavesTheCheckIncompleteWithoutAnAccusation() throws Exception {
        assertThat(once().code()).isZero();
        try (ZabraClient client = ZabraClient.to(address(server)).connect()) {
            client.deleteAll("/zabra-canary").await();
        }
        Run run = once();
        assertThat(run.out())
                .contains("Somebody has deleted /zabra-canary/")
                .containsPattern("incomplete +no acknowledged write is lost")
                .doesNotContain("BROKEN");
        assertThat(run.code()).isOne();
    }

    @Test
    void aServerWithoutTheDataHasLostIt() throws Exception {
        assertThat(once().code()).isZero();
        server.close();
        server = startIn("empty");
        Run run = once("--json");
        assertThat(run.out())
                .contains("\"event\":\"broken\"", "\"guarantee\":\"write-kept\",\"message\"");
        assertThat(run.code()).isEqualTo(3);

        Run again = once("--chart=" + home.resolve("run.svg"));
        assertThat(again.out()).contains("BROKEN: no acknowledged write is lost", "--reset");
        assertThat(home.resolve("run.svg")).content().contains("have broken a guarantee");
        assertThat(again.code()).isEqualTo(3);
        assertThat(once("--reset").code()).isZero();
    }

    @Test
    void aLostFileLeavesTheCheckIncomplete() throws Exception {
        assertThat(once().code()).isZero();
        Files.delete(home.resolve("state"));
        server.close();
        server = startIn("empty");
        Run run = once();
        assertThat(run.out()).contains("is gone.", "This run has no earlier write to check.");
        assertThat(run.code()).isOne();
    }

    @Test
    void otherNamesOfTheServersLeadToTheSameFile() throws Exception {
        Connector plain = new Connector(Socket::new, false, Optional.empty());
        assertThat(once().code()).isZero();
        Path file = Files.move(home.resolve("state"), home.resolve("zabra-canary.json"));
        List<String> other = List.of("localhost:" + server.clientPort());
        try (StateFile found = new StateDirectory(home, "/zabra-canary", other).open(plain)) {
            assertThat(found.path()).isEqualTo(file);
        }
    }

    @Test
    void aRefusalEndsTheFirstRun() throws Exception {
        try (ZabraClient client = ZabraClient.to(address(server)).connect()) {
            client.create("/locked", null, CreateMode.PERSISTENT, Acl.READABLE).await();
        }
        Run run = Run.of(line("--path=/locked/canary"));
        assertThat(run.err())
                .contains("refuses create of /locked/canary: NOAUTH", "all permissions");
        assertThat(run.code()).isOne();
    }

    @Test
    void aRefusalThatLeavesAGuaranteeUncheckedFailsTheRun() throws Exception {
        assertThat(once().code()).isZero();
        try (ZabraClient client = ZabraClient.to(address(server)).connect()) {
            String znode = client.children("/zabra-canary").await().names().getFirst();
            client.setAcl("/zabra-canary/" + znode, WRITE_ONLY, ZabraClient.ANY_VERSION).await();
        }
        Run run = once("--chart=" + home.resolve("run.svg"));
        assertThat(run.out())
                .contains("NOAUTH", "could not check the guarantees that need a refused");
        assertThat(Files.readString(home.resolve("run.svg")))
                .contains("The check is incomplete")
                .doesNotContainPattern(">[^<>\n]{141}");
        assertThat(run.code()).isOne();
    }

    @Test
    void twoEnsemblesBehindOneListAreFound() throws Exception {
        BlockingQueue<Event.Broken> accusations = new LinkedBlockingQueue<>();
        try (ZabraServer other = startIn("other");
                CanaryRun run =
                        CanaryRun.start(
                                new Connector(Socket::new, false, Optional.empty()),
                                StateFile.open(
                                        home.resolve("state"),
                                        "/c",
                                        List.of(address(server), address(other))),
                                100,
                                event -> {
                                    if (event instanceof Event.Broken broken) {
                                        accusations.add(broken);
                                    }
                                })) {
            // Both ensembles may create the znode at the same zxid. Its versions then collide.
            assertThat(accusations.take().guarantee())
                    .isIn(Guarantee.SAME_DATA, Guarantee.WRITE_KEPT);
            assertThat(run.summary().isBroken()).isTrue();
        }
    }

    @Test
    void itServesMetricsAndEndsWithItsResultOnASignal() throws Exception {
        int port = OwnPorts.next(1).getFirst();
        Process canary =
                new ProcessBuilder(
                                Run.process(
                                        line(
                                                "--rate=200",
                                                "--metrics-port=" + port,
                                                "--metrics-address=127.0.0.1")))
                        .redirectErrorStream(true)
                        .start();
        try (BufferedReader out = canary.inputReader()) {
            String up = "canary_up{place=\"" + address(server) + "\"} 1\n";
            while (!metrics(port).contains(up) || !metrics(port).contains("canary_incomplete 0")) {
                assertThat(canary.waitFor(100, TimeUnit.MILLISECONDS)).isFalse();
            }
            assertThat(metrics(port)).contains("canary_broken_total{guarantee=\"write-kept\"} 0\n");
            canary.toHandle().destroy();
            assertThat(out.lines().toList()).endsWith("No guarantee was broken.");
            assertThat(canary.waitFor()).isZero();
        } finally {
            canary.destroyForcibly();
        }
    }

    /** Empty until the port is open. */
    private static String metrics(int port) {
        try (InputStream in =
                URI.create("http://127.0.0.1:" + port + "/metrics").toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return "";
        }
    }
}
