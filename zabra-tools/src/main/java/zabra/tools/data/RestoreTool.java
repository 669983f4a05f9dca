package zabra.tools.data;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.nio.file.DirectoryStream;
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
import zabra.storage.DurableFiles;
import zabra.storage.FileAccess;
import zabra.storage.FileSystemDisk;
import zabra.storage.LastWrite;
import zabra.storage.RestoreMark;
import zabra.storage.StorageException;
import zabra.storage.StoredHistory;

/**
 * Restores a backup into the directories of a stopped server.
 *
 * @param replace whether existing data may be replaced
 * @param create whether missing directories are created
 */
public record RestoreTool(DataLocation location, boolean replace, boolean create) {
    /** Begins the name of a temporary directory with the files of an archive. */
    public static final String UNPACKED = "zabra-unpacked";

    /** Writes a new state into empty directories, durably. */
    public interface Content<T> {
        T write(Disk snapshots, Disk logs) throws IOException;
    }

    /** Runs when the old files are saved, and before they are replaced. */
    public interface Saved {
        void accept(Path directory) throws IOException;
    }

    /**
     * The result of a restore.
     *
     * @param saved the directory that has the old files; empty if there were none
     */
    public record Installed<T>(T result, Optional<Path> saved) {}

    /** What an archive holds. */
    public record Archive(Backup.Summary summary, Optional<LastWrite> end) {}

    /** Keeps the old data if the backup is damaged. */
    public Installed<Archive> restore(InputStream in) throws IOException {
        return install(
                (snapshots, logs) -> {
                    Archive archive = receive(in, snapshots, logs);
                    nextMark(archive.summary().lastZxid()).write(snapshots);
                    return archive;
                },
                _ -> {});
    }

    /** The record of the server's last restore. */
    public Optional<RestoreMark> mark() throws IOException {
        Path files = location.dirs().snapshotFiles();
        return Files.isDirectory(files)
                ? RestoreMark.read(FileSystemDisk.forReading(files))
                : Optional.empty();
    }

    /**
     * The record for a restore to this zxid. Call it inside {@link #install}. The way back skips a
     * restored state that has never served, so a repeated command does not change it.
     */
    public RestoreMark nextMark(long zxid) throws IOException {
        Optional<RestoreMark> last = mark();
        DataDirs dirs = location.dirs();
        if (last.isPresent() && isUnused(last.get())) {
            String saved = last.get().saved();
            // The name of a deleted copy may soon be that of other files.
            boolean exists = Files.isDirectory(dirs.data().resolve(saved));
            if (exists || saved.equals(RestoreMark.NOTHING)) {
                return new RestoreMark(zxid, saved);
            }
        }
        return new RestoreMark(
                zxid,
                DataLocation.holds(dirs.snapshotFiles(), "snapshot.")
                        ? SavedFiles.nextName(dirs)
                        : RestoreMark.NOTHING);
    }

    /** Whether the server still has the state of its last restore, and has never served it. */
    public boolean isUnused(RestoreMark mark) throws IOException {
        Disk files = FileSystemDisk.forReading(location.dirs().snapshotFiles());
        try {
            return mark.isUnused(
                    present().map(LastWrite::zxid).orElse(0L),
                    new StoredHistory(files, files).currentEpoch());
        } catch (StorageException e) {
            // A damaged epoch file must not prevent the restore that replaces it.
            return false;
        }
    }

    /** Unpacks a backup into a temporary directory in {@code scratch}, and deletes that again. */
    public static Archive inspect(InputStream in, Path scratch) throws IOException {
        Path temporary = Files.createTempDirectory(scratch, UNPACKED);
        try {
            Disk disk = new FileSystemDisk(temporary, false);
            return receive(in, disk, disk);
        } finally {
            DirectorySwap.delete(temporary);
        }
    }

    /** The end of the server's present data; empty if it has none that can be read. */
    public Optional<LastWrite> present() throws IOException {
        DataDirs dirs = location.dirs();
        if (!Files.isDirectory(dirs.snapshotFiles())) {
            return Optional.empty();
        }
        Disk snapshots = FileSystemDisk.forReading(dirs.snapshotFiles());
        return LastWrite.in(
                snapshots,
                Files.isDirectory(dirs.logFiles())
                        ? FileSystemDisk.forReading(dirs.logFiles())
                        : snapshots);
    }

