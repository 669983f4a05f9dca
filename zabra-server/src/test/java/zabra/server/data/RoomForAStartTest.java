package zabra.server.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.server.config.DataDirs;

final class RoomForAStartTest {

    @Test
    void aStartNeedsRoomForItsSnapshot(@TempDir Path home) throws IOException {
        DataDirs dirs = new DataDirs(home, home, false);
        Files.createDirectories(dirs.snapshotFiles());

        assertThat(DataVolumes.lackOfRoom(dirs, 1_000)).isEmpty();
        assertThat(DataVolumes.lackOfRoom(dirs, 1L << 60).orElseThrow())
                .contains("MB are free in " + dirs.snapshotFiles());
    }
}
