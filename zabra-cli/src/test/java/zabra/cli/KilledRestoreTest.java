package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.server.ZabraServer;
import zabra.server.config.DataDirs;
import zabra.tools.data.DirectorySwap;

/** The directories are as a kill leaves them after each rename, and the command runs again. */
@Tag("slow")
final class KilledRestoreTest {
    @TempDir Path home;
    private Path data;
    private Path log;
    private String config;

    @BeforeEach
    void runAServer() throws Exception {
        data = home.resolve("data");
        log = home.resolve("log");
        try (ZabraServer server =
                TestServer.start(data, "dataLogDir=" + log, "preAllocSize=1024")) {
            assertThat(
                            Run.of(
                                            "create",
                                            "/a",
                                            "1",
                                            "--server",
                                            "127.0.0.1:" + server.clientPort())
                                    .code())
                    .isZero();
        }
        Files.writeString(data.resolve("myid"), "1");
        config =
                Files.writeString(
                                home.resolve("zoo.cfg"),
                                "initLimit=5\n"
                                        + "syncLimit=5\n"
                                        + "standaloneEnabled=false\n"
                                        + "server.1=127.0.0.1:1:2;3\n"
                                        + "dataDir="
                                        + data
                                        + "\ndataLogDir="
                                        + log
                                        + "\n")
                        .toString();
    }

    private Run restore() {
        return Run.of(
                "restore",
                config,
                "--replace",
                "--from",
                config,
                "--until",
                "0x2",
                "--epoch",
                "2000");
    }

    /** Does the first renames of a restore, whose new files are of no use. */
    private void killAfter(int renames) throws IOException {
        for (Path directory : List.of(data, log)) {
            Files.createFile(
                    Files.createDirectory(directory.resolve("version-2.restoring"))
                            .resolve("part"));
        }
        Files.createDirectories(data.resolve("saving.tmp/version-2"));
        if (renames >= 1) {
            Files.move(data.resolve("version-2"), data.resolve("version-2.replaced"));
        }
        if (renames >= 2) {
            Files.move(log.resolve("version-2"), log.resolve("version-2.replaced"));
        }
        if (renames >= 3) {
            Files.move(log.resolve("version-2.restoring"), log.resolve("version-2"));
        }
    }

    private static List<String> names(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }

    private void assertFinished(Run run) throws IOException {
        assertThat(run.code()).as(run.err()).isZero();
        assertThat(names(data)).containsExactlyInAnyOrder("myid", "saved-1", "version-2");
        assertThat(names(log)).containsExactly("version-2");
        assertThat(names(data.resolve("saved-1/version-2"))).contains("snapshot.0", "log.1");
        assertHasZnode();
    }

