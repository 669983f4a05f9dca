package zabra.server.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.server.config.DataDirs;

final class MissingLogTest {
    @TempDir Path volume;

    @ParameterizedTest
    @CsvSource({
        // The directory of the log was deleted, or is not mounted.
        "snapshot.0 zabra.lock, '', snapshot.0",
        // Somebody deleted log.*, or ZooKeeper's log.
        "snapshot.0 snapshot.5 zabra.lock, zabra.lock, snapshot.5",
        "snapshot.9 snapshot.10, '', snapshot.10",
        "snapshot.0 snapshot.100000005 snapshot.200000000, '', snapshot.200000000",
        // One state in two forms.
        "snapshot.5 snapshot.5.gz, '',",
        // No writes yet, a copy from the leader, a restored snapshot, and a new ZooKeeper.
        "snapshot.0 zabra.lock, zabra.lock,",
        "snapshot.100000005 zabra.lock, zabra.lock,",
        "snapshot.100000005, '',",
        "snapshot.0 snapshot.100000000, '',",
        // The log was moved without its lock file.
        "snapshot.0 snapshot.5 zabra.lock, log.1,",
        "zabra.lock, '',"
    })
    void checkAndStartWarnOnlyIfALogHasExisted(String data, String log, String snapshot)
            throws IOException {
        DataDirs dirs = new DataDirs(volume.resolve("data"), volume.resolve("log"), true);
        create(dirs.snapshotFiles(), data);
        create(dirs.logFiles(), log);
        List<String> warnings = new ArrayList<>();

        DataVolumes.check(dirs, warnings::add);
        DirectoryLocks.take(dirs, warnings::add).close();

        assertThat(warnings)
                .hasSize(snapshot == null ? 0 : 2)
                .allMatch(text -> text.contains("log is missing") && text.contains(snapshot + ","));
    }

    @ParameterizedTest
    @CsvSource({"1, true", "-1, false"})
    void aClientThatWroteAfterTheOnlySnapshotShowsThatALogHasExisted(long later, boolean warns)
            throws IOException {
        DataDirs dirs = new DataDirs(volume, volume, true);
        create(dirs.snapshotFiles(), "snapshot.0 zabra.lock");
        long written = 1_700_000_000_000L;
        Files.setLastModifiedTime(
                dirs.snapshotFiles().resolve("snapshot.0"), FileTime.fromMillis(written));
        Files.writeString(
                dirs.snapshotFiles().resolve("sessions.jsonl"),
                """
                {"session":"0x1","time":"%s","address":"10.0.0.1:5","identities":[]}
                """
                        .formatted(Instant.ofEpochMilli(written + later)));
        List<String> warnings = new ArrayList<>();

        DataVolumes.check(dirs, warnings::add);

        assertThat(warnings).hasSize(warns ? 1 : 0);
    }

    @Test
    void anUnreadableFileOfSessionsDoesNotStopTheStart() throws IOException {
        DataDirs dirs = new DataDirs(volume, volume, true);
        create(dirs.snapshotFiles(), "snapshot.0");
        Files.createDirectory(dirs.snapshotFiles().resolve("sessions.jsonl"));
        List<String> warnings = new ArrayList<>();

        DataVolumes.check(dirs, warnings::add);

        assertThat(warnings).isEmpty();
    }

    private static void create(Path directory, String names) throws IOException {
        for (String name : names.isEmpty() ? new String[0] : names.split(" ", -1)) {
            Files.createFile(Files.createDirectories(directory).resolve(name));
        }
    }
}
