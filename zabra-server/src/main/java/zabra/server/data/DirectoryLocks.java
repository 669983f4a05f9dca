package zabra.server.data;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import zabra.server.config.DataDirs;
import zabra.storage.DirectoryLock;
import zabra.storage.DurableFiles;
import zabra.storage.FileSystemDisk;
import zabra.storage.StorageException;

/** Locks the data directories, so that no second server can use them. */
public final class DirectoryLocks implements Closeable {
    private final List<DirectoryLock> locks = new ArrayList<>();

    private DirectoryLocks() {}

    /**
     * Locks the snapshot and log directories. Creates missing ones if that is allowed.
     *
     * @param warnings gets what a file system lacks
     * @throws StorageException if another server has one
     */
    public static DirectoryLocks take(DataDirs dirs, WatchedLog log, Consumer<String> warnings)
            throws IOException {
        OwnerProcess.refuseUnlocked(dirs, log);
        MissingLog.checkUnrecorded(dirs, warnings);
        MissingLog.find(dirs)
                .ifPresent(loss ->
                        warnings.accept(
                                loss.problem()
                                        + ". Check dataLogDir and its volume, and see \"A lost"
                                        + " log\" in docs/recovery.md"));
        DirectoryLocks taken = new DirectoryLocks();
        boolean done = false;
        try {
            for (Path directory : DataVolumes.directories(dirs)) {
                taken.locks.add(
                        DirectoryLock.takeForServer(
                                new FileSystemDisk(directory, dirs.autocreate()).directory(),
                                warnings));
                // A synced log is lost if a power cut takes the name of its directory.
                DurableFiles.syncWithParents(directory, warnings);
                DataVolumes.probeSync(directory, warnings);
            }
            taken.locks.getFirst().noteLogs(dirs.logFiles());
            done = true;
            return taken;
        } finally {
            if (!done) {
                taken.close();
            }
        }
    }

    /** Releases the locks. Call it after the last write. Idempotent. */
    @Override
    public void close() throws IOException {
        for (DirectoryLock lock : locks.reversed()) {
            lock.close();
        }
    }
}
