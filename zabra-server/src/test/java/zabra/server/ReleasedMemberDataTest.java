package zabra.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.network.client.ClientPortOptions;
import zabra.peer.durable.RecoveredMembership;
import zabra.protocol.ErrorCode;
import zabra.server.config.ConfigReader;
import zabra.server.config.ServerConfig;
import zabra.storage.Backup;
import zabra.storage.EpochFiles;
import zabra.storage.FileSystemDisk;
import zabra.storage.MembershipFiles;
import zabra.storage.NewestLog;
import zabra.storage.ReplacedData;
import zabra.storage.Snapshots;

/**
 * Each release has left a sample: the data directory of a voter after two epochs, and a backup of
 * it. Every later version must open both. The log of f83ddda has the move of a session. From
 * 4bc40b2 on, the directory has a record of the log. The voter of 7d51370 has dropped the znode
 * /lost, and its saved copy is still in the files {@code replacing-*}.
 */
class ReleasedMemberDataTest {
    @TempDir Path data;

    private Path sample(String release) throws URISyntaxException {
        return Path.of(getClass().getResource("releases/" + release).toURI());
    }

    private FileSystemDisk copyData(String release) throws Exception {
        Path written = sample(release).resolve("data");
        try (Stream<Path> files = Files.walk(written)) {
            for (Path file : files.skip(1).toList()) {
                Files.copy(file, data.resolve(written.relativize(file).toString()));
            }
        }
        return new FileSystemDisk(data.resolve("version-2"), false);
    }

    @ParameterizedTest
    @CsvSource({
        "c3034e4, 0",
        "80b47c2, 1",
        "18408dc, 3",
        "f83ddda, 3",
        "e032105, 0",
        "4bc40b2, 0",
        "7d51370, 0",
        "823f9c5, 0",
        "c9cbf67, 0",
        "81032c2, 0"
    })
    void itsDataDirectoryOpens(String release, int storedVoters) throws Exception {
        FileSystemDisk disk = copyData(release);
        assertThat(new EpochFiles(disk).load(0)).isEqualTo(new EpochFiles.Epochs(2, 2));
        assertThat(
                        new MembershipFiles(disk)
                                .read()
                                .map(stored -> RecoveredMembership.current(stored).voters().size())
                                .orElse(0))
                .isEqualTo(storedVoters);
        assertServed();
    }

    @ParameterizedTest
    @CsvSource({
        "c3034e4, 0x200000007",
        "80b47c2, 0x200000007",
        "18408dc, 0x200000007",
        "f83ddda, 0x200000003",
        "e032105, 0x200000003",
        "4bc40b2, 0x200000003",
        "7d51370, 0x200000006",
        "823f9c5, 0x200000003",
        "c9cbf67, 0x200000003",
        "81032c2, 0x200000003"
    })
    void itsBackupIsRestored(String release, long lastZxid) throws Exception {
        FileSystemDisk disk = new FileSystemDisk(data.resolve("version-2"), true);
        try (InputStream in = Files.newInputStream(sample(release).resolve("backup.zip"))) {
            assertThat(Backup.restore(in, disk, disk).lastZxid()).isEqualTo(lastZxid);
        }
        assertServed();
    }

    @ParameterizedTest
    @ValueSource(strings = {"4bc40b2", "7d51370", "823f9c5", "c9cbf67", "81032c2"})
    void itsRecordOfTheLogShowsALostLog(String release) throws Exception {
        FileSystemDisk disk = copyData(release);
        assertThat(NewestLog.findLoss(disk, disk)).isEmpty();
        Files.delete(data.resolve("version-2/log.100000001"));
        Files.delete(data.resolve("version-2/log.200000001"));
        assertThatThrownBy(() -> ZabraServer.start(config("db.autocreate=agreed")).close())
                .hasMessageContaining("This server had written log.200000001");
    }

    @Test
    void itsRecordOfTheLogShowsAnotherLogOfTheSameName() throws Exception {
        FileSystemDisk disk = copyData("4bc40b2");
        FileSystemDisk otherLogs =
                new FileSystemDisk(sample("80b47c2").resolve("data/version-2"), false);
        assertThat(NewestLog.findLoss(disk, otherLogs).orElseThrow())
                .hasMessageContaining("not the log.200000001 that this server has written");
    }

    /** Only {@code replacing-1.tail} has the transaction that created /lost. */
    @Test
    void itsLinkedFilesBecomeAWholeSavedCopy(@TempDir Path copies) throws Exception {
        FileSystemDisk disk = copyData("7d51370");
        FileSystemDisk home = new FileSystemDisk(copies, false);
        List<String> warnings = new ArrayList<>();
        new ReplacedData(new Snapshots(disk, disk, Snapshots.Compression.NONE), home, warnings::add)
                .finishLater();
        assertThat(warnings)
                .singleElement()
                .asString()
                .startsWith("The leader does not have the transactions after 0x100000012.");
        assertThat(disk.list()).noneMatch(name -> name.startsWith("replacing-"));

        Files.move(data.resolve("version-2"), data.resolve("joined"));
        FileSystemDisk restored = new FileSystemDisk(data.resolve("version-2"), true);
        Path copy = copies.resolve(ReplacedData.copies(home).getFirst().name());
        try (InputStream in = Files.newInputStream(copy)) {
            assertThat(Backup.restore(in, restored, restored).lastZxid()).isEqualTo(0x100000013L);
        }
        try (ZabraServer server = ZabraServer.start(config());
                WireClient client = WireClient.open(server.clientPort())) {
            assertThat(client.exists("/n14")).isZero();
            assertThat(client.exists("/lost")).isZero();
            assertThat(client.exists("/later0")).isEqualTo(ErrorCode.NONODE.code());
        }
    }

    private ServerConfig config(String... more) throws Exception {
        List<String> lines = new ArrayList<>(List.of(more));
        lines.addAll(List.of("dataDir=" + data, "cluster.name=sample", "admin.enableServer=false"));
        return ConfigReader.of(Map.of(), new Properties())
                .read(null, lines)
                .config()
                .withClientPort(new ClientPortOptions(ClientPortOptions.ANY_FREE, "127.0.0.1", -1));
    }

    private void assertServed() throws Exception {
        try (ZabraServer server = ZabraServer.start(config());
                WireClient client = WireClient.open(server.clientPort())) {
            assertThat(client.exists("/n14")).isZero();
            assertThat(client.exists("/later0")).isZero();
            assertThat(client.exists("/n0")).isEqualTo(ErrorCode.NONODE.code());
            assertThat(client.create("/owned/x", 0)).isEqualTo(ErrorCode.NOAUTH.code());
        }
    }
}
