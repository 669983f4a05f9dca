package zabra.cli.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.tools.aot.CacheFile;

final class BackgroundTrainingTest {
    /** For a launcher whose JVM refuses the cache. Only the training gets the argument aot. */
    private static final String DAMAGED = "[ $1 = aot ] || exit 1; ";

    @TempDir private Path directory;
    private String cacheName = "zabra-1.aot";
    private boolean offered;
    private Optional<String> objection = Optional.empty();

    private BackgroundTraining training(String script) throws IOException {
        Path launcher = Files.createTempFile(directory, "zabra", "");
        Files.writeString(launcher, "#!/bin/sh\ncd '" + directory + "'\n" + script + "\n");
        assertThat(launcher.toFile().setExecutable(true)).isTrue();
        return new BackgroundTraining(
                new BackgroundTraining.Request(
                        launcher,
                        new CacheFile(cache()),
                        offered,
                        "",
                        directory.resolve("private")),
                _ -> objection);
    }

    private Path cache() {
        return directory.resolve(cacheName);
    }

    private Path output() {
        return directory.resolve(cacheName + ".log");
    }

    @Test
    void theTrainingGetsNoVariableOfTheServerAndLeavesNoOutputAndNoUnusedCache() throws Exception {
        Path unused = Files.createFile(directory.resolve("zabra-1.jsa"));
        assertThat(training("echo $1 >arguments; env >variables").train()).isEmpty();

        assertThat(directory.resolve("arguments")).hasContent("aot");
        assertThat(Files.readAllLines(directory.resolve("variables")))
                .contains("ZK_SERVER_HEAP=512", "ZABRA_AOT_FILE=" + cache())
                .allMatch(line ->
                        line.matches(
                                "(PATH|LANG|LC_.*|ZABRA_(JAVA_HOME|NO_BUILD|AOT_FILE)|ZK_SERVER_HEAP"
                                    + "|PWD|OLDPWD|SHLVL|_)=.*"));
        assertThat(output()).doesNotExist();
        assertThat(unused).doesNotExist();
    }

    @Test
    void aFailedOrKilledTrainingIsRepeatedOnlyWhenItsOutputIsOld() throws Exception {
        assertThat(training("echo no room; exit 1").train())
                .contains("the training has failed, and " + output() + " says why");
        BackgroundTraining early = training("touch repeated");
        early.train();
        early.cancel();
        assertThat(output()).hasContent("no room");
        assertThat(directory.resolve("repeated")).doesNotExist();

        Files.setLastModifiedTime(output(), FileTime.from(Instant.ofEpochSecond(1)));
        training("touch repeated").train();
        assertThat(directory.resolve("repeated")).exists();
    }

    @Test
    void aStopEndsTheTrainingAndAllowsAnotherOne() throws Exception {
        Path pipe = directory.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
        BackgroundTraining training = training("echo begun >pipe; exec cat");
        FutureTask<Optional<String>> end = new FutureTask<>(training::train);
        Thread.ofPlatform().start(end);
        assertThat(Files.readAllLines(pipe)).containsExactly("begun");
        training.cancel();

        assertThat(end.get()).isEmpty();
        assertThat(output()).doesNotExist();
    }

    @Test
    void noTrainingBeginsAfterAStopOrWithoutRoom() throws Exception {
        BackgroundTraining stopped = training("touch begun");
        stopped.cancel();
        assertThat(stopped.train()).isEmpty();
        objection = Optional.of("no room");
        assertThat(training("touch begun").train()).isEqualTo(objection);

        assertThat(directory.resolve("begun")).doesNotExist();
    }

    @Test
    void anIntactCacheIsNotMadeAgainEvenIfThisJvmHasRefusedIt() throws Exception {
        String script = "[ $1 != aot ] || touch begun";
        Files.createFile(cache());
        assertThat(training(script).train()).as("another server has made it").isEmpty();
        offered = true;
        assertThat(training(script).train().orElseThrow()).contains("has refused " + cache());

        assertThat(directory.resolve("begun")).doesNotExist();
    }

    @Test
    void aDamagedCacheIsMadeAgain() throws Exception {
        Files.createFile(cache());
        offered = true;
        assertThat(training(DAMAGED + "touch begun").train()).isEmpty();

        assertThat(directory.resolve("begun")).exists();
    }

    /** Root may write everywhere, but not into a missing directory. */
    @Test
    void thePrivateDirectoryGetsTheCacheIfLibCannotBeWritten() throws Exception {
        cacheName = "missing/zabra-1.aot";
        assertThat(training("touch \"$ZABRA_AOT_FILE\"").train()).isEmpty();

        assertThat(directory.resolve("private/zabra-1.aot")).exists();
    }
}
