package zabra.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import zabra.fixtures.OwnPorts;
import zabra.server.config.ConfigReader;

/** {@code leaderServes=no}: clients can only connect to servers that do not lead. */
final class LeaderWithoutClientsTest {
    @TempDir Path directory;

    private final List<ZabraServer> servers = new ArrayList<>();

    @AfterEach
    void stop() {
        servers.forEach(ZabraServer::close);
    }

    @Test
    @Timeout(value = 90, unit = TimeUnit.SECONDS)
    void clientsAreServedByTheOthers() throws Exception {
        List<Integer> ports = OwnPorts.next(6);
        servers.add(start(1, ports));
        servers.add(start(2, ports));
        int follower = awaitMode("follower");
        int leader = awaitMode("leader");
        try (WireClient client = WireClient.open(follower)) {
            assertThat(client.create("/a", 0)).isZero();
        }
        assertThatExceptionOfType(IOException.class).isThrownBy(() -> WireClient.open(leader));
    }

    private ZabraServer start(int sid, List<Integer> ports) throws Exception {
        Path data = Files.createDirectories(directory.resolve("data" + sid));
        Files.writeString(data.resolve("myid"), sid + "\n");
        Path file = directory.resolve("zoo" + sid + ".cfg");
        Files.writeString(
                file,
                """
                dataDir=%s
                tickTime=500
                initLimit=20
                syncLimit=10
                preAllocSize=64
                admin.enableServer=false
                leaderServes=no
                server.1=127.0.0.1:%d:%d;127.0.0.1:%d
                server.2=127.0.0.1:%d:%d;127.0.0.1:%d
                """
                        .formatted(
                                data,
                                ports.get(0),
                                ports.get(1),
                                ports.get(2),
                                ports.get(3),
                                ports.get(4),
                                ports.get(5)));
        return ZabraServer.start(
                ConfigReader.of(Map.of(), new Properties()).read(file, List.of()).config());
    }

    /**
     * Waits for a server in this mode, and returns its client port. Every server answers words
     * there.
     */
    private int awaitMode(String mode) throws IOException {
        while (true) {
            for (ZabraServer server : servers) {
                try (WireClient client = new WireClient(server.clientPort())) {
                    client.send("srvr");
                    if (client.readAll().contains("Mode: " + mode)) {
                        return server.clientPort();
                    }
                }
            }
            Thread.onSpinWait();
        }
    }
}
