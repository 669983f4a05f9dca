package zabra.server.data;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import zabra.protocol.Zxid;
import zabra.server.audit.SessionFile;
import zabra.server.config.DataDirs;
import zabra.storage.DirectoryLock;
import zabra.storage.FileSystemDisk;
import zabra.storage.StoredHistory;

/**
 * Warns if the transaction log has been deleted or left behind. A single snapshot without a log is
 * also what a restore or a copy from the leader leaves, so that alone proves nothing.
 */
final class MissingLog {
    private MissingLog() {}

    /** Call it before the directories are locked, because the lock files are evidence. */
    static void check(DataDirs dirs, Consumer<String> warnings) throws IOException {
        Path data = dirs.snapshotFiles();
        Path logs = dirs.logFiles();
        if (!canList(data) || (Files.exists(logs) && !canList(logs))) {
            return;
        }
        List<StoredHistory.DataFile> snapshots = files(data).snapshots();
        if (snapshots.isEmpty() || (Files.exists(logs) && !files(logs).logs().isEmpty())) {
            return;
        }
        StoredHistory.DataFile newest = snapshots.getFirst();
        boolean emptied = wasLocked(data) && !wasLocked(logs);
        Path snapshot = data.resolve(newest.name());
        Instant written = Files.getLastModifiedTime(snapshot).toInstant();
        if (emptied || showWrites(snapshots) || clientWroteAfter(written, data)) {
            warnings.accept(
                    ("The transaction log is missing: %s has no log file. The server has only the"
                         + " data of %s, written at %s, and lacks all later writes. If dataLogDir"
                         + " is wrong or not mounted, stop the server and correct that. Otherwise a"
                         + " member of an ensemble gets these writes from the leader, and a single"
                         + " server needs a backup")
                            .formatted(logs, snapshot, written));
        }
    }

    /** A snapshot at the beginning of an epoch needs no write. */
    private static boolean showWrites(List<StoredHistory.DataFile> snapshots) {
        long oldest = snapshots.getLast().zxid();
        return snapshots.stream()
                .anyMatch(
                        snapshot -> snapshot.zxid() > oldest && Zxid.counter(snapshot.zxid()) > 0);
    }

    private static boolean clientWroteAfter(Instant time, Path data) {
        try {
            return SessionFile.read(data).values().stream()
                    .flatMap(List::stream)
                    .anyMatch(session -> session.time().isAfter(time));
        } catch (IOException e) {
            // A server runs without that file, and warns when it cannot write there.
            return false;
        }
    }

    private static StoredHistory files(Path directory) throws IOException {
        FileSystemDisk disk = FileSystemDisk.forReading(directory);
        return new StoredHistory(disk, disk);
    }

    /** The start has its own errors for a directory that it cannot use. */
    private static boolean canList(Path directory) {
        return Files.isDirectory(directory)
                && Files.isReadable(directory)
                && Files.isExecutable(directory);
    }

    private static boolean wasLocked(Path directory) {
        return Files.exists(directory.resolve(DirectoryLock.NAME));
    }
}
