package zabra.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.bench.BenchTarget;
import zabra.bench.crowd.CrowdOptions;
import zabra.bench.crowd.CrowdScenario;
import zabra.bench.crowd.Cue;
import zabra.bench.crowd.Measurements;
import zabra.bench.load.CannedServer;
import zabra.network.client.ClientPortOptions;
import zabra.server.ZabraServer;
import zabra.server.config.ServerConfig;

/** Small crowds at a real server; how long anything took does not matter. */
@Tag("slow")
class CrowdTest {
    @TempDir Path directory;

    private ZabraServer server;
    private final List<String> points = new ArrayList<>();

    @BeforeEach
    void start() throws Exception {
        server = ZabraServer.start(ServerConfig.standalone(directory, ClientPortOptions.ANY_FREE));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private Measurements run(CrowdScenario scenario, int sessions, int each) {
        return run(server.clientPort(), scenario, sessions, each);
    }

    private Measurements run(int port, CrowdScenario scenario, int sessions, int each) {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        CrowdOptions options =
                new CrowdOptions(
                        new BenchTarget(List.of(address), Duration.ofSeconds(4)),
                        sessions,
                        each,
                        3,
                        500,
                        Duration.ofSeconds(60));
        Cue noted =
                new Cue() {
                    @Override
                    public void reached(String point) {
                        points.add(point);
                    }

                    @Override
                    public boolean given() {
                        return true;
                    }
                };
        return scenario.run(options, noted);
    }

    @Test
    void everyWatcherHearsOfTheChange() {
        Measurements measurements = run(CrowdScenario.FANOUT, 20, 1);
        assertThat(measurements.get("lastEventMillis")).isPositive();
        assertThat(measurements.get("errors")).isZero();
        assertThat(points).containsExactly("ready", "fired");
    }

    @Test
    void theCannedServerFansOutAndBearsStorms() throws Exception {
        InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        CannedServer canned = CannedServer.open(anyPort, 100, 10, null);
        try (ExecutorService executor = Executors.newSingleThreadExecutor()) {
            Future<?> serving = executor.submit(canned);
            try {
                Measurements fanOut = run(canned.port(), CrowdScenario.FANOUT, 20, 1);
                assertThat(fanOut.get("lastEventMillis")).isPositive();
                assertThat(fanOut.get("errors")).isZero();
                assertThat(run(canned.port(), CrowdScenario.STORM, 20, 1).get("expired")).isZero();
            } finally {
                canned.close();
                serving.get();
            }
        }
    }

    @Test
    void everyWatchOfEverySessionFires() {
        Measurements measurements = run(CrowdScenario.WATCHES, 7, 150);
        assertThat(measurements.get("watches")).isEqualTo(1050);
        assertThat(measurements.get("errors")).isZero();
        assertThat(points).containsExactly("before", "watching", "fired");
    }

    @Test
    void allComeBackAfterAStormWithTheirSessions() {
        Measurements measurements = run(CrowdScenario.STORM, 25, 1);
        assertThat(measurements.get("expired")).isZero();
        assertThat(points).containsExactly("empty", "connected", "back");
    }

    @Test
    void ephemeralsEndWithTheirSilentSessionsWhileOthersWrite() {
        Measurements measurements = run(CrowdScenario.EXPIRY, 5, 4);
        assertThat(measurements.get("errors")).isZero();
        assertThat(measurements.get("duringWrites")).isPositive();
    }

    @Test
    void nothingHappensToIdleSessions() {
        Measurements measurements = run(CrowdScenario.IDLE, 10, 1);
        assertThat(measurements.get("attached")).isEqualTo(10);
        assertThat(measurements.get("lost")).isZero();
    }

    @Test
    void aGapIsThatOfTheWriters() {
        Measurements measurements = run(CrowdScenario.GAP, 1, 1);
        assertThat(measurements.get("gapMillis")).isPositive();
        assertThat(measurements.get("expired")).isZero();
        assertThat(points).containsExactly("strike");
    }

    @Test
    void sessionsHoldTheirWatchesUntilTheCue() {
        Measurements measurements = run(CrowdScenario.HOLD, 3, 3_500);
        assertThat(measurements.get("attached")).isEqualTo(3);
        assertThat(measurements.get("errors")).isZero();
        assertThat(points).containsExactly("idle");
    }
}
