package zabra.tools.data;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import zabra.server.config.DataDirs;
import zabra.storage.Backup;
import zabra.storage.DirectoryLock;

/**
 * Restores a backup into the directories of a stopped server.
 *
 * @param replace whether existing data may be replaced
 * @param create whether missing directories are created
 */
public record RestoreTool(DataLocation location, boolean replace, boolean create) {
    /** Keeps the old data if the backup is damaged. */
    public Backup.Summary restore(InputStream in) throws IOException {
        DataDirs dirs = location.dirs();
        if (!location.isLogGiven()) {
            DataLocation.refuseOtherLog(dirs);
        }
        DirectorySwap swap = new DirectorySwap(dirs);
        // Lock in the same order as the server, to avoid a deadlock.
        List<Path> versions = swap.directories();
        List<DirectoryLock> locks = new ArrayList<>();
        try {
            for (Path version : versions) {
                makeOrFind(version.getParent());
                if (Files.isDirectory(version)) {
                    locks.add(DirectoryLock.take(version));
                    FileOwner.copy(version, version.resolve(DirectoryLock.NAME));
                }
            }

            swap.begin();
            for (Path version : versions) {
                refuseToReplace(version);
            }
            return receive(in, swap);
        } finally {
            for (DirectoryLock lock : locks) {
                lock.close();
            }
        }
    }

    /** Creates a directory only on request, because the path may be mistyped. */
    private void makeOrFind(Path directory) throws IOException {
        if (Files.isDirectory(directory)) {
            return;
        }
        if (Files.exists(directory)) {
            throw new IOException(directory + ": not a directory");
        }
        if (!create && !location.isConfigured()) {
            throw new IOException(directory + ": no such directory; --create creates it");
        }
        Files.createDirectories(directory);
    }

    private void refuseToReplace(Path version) throws IOException {
        boolean state =
                DataLocation.holds(version, "snapshot.") || DataLocation.holds(version, "log.");
        if (state && !replace) {
            throw new IOException(version + ": it already holds a state; --replace deletes it");
        }
    }

    private static Backup.Summary receive(InputStream in, DirectorySwap swap) throws IOException {
        PushbackInputStream bytes = new PushbackInputStream(in);
        int first = bytes.read();
        if (first < 0) {
            throw new IOException("standard input is empty, expected a backup");
        }
        bytes.unread(first);

        boolean done = false;
        try {
            Backup.Summary summary = Backup.restore(bytes, swap.snapshots(), swap.logs());
            // Read the rest of the archive, so that the sender does not get a broken pipe.
            bytes.transferTo(OutputStream.nullOutputStream());
            swap.finish();
            done = true;
            return summary;
        } finally {

            if (!done) {
                swap.abort();
            }
        }
    }
}
