package zabra.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

final class DurableFilesTest {
    private static final DurableFiles.Content NEW =
            out -> out.write("new".getBytes(StandardCharsets.UTF_8));

    @TempDir Path directory;

    private Path old(String name, String mode) throws IOException {
        Path file = Files.writeString(directory.resolve(name), "old");
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
    }

    private static String mode(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }

    @Test
    void keepsOwnerAndMode() throws IOException {
        Path file = old("zoo.cfg", "rw-rw----");
        if (System.getProperty("user.name").equals("root")) {
            Files.setAttribute(file, "unix:uid", 1234);
            Files.setAttribute(file, "unix:gid", 5678);
        }
        var before = Files.readAttributes(file, "unix:uid,gid,mode");

        DurableFiles.replace(file, NEW);
        DurableFiles.replaceLike(file, directory.resolve("copy"), NEW);
        DurableFiles.replace(new FileSystemDisk(directory, false), "copy", new byte[] {'1'});

        assertThat(file).hasContent("new");
        assertThat(directory.resolve("copy")).hasContent("1");
        assertThat(files()).hasSize(2);
        for (Path each : files()) {
            assertThat(Files.readAttributes(each, "unix:uid,gid,mode")).isEqualTo(before);
        }
    }

    @Test
    void nobodyElseCanOpenTheTemporaryFile() throws IOException {
        Path file = old("zoo.cfg", "rw-------");
        DurableFiles.replace(
                file,
                _ -> {
                    assertThat(files()).hasSize(2);
                    for (Path each : files()) {
                        assertThat(mode(each)).isEqualTo("rw-------");
                    }
                });
        DurableFiles.replacePrivately(old("open", "rw-r--r--"), NEW);
        assertThat(mode(directory.resolve("open"))).isEqualTo("rw-------");
    }

    @Test
    void aFailureLeavesTheOldFileAndNoOther() throws IOException {
        Path file = old("zoo.cfg", "rw-r--r--");
        assertThatThrownBy(() ->
                        DurableFiles.replace(
                                file,
                                out -> {
                                    out.write(new byte[100_000]);
                                    throw new IOException("full");
                                }))
                .hasMessage("full");
        assertThat(file).hasContent("old");
        assertThat(files()).containsExactly(file);
    }

    @Test
    void removesWhatACrashLeft() throws IOException {
        Path file = old("zoo.cfg", "rw-r--r--");
        Files.setLastModifiedTime(old(".zoo.cfg.123.tmp", "rw-------"), FileTime.fromMillis(1));
        Path other = old(".zoo.cfg.dynamic.123.tmp", "rw-------");
        Files.setLastModifiedTime(other, FileTime.fromMillis(1));
        DurableFiles.replace(file, NEW);
        assertThat(files()).containsExactlyInAnyOrder(file, other);
    }

    @Test
    void twoWritersOfOneFileBothSucceed() throws IOException {
        Path file = old("zoo.cfg", "rw-r--r--");
        DurableFiles.replace(
                file,
                out -> {
                    DurableFiles.replace(file, _ -> {});
                    NEW.writeTo(out);
                });
        assertThat(file).hasContent("new");
    }

    @Test
    void aLinkStays() throws IOException {
        Path link = Files.createSymbolicLink(directory.resolve("link"), Path.of("target"));
        DurableFiles.replace(link, _ -> {});
        DurableFiles.replace(link, NEW);
        assertThat(link).isSymbolicLink();
        assertThat(directory.resolve("target")).hasContent("new");
    }

    @Test
    void aCopyDoesNotFollowALink() throws IOException {
        Path other = old("other", "rw-------");
        Path link = Files.createSymbolicLink(directory.resolve("zoo.cfg.bak"), other);
        DurableFiles.replaceLike(old("zoo.cfg", "rw-r-----"), link, NEW);
        assertThat(other).hasContent("old");
        assertThat(link).hasContent("new");
    }

    private List<String> syncFailingAt(Path parent, IOException failure) throws IOException {
        List<String> warnings = new ArrayList<>();
        DurableFiles.syncWithParents(
                Files.createDirectories(parent.resolve("data")),
                warnings::add,
                each -> {
                    if (Files.isSameFile(each, parent)) {
                        throw failure;
                    }
                });
        return warnings;
    }

    @Test
    void aParentWhoseDiskFailsIsAnError() {
        IOException failure =
                new FileSystemException(directory.toString(), null, "Input/output error");
        assertThatThrownBy(() -> syncFailingAt(directory, failure)).isSameAs(failure);
    }

    @Test
    void aParentThatMayBeChangedButNotSyncedCausesAWarning() throws IOException {
        for (IOException denial :
                List.of(
                        new AccessDeniedException(directory.toString()),
                        new FileSystemException(
                                directory.toString(), null, "Operation not permitted"))) {
            assertThat(syncFailingAt(directory, denial))
                    .singleElement()
                    .asString()
                    .startsWith("Cannot sync " + directory);
        }
    }

    /** The file system of the processes has no sync of directories. */
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs /proc")
    void aFileSystemWithoutASyncOfDirectoriesWorksWithAWarning() throws IOException {
        Path odd = Path.of("/proc/self/fd");
        DurableFiles.syncWithParents(odd, warning -> fail(warning));
        assertThat(DurableFiles.syncWarning(odd).orElseThrow()).contains("cannot sync directories");
        assertThat(DurableFiles.syncWarning(directory)).isEmpty();
    }

    /** The paths that were synced, in order. Only the JVM's flight recorder can see a sync. */
    private List<String> synced(Executable action) throws Throwable {
        Path events = directory.resolve("events.jfr");
        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withThreshold(Duration.ZERO);
            recording.start();
            action.execute();
            recording.stop();
            recording.dump(events);
        }
        return RecordingFile.readAllEvents(events).stream()
                .sorted(Comparator.comparing(RecordedEvent::getStartTime))
                .map(event -> event.getString("path"))
                .filter(path -> path != null && path.startsWith(directory.toString()))
                .map(path -> path.replace(directory.toString(), "dir").replaceAll("\\d+", "N"))
                .toList();
    }

    @Test
    void syncsTheFileUnderItsFirstNameAndThenTheDirectory() throws Throwable {
        Path file = old("zoo.cfg", "rw-r--r--");
        assertThat(
                        synced(() -> {
                            DurableFiles.replace(file, NEW);
                            DurableFiles.rename(file, directory.resolve("moved"));
                        }))
                .containsExactly("dir/.zoo.cfg.N.tmp", "dir", "dir/zoo.cfg", "dir");
    }

    /** The directories of procfs answer a sync with EINVAL. */
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs /proc")
    void onlyADirectoryMayLackASync() throws IOException {
        assertThat(DurableFiles.sync(Path.of("/proc"))).isFalse();
        assertThatThrownBy(() -> DurableFiles.sync(Path.of("/proc/version")))
                .hasMessageStartingWith("/proc/version: ");
    }
}
