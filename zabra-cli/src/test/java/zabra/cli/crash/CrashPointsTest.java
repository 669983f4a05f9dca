package zabra.cli.crash;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.fixtures.PlantedBug;

/** Runs {@link CrashSearch} on the shipped code, and on copies with a planted bug. */
@Tag("slow")
final class CrashPointsTest {
    private static final CrashPoints.Depth QUICK = new CrashPoints.Depth(3, 0, 0);

    @TempDir Path planted;

    @Test
    void someJobsSurviveEachCrashPoint() throws Exception {
        String jobs =
                "members-first|backup-first|backup-merge|retention-objects|purge|restore-empty";
        assertThat(search(jobs, QUICK)).hasSize(6).allMatch(line -> line.contains(" holds: "));
    }

    @Test
    @Tag("soak")
    void allJobsSurviveEachCrashPoint() throws Exception {
        int secondRuns = Integer.getInteger("crash.secondRuns", 2);
        assertThat(
                        search(
                                System.getProperty("crash.jobs", ".*"),
                                new CrashPoints.Depth(6, 2, secondRuns)))
                .isNotEmpty()
                .allMatch(line -> line.contains(" holds: "));
    }

    /** Earlier releases replaced {@code zoo.cfg} in this way. */
    @Test
    void findsAConfigurationThatIsNotSynced() throws Exception {
        findsAPlantedBug("zoo.cfg is replaced without a sync", "members-first", "the power fails");
    }

    /**
     * Each bug takes one step out of the product.
     *
     * @param job the one that must break
     * @param report a part of what the search must print
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    a replaced file is not synced; members-first; write /conf/.zoo.cfg
                    a rename is not synced; members-next; rename /conf/.zoo.cfg
                    a repeated update of the members syncs nothing; members-next; run 2 succeeds
                    a first copy lies in a directory that is not synced; first-copy; create /data/zk/version-2
                    a restore begins in a directory that is not synced; restore-empty; a server starts with
                    a restore does not sync the new directory of the log; restore-empty\\+log; create /log
                    unpacked files stay; restore-new-epoch; zabra-unpacked
                    a swap of directories is not synced; restore-empty; delete /data/zk/version-2.replaced
                    saved files are not synced; restore-archive; link /data/zk/saving.tmp
                    a repeated restore saves its own result; restore-archive; The way back leads to
                    the retention does not sync its deletes; retention-objects; is missing, up to
                    a merge deletes a piece too early; backup-merge; is missing, up to
                    a backup does not sync its series; backup-busy; not the new state
                    a purge does not sync its deletes; purge; delete /data/zk/version-2/
                    the mark of a repair is not synced; repair; repairing
                    """)
    @Tag("soak")
    void findsAPlantedBug(String bug, String job, String report) throws Exception {
        PlantedBug.named(bug).compile(planted);
        assertThat(String.join("\n", search(job, QUICK))).contains(" BREAKS: ", report);
    }

    /** A JVM gets its default file system when it starts, so the search needs its own. */
    private List<String> search(String jobs, CrashPoints.Depth depth)
            throws IOException, InterruptedException {
        Process process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-ea",
                                "-Xmx512m",
                                "-XX:+UseSerialGC",
                                depth.equals(QUICK)
                                        ? "-XX:TieredStopAtLevel=1"
                                        : "-XX:TieredStopAtLevel=4",
                                SimulatedFiles.JVM_OPTION,
                                "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider",
                                "-Dslf4j.internal.verbosity=WARN",
                                "-cp",
                                planted
                                        + File.pathSeparator
                                        + System.getProperty("java.class.path"),
                                CrashSearch.class.getName(),
                                jobs,
                                Integer.toString(depth.unsyncedMax()),
                                Integer.toString(depth.randomCuts()),
                                Integer.toString(depth.secondRuns()))
                        .redirectError(planted.resolve("err").toFile())
                        .start();
        try {
            String out =
                    new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            System.out.print(out);
            assertThat(process.waitFor()).as(Files.readString(planted.resolve("err"))).isZero();
            return out.lines().toList();
        } finally {
            process.destroyForcibly();
        }
    }
}
