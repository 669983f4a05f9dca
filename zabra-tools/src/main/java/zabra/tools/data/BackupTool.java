package zabra.tools.data;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Consumer;
import zabra.server.config.DataDirs;
import zabra.storage.Backup;
import zabra.storage.DirectoryLock;
import zabra.storage.StoredHistory;

/** Writes and verifies backups of a server's data directories. The server may be running. */
public final class BackupTool {
    private BackupTool() {}

    public static Backup.Summary write(
            DataLocation location, OutputStream out, Consumer<String> warnings) throws IOException {
        StoredHistory files = location.history();
        return Backup.write(
                files.snapshotDisk(), files.logDisk(), mayRun(location.dirs()), out, warnings);
    }

    /** ZooKeeper takes no lock, so only a directory that Zabra has used can be known to be idle. */
    private static boolean mayRun(DataDirs dirs) {
        try {
            return DirectoryLock.logs(dirs.snapshotFiles()).isEmpty()
                    || DirectoryLock.holder(dirs.snapshotFiles()).isPresent();
        } catch (IOException e) {
            // This user may not open the lock file.
            return true;
        }
    }

    /** Whether the file begins like a backup. */
    public static boolean isBackup(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return Arrays.equals(in.readNBytes(4), new byte[] {'P', 'K', 3, 4});
        } catch (IOException e) {
            return false;
        }
    }

    /** Restores a backup into a temporary directory, and deletes that again. */
    public static Backup.Summary verify(Path file) throws IOException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            return RestoreTool.inspect(in, Path.of(System.getProperty("java.io.tmpdir"))).summary();
        }
    }
}
