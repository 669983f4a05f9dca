package zabra.tools.data;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import zabra.server.config.DataDirs;
import zabra.server.data.OwnerProcess;
import zabra.storage.Backup;
import zabra.storage.DirectoryLock;
import zabra.storage.Disk;

/**
 * Restores a backup into the directories of a stopped server.
 *
 * @param replace whether existing data may be replaced
 * @param create whether missing directories are created
 */
public record RestoreTool(DataLocation location, boolean replace, boolean create) {
    /** Writes a new state into empty directories, durably. */
    public interface Content<T> {
        T write(Disk snapshots, Disk logs) throws IOException;
    }

    /** Keeps the old data if the backup is damaged. */
    public Backup.Summary restore(InputStream in) throws IOException {
        return install((snapshots, logs) -> receive(in, snapshots, logs));
    }

    /** Fails if a restore would be refused. Changes nothing. */
    public void check() throws IOException {
        DataDirs dirs = dirs();
        refuseOwner(dirs, OwnerProcess.of(dirs));
        for (Path version : new DirectorySwap(dirs).directories()) {
            checkCreatable(version.getParent());
            refuseToReplace(version);
        }
    }

    private DataDirs dirs() throws IOException {
        DataDirs dirs = location.dirs();
        if (!location.isLogGiven()) {
            DataLocation.refuseOtherLog(dirs);
        }
        return dirs;
    }

    private static void refuseOwner(DataDirs dirs, Optional<OwnerProcess> owner)
            throws IOException {
        if (owner.isPresent()) {
            throw new IOException(
                    dirs.data() + ": " + owner.get() + " uses this directory. Stop it first");
        }
    }

    /** Replaces the server's files. Keeps the old ones if writing the new ones fails. */
    public <T> T install(Content<T> content) throws IOException {
        DataDirs dirs = dirs();
        // ZooKeeper takes no lock.
        refuseOwner(dirs, OwnerProcess.of(dirs).filter(OwnerProcess::isZooKeeper));
        DirectorySwap swap = new DirectorySwap(dirs);
        // Lock in the same order as the server, to avoid a deadlock.
        List<Path> versions = swap.directories();
        List<DirectoryLock> locks = new ArrayList<>();
        try {
            for (Path version : versions) {
                checkCreatable(version.getParent());
                Files.createDirectories(version.getParent());
                if (Files.isDirectory(version)) {
                    locks.add(DirectoryLock.take(version));
                    FileOwner.copy(version, version.resolve(DirectoryLock.NAME));
                }
            }

            swap.begin();
            for (Path version : versions) {
                refuseToReplace(version);
            }
            return fill(content, swap);
        } finally {
            for (DirectoryLock lock : locks) {
                lock.close();
            }
        }
    }

    /** A directory is created only on request, because the path may be mistyped. */
    private void checkCreatable(Path directory) throws IOException {
        if (Files.isDirectory(directory)) {
            return;
        }
        if (Files.exists(directory)) {
            throw new IOException(directory + ": not a directory");
        }
        if (!create && !location.isConfigured()) {
            throw new IOException(directory + ": no such directory; --create creates it");
        }
    }

    private void refuseToReplace(Path version) throws IOException {
        boolean state =
                DataLocation.holds(version, "snapshot.") || DataLocation.holds(version, "log.");
        if (state && !replace) {
            throw new IOException(version + ": it already holds a state; --replace deletes it");
        }
    }

    private static Backup.Summary receive(InputStream in, Disk snapshots, Disk logs)
            throws IOException {
        PushbackInputStream bytes = new PushbackInputStream(in);
        int first = bytes.read();
        if (first < 0) {
            throw new IOException("standard input is empty, expected a backup");
        }
        bytes.unread(first);

        Backup.Summary summary = Backup.restore(bytes, snapshots, logs);
        // Read the rest of the archive, so that the sender does not get a broken pipe.
        bytes.transferTo(OutputStream.nullOutputStream());
        return summary;
    }

    private static <T> T fill(Content<T> content, DirectorySwap swap) throws IOException {
        boolean done = false;
        try {
            T result = content.write(swap.snapshots(), swap.logs());
            swap.finish();
            done = true;
            return result;
        } finally {

            if (!done) {
                swap.abort();
            }
        }
    }
}
