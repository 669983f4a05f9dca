package zabra.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import zabra.conventions.bad.ReplacesFiles;

/** Only {@code DurableFiles} replaces files, so that a power cut never leaves one empty. */
final class FileWritesTest {
    private static final String INSTEAD = "use zabra.storage.DurableFiles";

    private static final List<Bans> RENAMES =
            List.of(
                    Bans.calls("java.nio.file.Files", INSTEAD, "move"),
                    Bans.calls("java.io.File", INSTEAD, "renameTo"),
                    Bans.calls("java.nio.file.StandardCopyOption", INSTEAD, "REPLACE_EXISTING"));

    private static final List<Bans> WRITES =
            List.of(
                    Bans.calls(
                            "java.nio.file.Files",
                            INSTEAD,
                            "write",
                            "writeString",
                            "newOutputStream",
                            "newBufferedWriter"),
                    Bans.calls("java.nio.file.StandardOpenOption", INSTEAD, "WRITE", "APPEND"),
                    new Bans(
                            "a stream to a file",
                            INSTEAD,
                            access ->
                                    access.getTarget()
                                            .getFullName()
                                            .matches(
                                                    "java\\.io\\.(FileOutputStream|FileWriter"
                                                            + "|RandomAccessFile|Print\\w+)"
                                                            + "\\.<init>\\(java\\.(lang\\.String"
                                                            + "|io\\.File)\\b.*")));

    /**
     * The function itself, and the disk of the log and the snapshots, which have own steps. A
     * socket has no content that a crash could lose.
     */
    private static final Set<String> MAY_RENAME =
            Set.of(
                    "zabra.storage.DurableFiles",
                    "zabra.storage.FileSystemDisk",
                    "zabra.network.client.LocalSocket");

    /** These classes replace nothing that a server or a later command needs. */
    private static final Set<String> MAY_WRITE =
            Set.of(
                    // They lock a file, append to one, or make one that must not exist yet.
                    "zabra.storage.DirectoryLock",
                    "zabra.server.telemetry.audit.SessionFile",
                    "zabra.tools.aot.CacheFile",
                    "zabra.tools.aot.TrainingDirectory",
                    "zabra.tools.canary.StateLock",
                    "zabra.tools.files.LogTool",
                    "zabra.tools.status.Bundle",
                    "zabra.tools.subtree.Export",
                    // They write where the user says, which may be a pipe or a device.
                    "zabra.cli.bench.BenchCommand",
                    "zabra.cli.shell.ReadCommands",
                    // It writes to /dev/full, to learn the text of that error.
                    "zabra.storage.NoRoomException",
                    // They write temporary files.
                    "zabra.bench.load.GroupCommit",
                    "zabra.server.data.UploadedSnapshot",
                    "zabra.testkit.IsolatedHost",
                    "zabra.testkit.ServerSlot",
                    "zabra.tools.aot.TrainingServer",
                    "zabra.tools.data.InputFile",
                    "zabra.tools.history.SortedRuns");

    @Test
    void nothingElseRenamesFiles() {
        assertThat(outside(MAY_RENAME).flatMap(type -> Bans.violations(type, RENAMES))).isEmpty();
    }

    @Test
    void nothingElseWritesFiles() {
        assertThat(
                        outside(MAY_RENAME)
                                .filter(type -> !MAY_WRITE.contains(Zabra.outerName(type)))
                                .flatMap(type -> Bans.violations(type, WRITES)))
                .isEmpty();
    }

    @Test
    void eachWayIsFound() {
        JavaClass planted = new ClassFileImporter().importClass(ReplacesFiles.class);
        assertThat(Bans.violations(planted, RENAMES)).hasSize(3);
        assertThat(Bans.violations(planted, WRITES)).hasSize(3);
    }

    private static Stream<JavaClass> outside(Set<String> names) {
        return Zabra.classes().stream().filter(type -> !names.contains(Zabra.outerName(type)));
    }
}
