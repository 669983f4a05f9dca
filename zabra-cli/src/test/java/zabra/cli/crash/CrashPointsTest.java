package zabra.cli.crash;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Runs {@link CrashSearch} on the shipped code, and on copies with a planted bug. */
@Tag("slow")
final class CrashPointsTest {
    private static final CrashPoints.Depth QUICK = new CrashPoints.Depth(3, 0, 0);

    /**
     * @param source the module and the file
     * @param job the one that must break
     * @param report a part of what the search must print
     */
    record Bug(String source, String right, String wrong, String job, String report) {}

    /** Earlier releases replaced {@code zoo.cfg} in this way. */
    private static final Bug UNSYNCED_CONFIG =
            new Bug(
                    "server/config/ConfigUpdate",
                    """
                            DurableFiles.replaceLike(
                                    like, target, out -> out.write(text.getBytes(StandardCharsets.ISO_8859_1)));
                    """,
                    """
                    Path temporary = target.resolveSibling(target.getFileName() + ".tmp");
                    Files.writeString(temporary, text, StandardCharsets.ISO_8859_1);
                    Files.move(temporary, target, java.nio.file.StandardCopyOption.REPLACE_EXISTING);
                    """,
                    "members-first",
                    "the power fails");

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

    @Test
    void findsAConfigurationThatIsNotSynced() throws Exception {
        findsAPlantedBug(UNSYNCED_CONFIG);
    }

    /** Each takes one step out of the product. */
    static final List<Bug> BUGS =
            List.of(
                    new Bug(
                            "storage/DurableFiles",
                            "}\n                channel.force(true);",
                            "}",
                            "members-first",
                            "write /conf/.zoo.cfg"),
                    new Bug(
                            "storage/DurableFiles",
                            "sync(file.getParent());",
                            "",
                            "members-next",
                            "rename /conf/.zoo.cfg"),
                    new Bug(
                            "server/config/ConfigUpdate",
                            "DurableFiles.sync(place.getParent());",
                            "",
                            "members-next",
                            "run 2 succeeds"),
                    new Bug(
                            "server/data/DirectoryLocks",
                            "DurableFiles.syncWithParents(directory);",
                            "",
                            "first-copy",
                            "create /data/zk/version-2"),
                    new Bug(
                            "server/data/DirectoryLocks",
                            "DurableFiles.syncWithParents(directory);",
                            "",
                            "restore-empty",
                            "a server starts with"),
                    new Bug(
                            "tools/data/RestoreTool",
                            "DurableFiles.syncWithParents(version.getParent());",
                            "",
                            "restore-empty\\+log",
                            "create /log"),
                    new Bug(
                            "tools/data/RestoreTool",
                            "removeUnpacked(dirs.data());",
                            "",
                            "restore-new-epoch",
                            "zabra-unpacked"),
                    new Bug(
                            "tools/data/DirectorySwap",
                            "DurableFiles.sync(version.toAbsolutePath().getParent());",
                            "",
                            "restore-empty",
                            "delete /data/zk/version-2.replaced"),
                    new Bug(
                            "tools/data/SavedFiles",
                            "DurableFiles.sync(version);",
                            "",
                            "restore-archive",
                            "link /data/zk/saving.tmp"),
                    new Bug(
                            "tools/data/RestoreTool",
                            "last.isPresent() && isUnused(last.get())",
                            "false",
                            "restore-archive",
                            "The way back leads to"),
                    new Bug(
                            "tools/backup/Retention",
                            "store.objects().sync(series.name());",
                            "",
                            "retention-objects",
                            "is missing, up to"),
                    new Bug(
                            "tools/backup/Merger",
                            "byte[] bytes = LogContent.join(run, from, this::read);",
                            "byte[] bytes = LogContent.join(run, from, this::read);"
                                    + " store.objects().delete(last.key());",
                            "backup-merge",
                            "is missing, up to"),
                    new Bug(
                            "tools/backup/SeriesWriter",
                            "store.objects().sync(series.name());",
                            "",
                            "backup-busy",
                            "not the new state"),
                    new Bug(
                            "storage/Snapshots",
                            "disk.syncDirectory();",
                            "",
                            "purge",
                            "delete /data/zk/version-2/"),
                    new Bug(
                            "storage/DamagedData",
                            "mark.sync();\n        }\n        snapshots.syncDirectory();",
                            "}",
                            "repair",
                            "repairing"));

    @ParameterizedTest
    @FieldSource("BUGS")
    @Tag("soak")
    void findsAPlantedBug(Bug bug) throws Exception {
        String module = bug.source().substring(0, bug.source().indexOf('/'));
        Path original =
                Path.of("../zabra-" + module, "src/main/java/zabra", bug.source() + ".java");
        String source = Files.readString(original);
        assertThat(source).containsOnlyOnce(bug.right());
        Path changed =
                Files.writeString(
                        planted.resolve(original.getFileName()),
                        source.replace(bug.right(), bug.wrong()));
        String[] arguments = {"-proc:none", "-d", planted.toString(), changed.toString()};
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();

        assertThat(String.join("\n", search(bug.job(), QUICK))).contains(" BREAKS: ", bug.report());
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