    /**
     * Puts the old files back if a restore or a rescue was killed between two renames. Call it
     * before the server's files are read.
     */
    public void putBack() throws IOException {
        DirectorySwap swap = new DirectorySwap(location.dirs());
        Optional<Path> old = swap.interrupted();
        if (old.isPresent()) {
            if (!location.isLogGiven()) {
                DataLocation.refuseOtherLog(location.dirs(), old.get());
            }
            // A restore that still runs has this lock.
            try (DirectoryLock _ = DirectoryLock.take(old.get())) {
                leaveLockToServer(old.get());
                swap.putBack();
            }
        }
    }

    /** Removes what a restore has left that was killed after its last rename. */
    public void cleanUp() throws IOException {
        locked(swap -> null);
    }

    /** Fails if a restore would be refused. Changes nothing. */
    public void check() throws IOException {
        DataDirs dirs = dirs();
        refuseOwner(dirs, OwnerProcess.of(dirs));
        checkDirectories();
    }

    /** Fails if a restore would be refused even after the server has stopped. */
    public void checkDirectories() throws IOException {
        for (Path version : new DirectorySwap(dirs()).directories()) {
            checkCreatable(version.getParent());
            refuseToReplace(version);
        }
    }

    private DataDirs dirs() throws IOException {
        DataDirs dirs = location.dirs();
        if (!location.isLogGiven()) {
            DataLocation.refuseOtherLog(dirs);
        }
        new DirectorySwap(dirs).refuseLinks();
        return dirs;
    }

    private static void refuseOwner(DataDirs dirs, Optional<OwnerProcess> owner)
            throws IOException {
        if (owner.isPresent()) {
            throw new IOException(
                    dirs.data() + ": " + owner.get() + " uses this directory. Stop it first");
        }
    }

    /** Saves and replaces the server's files. Keeps the old ones if writing the new ones fails. */
    public <T> Installed<T> install(Content<T> content, Saved saved) throws IOException {
        return locked(swap -> {
            for (Path version : swap.directories()) {
                refuseToReplace(version);
            }
            return fill(content, saved, swap);
        });
    }

    private interface Work<T> {
        T run(DirectorySwap swap) throws IOException;
    }

    private <T> T locked(Work<T> work) throws IOException {
        putBack();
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
                if (!Files.isDirectory(version.getParent())) {
                    FileSystemDisk.createDurably(version.toAbsolutePath().getParent());
                }
                // The last rename of a killed attempt must be durable before its old files go.
                DurableFiles.syncWithParents(version.getParent());
                if (Files.isDirectory(version)) {
                    locks.add(DirectoryLock.take(version));
                    leaveLockToServer(version);
                }
            }

            removeUnpacked(dirs.data());
            swap.removeLeftovers();
            return work.run(swap);
        } finally {
            for (DirectoryLock lock : locks) {
                lock.close();
            }
        }
    }

    /** A killed restore leaves the archive that it has unpacked in the dataDir. */
    private static void removeUnpacked(Path data) throws IOException {
        try (DirectoryStream<Path> left = Files.newDirectoryStream(data, UNPACKED + "[0-9]*")) {
            for (Path directory : left) {
                // That of another user stays.
                if (Files.isDirectory(directory) && Files.isWritable(directory)) {
                    DirectorySwap.delete(directory);
                }
            }
        }
    }

    /** If this command fails, the server must still be able to open the lock file. */
    private static void leaveLockToServer(Path version) throws IOException {
        FileAccess.copyOwner(
                DirectorySwap.ownedByServer(version), version.resolve(DirectoryLock.NAME));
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
            throw new IOException(
                    version + ": it already holds a state; --replace saves and replaces it");
        }
    }

    private static Archive receive(InputStream in, Disk snapshots, Disk logs) throws IOException {
        PushbackInputStream bytes = new PushbackInputStream(in);
        int first = bytes.read();
        if (first < 0) {
            throw new IOException("standard input is empty, expected a backup");
        }
        bytes.unread(first);

        Backup.Summary summary = Backup.restore(bytes, snapshots, logs);
        // Read the rest of the archive, so that the sender does not get a broken pipe.
        bytes.transferTo(OutputStream.nullOutputStream());
        return new Archive(summary, LastWrite.in(snapshots, logs));
    }

    private <T> Installed<T> fill(Content<T> content, Saved saved, DirectorySwap swap)
            throws IOException {
        boolean done = false;
        try {
            T result = content.write(swap.snapshots(), swap.logs());
            Optional<Path> old = SavedFiles.save(location.dirs());
            if (old.isPresent()) {
                saved.accept(old.get());
            }
            swap.finish();
            done = true;
            return new Installed<>(result, old);
        } finally {

            if (!done) {
                swap.abort();
            }
        }
    }
}