    private void assertHasZnode() {
        Path export = home.resolve("export");
        assertThat(Run.of("export", "/a", "--from", config, "--output", export.toString()).code())
                .isZero();
        assertThat(export).content().contains("\"data\":\"1\"");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void aRestoreFinishes(int renames) throws IOException {
        killAfter(renames);
        assertFinished(restore());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void aRescueFinishes(int renames) throws IOException {
        killAfter(renames);
        assertFinished(Run.of("rescue", config, "--yes"));
    }

    @Test
    void aRestoreThatHasReplacedItsOwnSourceFinishes() throws IOException {
        Run first = restore();
        Files.createDirectory(data.resolve("version-2.replaced"));
        Run second = restore();
        assertFinished(second);
        assertThat(second.out()).endsWith(first.out().lines().toList().getLast() + "\n");
    }

    @Test
    void theArchiveThatAKilledRestoreHasUnpackedIsDeleted() throws IOException {
        Files.createFile(
                Files.createDirectory(data.resolve("zabra-unpacked42")).resolve("snapshot.1"));

        assertFinished(restore());
    }

    @Test
    void aSavedDirectoryWithoutALogIsComplete() {
        assertThat(restore().code()).isZero();
        assertThat(restoreFrom("saved-1", "3000").code()).isZero();

        Run run = restoreFrom("saved-2", "4000");

        assertThat(run.code()).as(run.err()).isZero();
        assertHasZnode();
    }

    private Run restoreFrom(String saved, String epoch) {
        String from = data.resolve(saved).toString();
        return Run.of("restore", config, "--replace", "--from", from, "--epoch", epoch);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void theCheckFailsAsTheStartDoes(int renames) throws IOException {
        killAfter(renames);

        Run run = Run.of("server", "--check", config);

        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err()).contains("zabra restore was interrupted");
    }

    @ParameterizedTest
    @ValueSource(strings = {"data", "log"})
    void aLinkToAnotherDiskIsNotReplaced(String directory) throws IOException {
        Path version = home.resolve(directory).resolve("version-2");
        Path disk = Files.move(version, home.resolve("disk"));
        Files.createSymbolicLink(version, disk);
        List<String> before = names(disk);

        for (Run run : List.of(restore(), Run.of("rescue", config, "--yes"))) {
            assertThat(run.code()).isEqualTo(1);
            assertThat(run.err()).contains(version + " is a symbolic link");
        }

        assertThat(version).isSymbolicLink();
        assertThat(names(disk)).containsExactlyInAnyOrderElementsOf(before);
        assertThat(names(data)).containsExactlyInAnyOrder("myid", "version-2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"version-2.restoring", "version-2.replaced", "saving.tmp"})
    void theCleanupFollowsNoLink(String name) throws IOException {
        Path other = Files.createDirectories(home.resolve("other/version-2"));
        Path file = Files.createFile(other.resolve("file"));
        Files.createSymbolicLink(
                data.resolve(name), name.equals("saving.tmp") ? other.getParent() : other);

        assertFinished(restore());

        assertThat(file).exists();
    }

    /** An earlier release put the snapshots back first. */
    @Test
    void logsThatAreNotBackYetAreNotDeleted() throws IOException {
        Files.move(log.resolve("version-2"), log.resolve("version-2.replaced"));

        assertFinished(restore());
    }

    /** A kill after the last rename leaves old directories, beside which a server runs. */
    @Test
    void logsThatAServerHasUsedAreNotTakenForThoseOfAKilledRestore() throws IOException {
        Files.createDirectory(data.resolve("version-2.replaced"));
        Files.createDirectory(log.resolve("version-2.replaced"));
        Files.move(data.resolve("version-2"), data.resolve("damaged"));

        Run run = restore();

        assertThat(log.resolve("version-2/log.1")).exists();
        assertThat(data.resolve("version-2")).doesNotExist();
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).contains("a server has used", "version-2.replaced");
    }

    /** Old snapshots with the new logs would start without the writes of the old logs. */
    @Test
    void theWayBackIncludesTheLogs() throws IOException {
        killAfter(3);
        assertThatThrownBy(new DataDirs(data, log, true)::verify)
                .hasMessageContaining(log.resolve("version-2.replaced").toString());
    }

    /** No server starts if somebody has copied the logs to their directory, and not moved them. */
    @Test
    void twoFilesWithOneNameAreBothSaved() throws IOException {
        Files.writeString(data.resolve("version-2/log.1"), "older");
        long size = Files.size(log.resolve("version-2/log.1"));

        assertFinished(restore());

        assertThat(data.resolve("saved-1/version-2/log.1")).hasSize(size);
        assertThat(data.resolve("saved-1/version-2/dataDir-log.1")).hasContent("older");
    }

    /** Root owns the directory of a volume, and the server writes there through its group. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void rootLeavesTheFilesToTheServer(boolean ownsDirectory) throws IOException {
        assumeTrue(Files.getAttribute(home, "unix:uid").equals(0), "only root gives files away");
        Path version = data.resolve("version-2");
        Files.setAttribute(version, "unix:uid", ownsDirectory ? 1001 : 0);
        for (String name : names(version)) {
            Files.setAttribute(version.resolve(name), "unix:uid", 1001);
            Files.setAttribute(version.resolve(name), "unix:gid", 1002);
        }

        // This directory makes the first attempt fail.
        Files.createDirectory(data.resolve("saving.tmp"));
        Files.createFile(Files.createDirectory(data.resolve("saving.tmp/other")).resolve("file"));
        assertThat(restore().code()).isEqualTo(1);
        assertThat(Files.getAttribute(version.resolve("zabra.lock"), "unix:uid")).isEqualTo(1001);

        DirectorySwap.delete(data.resolve("saving.tmp/other"));
        assertFinished(restore());
        for (String name : names(version)) {
            assertThat(Files.readAttributes(version.resolve(name), "unix:uid,gid"))
                    .containsEntry("uid", 1001)
                    .containsEntry("gid", 1002);
        }
    }

    @Test
    void aDryRunSaysWhatHappenedAndChangesNothing() throws IOException {
        killAfter(1);
        assertThat(Run.of("restore", config, "--from", config, "--dry-run").err())
                .contains("was interrupted");
        assertThat(data.resolve("version-2")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void modesStay(boolean rescue) throws IOException {
        Path version = data.resolve("version-2");
        Files.setPosixFilePermissions(version, PosixFilePermissions.fromString("rwxr-x---"));
        Files.setPosixFilePermissions(
                version.resolve("snapshot.0"), PosixFilePermissions.fromString("rw-------"));
        assertFinished(rescue ? Run.of("rescue", config, "--yes") : restore());
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(version)))
                .isEqualTo("rwxr-x---");
        for (String name : names(version)) {
            assertThat(
                            PosixFilePermissions.toString(
                                    Files.getPosixFilePermissions(version.resolve(name))))
                    .isEqualTo("rw-------");
        }
    }
}
