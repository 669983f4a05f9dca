package zabra.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.network.client.ClientPortOptions;
import zabra.server.config.ConfigReader;
import zabra.server.config.ServerConfig;
import zabra.storage.DelegatingDisk;
import zabra.storage.Disk;
import zabra.storage.FileSystemDisk;

/** A start on a volume that old snapshots have filled. */
final class FullVolumeTest {
    private static final int SNAPSHOTS = 5;

    @TempDir private Path directory;

    private static final class FullDisk extends DelegatingDisk {
        FullDisk(Path path, boolean create) throws IOException {
            super(new FileSystemDisk(path, create));
        }

        @Override
        public long freeBytes() {
            return 0;
        }
    }

    private ServerConfig config(int purgeHours) throws Exception {
        Path file =
                Files.write(
                        directory.resolve("zoo.cfg"),
                        List.of(
                                "dataDir=" + directory,
                                "clientPort=2181",
                                "admin.enableServer=false",
                                "preAllocSize=64",
                                "autopurge.purgeInterval=" + purgeHours));
        return ConfigReader.of(Map.of(), new Properties())
                .read(file, List.of())
                .config()
                .withClientPort(new ClientPortOptions(ClientPortOptions.ANY_FREE, "127.0.0.1", -1));
    }

    @ParameterizedTest
    @CsvSource({"1, 3", "0, " + SNAPSHOTS})
    void autopurgeMakesRoomBeforeTheThreadsStart(int purgeHours, int kept) throws Exception {
        // Each start writes a snapshot, if there are new transactions.
        for (int i = 0; i < SNAPSHOTS; i++) {
            try (ZabraServer server = ZabraServer.start(config(0));
                    WireClient client = WireClient.open(server.clientPort())) {
                assertThat(client.create("/" + i, 0)).isZero();
            }
        }
        Disk disk = new FileSystemDisk(directory.resolve("version-2"), false);
        List<String> before =
                disk.list().stream().filter(name -> name.startsWith("snapshot.")).toList();
        assertThat(before).hasSize(SNAPSHOTS);

        try (ZabraServer server =
                        ZabraServer.start(
                                config(purgeHours),
                                ServerEnvironment.system().withDisks(FullDisk::new),
                                _ ->
                                        assertThat(before)
                                                .filteredOn(name ->
                                                        Files.exists(Path.of(disk.describe(name))))
                                                .hasSize(kept));
                WireClient client = WireClient.open(server.clientPort())) {
            assertThat(client.exists("/0")).isZero();
            assertThat(client.exists("/" + (SNAPSHOTS - 1))).isZero();
        }
    }
}
