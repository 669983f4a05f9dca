package zabra.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.network.client.ClientPortOptions;
import zabra.server.config.ConfigReader;
import zabra.server.config.ServerConfig;
import zabra.storage.DelegatingDisk;
import zabra.storage.Disk;
import zabra.storage.FileSystemDisk;

/** A server on a volume that old snapshots have filled. */
final class FullVolumeTest {
    private static final int SNAPSHOTS = 5;
    private static final String OFF = "autopurge.purgeInterval=0";

    @TempDir private Path directory;

    private volatile boolean full;

    private final class FillingDisk extends DelegatingDisk {
        FillingDisk(Path path, boolean create) throws IOException {
            super(new FileSystemDisk(path, create));
        }

        @Override
        public long freeBytes() {
            return full ? 0 : Long.MAX_VALUE;
        }
    }

    private ServerConfig config(String purge) throws Exception {
        Path file =
                Files.write(
                        directory.resolve("zoo.cfg"),
                        List.of(
                                "dataDir=" + directory,
                                "clientPort=2181",
                                "admin.enableServer=false",
                                "preAllocSize=64",
                                purge));
        return ConfigReader.of(Map.of(), new Properties())
                .read(file, List.of())
                .config()
                .withClientPort(new ClientPortOptions(ClientPortOptions.ANY_FREE, "127.0.0.1", -1));
    }

    private ServerEnvironment environment() {
        return ServerEnvironment.system().withDisks(FillingDisk::new);
    }

    /** Each start writes a snapshot, if there are new transactions. */
    private List<Path> writeSnapshots() throws Exception {
        for (int i = 0; i < SNAPSHOTS; i++) {
            try (ZabraServer server = ZabraServer.start(config(OFF));
                    WireClient client = WireClient.open(server.clientPort())) {
                assertThat(client.create("/" + i, 0)).isZero();
            }
        }
        Disk disk = new FileSystemDisk(directory.resolve("version-2"), false);
        List<Path> snapshots =
                disk.list().stream()
                        .filter(name -> name.startsWith("snapshot."))
                        .map(name -> Path.of(disk.describe(name)))
                        .toList();
        assertThat(snapshots).hasSize(SNAPSHOTS);
        return snapshots;
    }

    @ParameterizedTest
    @CsvSource({"'', 3", "autopurge.purgeInterval=1, 3", OFF + ", " + SNAPSHOTS})
    void aStartMakesRoomBeforeTheThreadsStart(String purge, int kept) throws Exception {
        List<Path> before = writeSnapshots();
        full = true;

        try (ZabraServer server =
                        ZabraServer.start(
                                config(purge),
                                environment(),
                                _ -> assertThat(before).filteredOn(Files::exists).hasSize(kept));
                WireClient client = WireClient.open(server.clientPort())) {
            assertThat(client.exists("/0")).isZero();
            assertThat(client.exists("/" + (SNAPSHOTS - 1))).isZero();
        }
    }

    @Test
    void aReloadTellsAnIntervalOfZeroFromNone() throws Exception {
        ServerConfig unset = config("");
        ServerConfig off = config(OFF);
        assertThat(unset.isPurgeOff()).isFalse();
        assertThat(off.isPurgeOff()).isTrue();
        assertThat(unset.origin().changedKeys(off.origin()))
                .containsExactly("autopurge.purgeInterval");
    }

    @ParameterizedTest
    @CsvSource({"'', false", OFF + ", true"})
    void aRunningServerMakesRoomBeforeItsLogGrows(String purge, boolean kept) throws Exception {
        List<Path> before = writeSnapshots();

        try (ZabraServer server = ZabraServer.start(config(purge), environment(), _ -> {})) {
            assertThat(before).allMatch(Files::exists);
            full = true;
            try (WireClient client = WireClient.open(server.clientPort())) {
                assertThat(client.create("/new", 0)).isZero();
            }
            assertThat(Files.exists(before.getFirst())).isEqualTo(kept);
        }
    }
}
