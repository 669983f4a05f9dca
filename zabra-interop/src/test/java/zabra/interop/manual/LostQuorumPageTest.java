package zabra.interop.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.client.ZabraClient;
import zabra.server.ZabraServer;
import zabra.server.config.ConfigReader;
import zabra.server.config.ServerConfig;
import zabra.tools.dev.FreePorts;

/**
 * Follows "The quorum is lost for good" in operations.md: servers 2 and 3 have lost their disks.
 */
final class LostQuorumPageTest {
    @TempDir Path home;

    private final List<ZabraServer> running = new ArrayList<>();
    private List<Integer> ports;
    private Shell shell;

    @BeforeEach
    void twoOfThreeDisksAreLost() throws Exception {
        ports = FreePorts.find("127.0.0.1", 9, List.of());
        shell = new Shell(home, Map.of());
        for (int sid = 1; sid <= 3; sid++) {
            install(sid);
        }
        start(1, 2, 3);
        create(1, "/precious");
        stopAll();
        for (int sid = 2; sid <= 3; sid++) {
            Files.move(place(sid), home.resolve("lost" + sid));
            install(sid);
        }
    }

    @AfterEach
    void stopAll() {
        running.forEach(ZabraServer::close);
        running.clear();
    }

    @Test
    void allServersGetTheDataOfTheSurvivor() throws Exception {
        start(2, 3);
        create(2, "/new");
        start(1);
        stopAll();

        type(1, "backup");
        for (int sid = 1; sid <= 3; sid++) {
            Files.copy(place(1).resolve("survivor.zip"), place(sid).resolve("survivor.zip"));
            type(sid, "restore");
        }
        start(2, 3, 1);
        assertServesTheData(3);
    }

    @Test
    void theSurvivorGoesOnAlone() throws Exception {
        type(1, "backup");
        configure(1, "standaloneEnabled=false\n" + line(1));
        assertThat(type(1, "alone")).contains("with 1 voter");
        start(1);
        assertServesTheData(1);
    }

    @Test
    void filesThatWereCopiedToAWaitingServerAreUsed() throws Exception {
        configure(2, "db.autocreate=agreed\n" + line(1) + line(2) + line(3));
        start(2);
        stopAll();
        shell.type(home, "cp -a 1/data/version-2 2/data/");
        start(2, 3);
        assertServesTheData(2);
    }

    private void assertServesTheData(int sid) throws InterruptedException {
        create(sid, "/after");
        try (ZabraClient client = client(sid)) {
            assertThat(client.children("/").await().names())
                    .containsExactlyInAnyOrder("zookeeper", "precious", "after");
        }
    }

    private void create(int sid, String path) throws InterruptedException {
        try (ZabraClient client = client(sid)) {
            client.create(path, new byte[0]).await();
        }
    }

    private ZabraClient client(int sid) {
        return ZabraClient.to("127.0.0.1:" + ports.get(sid + 5))
                .patience(Duration.ofMinutes(1))
                .connect();
    }

    private String type(int sid, String label) throws Exception {
        return shell.type(place(sid), Shell.commands("operations.md").get(label));
    }

    private Path place(int sid) {
        return home.resolve(Integer.toString(sid));
    }

    private String line(int sid) {
        return "server.%d=127.0.0.1:%d:%d;127.0.0.1:%d\n"
                .formatted(sid, ports.get(sid - 1), ports.get(sid + 2), ports.get(sid + 5));
    }

    private void install(int sid) throws IOException {
        Path data = Files.createDirectories(place(sid).resolve("data"));
        Files.writeString(data.resolve("myid"), Integer.toString(sid));
        configure(sid, line(1) + line(2) + line(3));
    }

    private void configure(int sid, String lines) throws IOException {
        Files.writeString(
                place(sid).resolve("zoo.cfg"),
                "tickTime=500\ninitLimit=20\nsyncLimit=10\npreAllocSize=64\n"
                        + "admin.enableServer=false\nreconfigEnabled=true\n"
                        + "dataDir="
                        + place(sid).resolve("data")
                        + "\n"
                        + lines);
    }

    private void start(int... sids) throws Exception {
        for (int sid : sids) {
            ServerConfig config =
                    ConfigReader.of(Map.of(), new Properties())
                            .read(place(sid).resolve("zoo.cfg"), List.of())
                            .config();
            config.dirs().create();
            running.add(ZabraServer.start(config));
        }
    }
}
