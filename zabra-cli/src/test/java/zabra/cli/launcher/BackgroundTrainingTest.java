package zabra.cli.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BackgroundTrainingTest {
    @TempDir private Path directory;
    private final Map<Path, Long> freeBytes = new HashMap<>();

    private BackgroundTraining training(String script) throws IOException {
        Path launcher = Files.createTempFile(directory, "zabra", "");
        Files.writeString(launcher, "#!/bin/sh\ncd '" + directory + "'\n" + script + "\n");
        assertThat(launcher.toFile().setExecutable(true)).isTrue();
        return new BackgroundTraining(
                launcher, cache(), disk -> freeBytes.getOrDefault(disk, Long.MAX_VALUE));
    }

    private Path cache() {
        return directory.resolve("zabra-1.aot");
    }

    private Path output() {
        return directory.resolve("zabra-1.aot.log");
    }

    @Test
    void theTrainingGetsNoVariableOfTheServerAndLeavesNoOutput() throws IOException {
        training("echo $1 >arguments; env >variables").start().join();

        assertThat(directory.resolve("arguments")).hasContent("aot");
        assertThat(Files.readAllLines(directory.resolve("variables")))
                .contains("ZK_SERVER_HEAP=512")
                .allMatch(line ->
                        line.matches(
                                "(PATH|ZABRA_JAVA_HOME|ZK_SERVER_HEAP|PWD|OLDPWD|SHLVL|_)=.*"));
        assertThat(output()).doesNotExist();
    }

    @Test
    void aFailedTrainingKeepsItsOutputAndIsNotRepeated() throws IOException {
        training("echo no room; exit 1").start().join();
        training("touch repeated").start().join();

        assertThat(output()).hasContent("no room");
        assertThat(directory.resolve("repeated")).doesNotExist();
    }

    @Test
    void aStopEndsTheTrainingAndAllowsAnotherOne() throws IOException {
        BackgroundTraining training = training("exec cat");
        CompletableFuture<?> end = training.start();
        training.cancel();
        end.join();

        assertThat(output()).doesNotExist();
    }

    @Test
    void noTrainingBeginsAfterAStop() throws IOException {
        BackgroundTraining training = training("touch begun");
        training.cancel();
        training.start().join();

        assertThat(directory.resolve("begun")).doesNotExist();
    }

    @Test
    void noTrainingBeginsIfAnotherServerHasMadeTheCacheMeanwhile() throws IOException {
        BackgroundTraining training = training("touch begun");
        Files.createFile(cache());
        training.start().join();

        assertThat(directory.resolve("begun")).doesNotExist();
    }

    @Test
    void aNearlyFullDiskPreventsTheTrainingUntilThereIsRoom() throws IOException {
        for (Path disk : List.of(Path.of("/tmp"), directory)) {
            freeBytes.put(disk, 100L << 20);
            training("touch begun").start().join();
            assertThat(directory.resolve("begun")).as("%s", disk).doesNotExist();
            freeBytes.clear();
        }

        training("touch begun").start().join();
        assertThat(directory.resolve("begun")).exists();
    }

    @Test
    void aMemoryLimitOrLittleFreeMemoryPreventsTheTraining() {
        String meminfo = "MemTotal:        8388608 kB\nMemAvailable:    %d kB\n";

        assertThat(BackgroundTraining.hasFreeMemory(meminfo.formatted(3 << 20), 8L << 30)).isTrue();
        assertThat(BackgroundTraining.hasFreeMemory(meminfo.formatted(3 << 20), 4L << 30))
                .isFalse();
        assertThat(BackgroundTraining.hasFreeMemory(meminfo.formatted(1 << 20), 8L << 30))
                .isFalse();
        assertThat(BackgroundTraining.hasFreeMemory("", 8L << 30)).isFalse();
    }

    @Test
    void aCpuQuotaPreventsTheTraining() {
        String cpuinfo = "processor\t: 0\nmodel\t: 1\n\nprocessor\t: 1\n";

        assertThat(BackgroundTraining.hasAllCores(cpuinfo, 2)).isTrue();
        assertThat(BackgroundTraining.hasAllCores(cpuinfo, 1)).isFalse();
    }
}
