package zabra.server.data;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import zabra.protocol.Zxid;
import zabra.server.config.DataDirs;
import zabra.storage.FileSystemDisk;
import zabra.storage.NewestLog;
import zabra.storage.StorageException;
import zabra.storage.StoredHistory;

/** Looks for the transaction log before a start. It changes no file. */
public final class MissingLog {
    private MissingLog() {}

    /** Empty if the recorded log is there, or if this user cannot look. */
    public static Optional<StorageException> find(DataDirs dirs) throws IOException {
        if (!canList(dirs)) {
            return Optional.empty();
        }
        return NewestLog.findLoss(
                FileSystemDisk.forReading(dirs.snapshotFiles()),
                FileSystemDisk.unchecked(dirs.logFiles()));
    }

    /**
     * Warns about the files of ZooKeeper or an older release, which record no log. A copy from the
     * leader can leave the same files, so this is no reason to keep a server from voting.
     */
    static void checkUnrecorded(DataDirs dirs, Consumer<String> warnings) throws IOException {
        if (!canList(dirs)) {
            return;
        }
        FileSystemDisk data = FileSystemDisk.forReading(dirs.snapshotFiles());
        Path logs = dirs.logFiles();
        StoredHistory files = new StoredHistory(data, FileSystemDisk.unchecked(logs));
        List<StoredHistory.DataFile> snapshots = files.snapshots();
        if (!NewestLog.isRecorded(data)
                && showWrites(snapshots)
                && (!Files.exists(logs) || files.logs().isEmpty())) {
            warnings.accept(
                    ("The transaction log may be missing: %s has no log file. The server has only"
                         + " the data of %s, and lacks all later writes. If dataLogDir is wrong or"
                         + " not mounted, stop the server and correct that")
                            .formatted(logs, data.describe(snapshots.getFirst().name())));
        }
    }

    /** A snapshot at the beginning of an epoch needs no write. */
    private static boolean showWrites(List<StoredHistory.DataFile> snapshots) {
        return snapshots.stream()
                .anyMatch(each ->
                        each.zxid() > snapshots.getLast().zxid() && Zxid.counter(each.zxid()) > 0);
    }

    /** The start has its own errors for a directory that it cannot use. */
    private static boolean canList(DataDirs dirs) {
        Path logs = dirs.logFiles();
        return canList(dirs.snapshotFiles()) && (Files.notExists(logs) || canList(logs));
    }

    private static boolean canList(Path directory) {
        return Files.isDirectory(directory)
                && Files.isReadable(directory)
                && Files.isExecutable(directory);
    }
}
