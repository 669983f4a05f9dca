package zabra.cli.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TrainingRoomTest {
    @TempDir private Path directory;

    @Test
    void aMemoryLimitOrLittleFreeMemoryPreventsTheTraining() {
        String meminfo = "MemTotal:        8388608 kB\nMemAvailable:    %d kB\n";

        assertThat(TrainingRoom.memory(meminfo.formatted(3 << 20), 8L << 30)).isEmpty();
        assertThat(TrainingRoom.memory(meminfo.formatted(3 << 20), 4L << 30))
                .contains("the server has a memory limit");
        assertThat(TrainingRoom.memory(meminfo.formatted(1 << 20), 8L << 30))
                .contains("less than 2 GB of memory is free");
        assertThat(TrainingRoom.memory("", 8L << 30)).isPresent();
    }

    @Test
    void aCpuQuotaPreventsTheTraining() {
        String cpuinfo = "processor\t: 0\nmodel\t: 1\n\nprocessor\t: 1\n";

        assertThat(TrainingRoom.cores(cpuinfo, 2)).isEmpty();
        assertThat(TrainingRoom.cores(cpuinfo, 1)).contains("the server has a CPU limit");
    }

    @Test
    void aNearlyFullDiskPreventsTheTraining() {
        Path missing = directory.resolve("not/yet");
        for (Path full : List.of(Path.of("/tmp"), directory)) {
            assertThat(
                            TrainingRoom.disks(
                                    missing, disk -> disk.equals(full) ? 100L << 20 : 1L << 40))
                    .contains("less than 1 GB is free in " + full);
        }
        assertThat(TrainingRoom.disks(missing, _ -> 1L << 40)).isEmpty();
    }

    @Test
    void aDirectoryThatOthersCanChangeGetsNoCache() throws IOException {
        Path cache = directory.toRealPath().resolve("home/zabra");
        assertThat(TrainingRoom.privateDirectory(cache)).isEmpty();
        assertThat(cache).isEmptyDirectory();

        Files.setPosixFilePermissions(
                cache.getParent(), PosixFilePermissions.fromString("rwxrwxrwx"));
        assertThat(TrainingRoom.privateDirectory(cache))
                .contains("another user can write to " + cache.getParent());
        Files.setPosixFilePermissions(cache, PosixFilePermissions.fromString("rwxrwx---"));
        assertThat(TrainingRoom.privateDirectory(cache))
                .contains("another user can write to " + cache);
    }
}
