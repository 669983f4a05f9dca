package zabra.tools.data;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import zabra.server.config.DataDirs;
import zabra.storage.Backup;
import zabra.storage.DirectoryLock;
import zabra.storage.StoredHistory;
import zabra.tools.keys.BackupKeys;

/** Writes and verifies backups of a server's data directories. The server may be running. */
public final class BackupTool {
    private BackupTool() {}

    public static Backup.Summary write(
            DataLocation location, OutputStream out, Consumer<String> warnings) throws IOException {
        StoredHistory files = location.history();
        return Backup.write(
                files.snapshotDisk(),
                files.logDisk(),
                mayRun(location.dirs()),
                location.cluster(),
                out,
                warnings);
    }

    /** ZooKeeper takes no lock, so only a directory that Zabra has used can be known to be idle. */
    public static boolean mayRun(DataDirs dirs) {
        try {
            return DirectoryLock.logs(dirs.snapshotFiles()).isEmpty()
                    || DirectoryLock.holder(dirs.snapshotFiles()).isPresent();
        } catch (IOException e) {
            // This user may not open the lock file.
            return true;
        }
    }

    /** Whether the file begins like a backup, or may be a backup in a pipe or a compressed file. */
    public static boolean isBackup(Path file) {
        try {
            if (InputFile.needsUnpacking(file)) {
                return true;
            }
            try (InputStream in = Files.newInputStream(file)) {
                String head = new String(in.readNBytes(4), StandardCharsets.ISO_8859_1);
                return head.equals("PK\3\4") || head.equals(BackupKeys.MAGIC);
            }
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Restores a backup into a temporary directory, and deletes that again. The key is that of the
     * variables.
     */
    public static void verify(Path file, Archive.Reader reader) throws IOException {
        try (InputStream stored = Files.newInputStream(file)) {
            InputStream in =
                    InputFile.plain(file.toString(), stored, BackupKeys.of(System.getenv()));
            Archive.inspect(in, Path.of(System.getProperty("java.io.tmpdir")), reader);
        }
    }
}
