package zabra.server.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.server.config.ConfigReader;
import zabra.server.config.DataDirs;
import zabra.server.config.ServerConfig;

final class RoomForAStartTest {

    @Test
    void aStartNeedsRoomForItsSnapshot(@TempDir Path home) throws IOException {
        DataDirs dirs = new DataDirs(home, home, false);
        Files.createDirectories(dirs.snapshotFiles());

        assertThat(DataVolumes.lackOfRoom(dirs, Optional.empty(), 1_000)).isEmpty();
        assertThat(DataVolumes.lackOfRoom(dirs, Optional.empty(), 1L << 60).orElseThrow())
                .contains("B are free in " + dirs.snapshotFiles());
    }

    @ParameterizedTest
    @CsvSource({
        "'', true",
        "autopurge.snapRetainCount=4, true",
        "autopurge.purgeInterval=0, false"
    })
    void filesThatTheServerWouldDeleteCountAsRoom(String line, boolean fits, @TempDir Path home)
            throws Exception {
        Path file =
                Files.write(
                        home.resolve("zoo.cfg"),
                        List.of("dataDir=" + home, "clientPort=2181", line));
        ServerConfig config =
                ConfigReader.of(Map.of(), new Properties()).read(file, List.of()).config();
        Path snapshots = Files.createDirectories(config.dirs().snapshotFiles());
        for (int zxid = 1; zxid <= 3; zxid++) {
            Files.createFile(snapshots.resolve("snapshot." + zxid));
        }
        long sparseBytes = 1L << 40;
        try (RandomAccessFile oldest =
                new RandomAccessFile(snapshots.resolve("snapshot.0").toFile(), "rw")) {
            oldest.setLength(sparseBytes);
        }
        long needed = home.toFile().getUsableSpace() + sparseBytes / 2;

        assertThat(DataVolumes.lackOfRoom(config.dirs(), Optional.of(config), needed).isEmpty())
                .isEqualTo(fits);
    }
}
