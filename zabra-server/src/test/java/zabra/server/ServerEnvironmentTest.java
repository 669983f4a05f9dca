package zabra.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.BindException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import zabra.network.client.ClientPortOptions;
import zabra.protocol.ErrorCode;
import zabra.server.config.ConfigReader;
import zabra.server.config.ServerConfig;
import zabra.server.telemetry.events.ManualClock;
import zabra.storage.Disk;
import zabra.storage.SimulatedDisk;

/** A server inside an application. */
@Timeout(120)
final class ServerEnvironmentTest {
    private static final ServerEnvironment SYSTEM = ServerEnvironment.system().withJmx(false);

    @TempDir private Path directory;

    private ServerConfig config() {
        return ServerConfig.standalone(directory, ClientPortOptions.ANY_FREE);
    }

    @Test
    void keepsItsDataOnTheGivenDisks() throws Exception {
        Map<Path, Disk> disks = new HashMap<>();
        ServerEnvironment inMemory =
                SYSTEM.withDisks(
                        (path, _) -> disks.computeIfAbsent(path, _ -> new SimulatedDisk()));
        try (ZabraServer server = ZabraServer.start(config(), inMemory);
                WireClient client = WireClient.open(server.clientPort())) {
            assertThat(client.create("/kept", "x")).isZero();
        }
        assertThat(exists(inMemory)).isZero();
        assertThat(exists(SYSTEM)).isEqualTo(ErrorCode.NONODE.code());
    }

    private int exists(ServerEnvironment environment) throws IOException {
        try (ZabraServer server = ZabraServer.start(config(), environment);
                WireClient client = WireClient.open(server.clientPort())) {
            return client.exists("/kept");
        }
    }

    @Test
    void readsTheTimeFromTheGivenClock() throws Exception {
        ServerConfig config =
                ConfigReader.of(Map.of(), new Properties())
                        .read(
                                null,
                                List.of(
                                        "dataDir=" + directory,
                                        "clientPort=2181",
                                        "admin.enableServer=false",
                                        "4lw.commands.whitelist=cons"))
                        .config()
                        .withClientPort(config().clientPort());
        try (ZabraServer server = ZabraServer.start(config, SYSTEM.withClock(new ManualClock()));
                WireClient _ = WireClient.open(server.clientPort());
                WireClient operator = new WireClient(server.clientPort())) {
            operator.send("cons");
            assertThat(operator.readAll()).contains(",est=5000,");
        }
    }

    @Test
    void theTreeStaysWithinTheGivenMemory() throws Exception {
        try (ZabraServer server =
                        ZabraServer.start(config(), SYSTEM.withMemory(32 << 20, 32 << 20));
                WireClient client = WireClient.open(server.clientPort())) {
            String data = "x".repeat(200_000);
            int error = 0;
            int count = 0;
            while (error == 0 && count < 160) {
                error = client.create("/" + count++, data);
            }
            assertThat(error).isEqualTo(ErrorCode.SYSTEMERROR.code());
            assertThat(count).isGreaterThan(5);
        }
    }

    @Test
    void aStartThatFailsLateReleasesItsThreadsAndDirectories() throws Exception {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        try (ServerSocket taken = new ServerSocket(0)) {
            ServerConfig config = ServerConfig.standalone(directory, taken.getLocalPort());
            assertThatThrownBy(() -> ZabraServer.start(config, SYSTEM))
                    .isInstanceOf(BindException.class);
        }
        ZabraServer.start(config(), SYSTEM, ZabraServer::close).close();
        ZabraServer.start(config(), SYSTEM).close();
        for (Thread thread : Thread.getAllStackTraces().keySet()) {
            if (!before.contains(thread) && thread.getName().startsWith("zabra")) {
                assertThat(thread.join(Duration.ofSeconds(30))).as(thread.getName()).isTrue();
            }
        }
    }
}
