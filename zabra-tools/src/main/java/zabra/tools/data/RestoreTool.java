package zabra.tools.data;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import zabra.recovery.Clusters;
import zabra.recovery.Facts;
import zabra.recovery.Install;
import zabra.recovery.LaterWrites;
import zabra.recovery.StoredData;
import zabra.server.config.DataDirs;
import zabra.server.config.ServerConfig;
import zabra.server.data.OwnerProcess;
import zabra.server.data.PortHolder;
import zabra.server.data.WatchedLog;
import zabra.server.serving.start.NeededPort;
import zabra.server.serving.start.TakenPorts;
import zabra.storage.DirectoryLock;
import zabra.storage.Disk;
import zabra.storage.DurableFiles;
import zabra.storage.FileAccess;
import zabra.storage.FileSystemDisk;
import zabra.storage.LastWrite;
import zabra.storage.StoredHistory;
import zabra.tree.EnsembleId;

/**
 * Reads, locks and replaces the directories of a stopped server.
 *
 * @param replace whether existing data may be replaced
 * @param create whether missing directories are created
 */
public record RestoreTool(DataLocation location, boolean replace, boolean create) {
    /** Begins the name of a temporary directory with the files of an archive. */
    public static final String UNPACKED = "zabra-unpacked";

    /** Writes a new state into empty directories, durably. */
    public interface Content {
        void write(Install install) throws IOException;
    }

    /** Runs when the old files are saved, and before they are replaced. */
    public interface Saved {
        void accept(Path directory) throws IOException;
    }

    /** Reads what the rules need to know. It changes nothing, so the server may run. */
    public Facts facts() throws IOException {
        DataDirs dirs = location.dirs();
        Optional<StoredHistory> files = files();
        StoredData data =
                files.isPresent()
                        ? StoredData.read(files.get().snapshotDisk(), files.get().logDisk())
                        : StoredData.NONE;
        // The name of a deleted copy may soon be that of other files.
        boolean hasWayBack =
                data.mark()
                        .filter(mark -> Files.isDirectory(dirs.data().resolve(mark.saved())))
                        .isPresent();
        return new Facts(data, hasWayBack, SavedFiles.nextName(dirs));
    }

    /** The transactions that the server has after this one. */
    public LaterWrites laterWrites(long zxid) throws IOException {
        Optional<StoredHistory> files = files();
        return files.isPresent() ? LaterWrites.in(files.get(), zxid) : LaterWrites.NONE;
    }

    /** The same for a transaction of another source. */
    public LaterWrites laterWrites(Facts facts, long zxid, LaterWrites.Times source)
            throws IOException {
        Optional<StoredHistory> files = files();
        return files.isPresent()
                ? LaterWrites.in(files.get(), facts.data().lastZxid(), zxid, source)
                : LaterWrites.NONE;
    }

    /** The server's access rules and id; empty if it has no data, or damaged data. */
    public Optional<TreeSearch.Found> search(Facts facts) throws IOException {
        Optional<LastWrite> end = facts.data().last();
        return end.isPresent() ? TreeSearch.in(files().orElseThrow(), end.get()) : Optional.empty();
    }

    /**
     * The id in the server's data. The transactions before a damaged one show the id, too.
     *
     * @param own the result of {@link #search}
     */
    public long ensembleId(Facts facts, Optional<TreeSearch.Found> own) throws IOException {
        Optional<LastWrite> damaged = facts.data().last().filter(LastWrite::damaged);
        Optional<TreeSearch.Found> found =
                damaged.isPresent()
                        ? TreeSearch.in(
                                files().orElseThrow(), new LastWrite(damaged.get().zxid(), 0))
                        : own;
        return found.map(TreeSearch.Found::ensembleId).orElse(EnsembleId.NONE);
    }

    /**
     * @param name the {@code cluster.name} of a backup
     * @param idsDiffer see {@link Clusters}
     * @param own the result of {@link #search}
     */
    public Clusters clusters(
            String name, boolean idsDiffer, Facts facts, Optional<TreeSearch.Found> own)
            throws IOException {
        return new Clusters(
                name,
                location.cluster(),
                idsDiffer,
                own.map(TreeSearch.Found::hasZnodes).orElse(facts.data().last().isPresent()));
    }

    private Optional<StoredHistory> files() throws IOException {
        DataDirs dirs = location.dirs();
        if (!Files.isDirectory(dirs.snapshotFiles())) {
            return Optional.empty();
        }
        Disk snapshots = FileSystemDisk.forReading(dirs.snapshotFiles());
        return Optional.of(
                new StoredHistory(
                        snapshots,
                        Files.isDirectory(dirs.logFiles())
                                ? FileSystemDisk.forReading(dirs.logFiles())
                                : snapshots));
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
            refuseUnlocked(location.dirs());
            // A restore that still runs has this lock.
            try (DirectoryLock _ = DirectoryLock.take(old.get())) {
                leaveLockToServer(old.get());
                swap.putBack();
            }
        }
    }

    /** Names the directories that cannot be synced, so that a power cut may undo a restore. */
    public List<String> syncWarnings() throws IOException {
        List<String> warnings = new ArrayList<>();
        for (Path version : new DirectorySwap(location.dirs()).directories()) {
            if (Files.isDirectory(version.getParent())) {
                DurableFiles.syncWarning(version.getParent()).ifPresent(warnings::add);
                DurableFiles.syncWithParents(version.getParent(), warnings::add);
            }
        }
        return warnings.stream().distinct().toList();
    }

    /** Removes what a restore has left that was killed after its last rename. */
    public void cleanUp() throws IOException {
        locked(swap -> null);
    }

    /** Fails if a restore would be refused. Changes nothing. */
    public void check() throws IOException {
        DataDirs dirs = dirs();
        Optional<OwnerProcess> owner = OwnerProcess.of(dirs);
        if (owner.isPresent()) {
            throw new IOException(
                    dirs.data() + ": " + owner.get() + " uses this directory. Stop it first");
        }
        refuseTakenPort(dirs);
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

    /** ZooKeeper takes no lock. */
    private void refuseUnlocked(DataDirs dirs) throws IOException {
        OwnerProcess.refuseUnlocked(dirs, new WatchedLog(dirs));
        if (!OwnerProcess.isLocked(dirs)) {
            refuseTakenPort(dirs);
        }
    }

    /** A trial restore often has the ports of the live server, and another directory. */
    private void refuseTakenPort(DataDirs dirs) throws IOException {
        if (!hasLogOrSnapshot(dirs.snapshotFiles()) && !hasLogOrSnapshot(dirs.logFiles())) {
            return;
        }
        Optional<NeededPort> taken = configIfUsable().flatMap(TakenPorts::first);
        if (taken.isPresent() && !PortHolder.isElsewhere(taken.get().address().getPort(), dirs)) {
            throw new IOException(
                    dirs.data()
                            + ": another process has "
                            + taken.get()
                            + ", and may be a server that uses this directory. Stop it first");
        }
    }

    private static boolean hasLogOrSnapshot(Path version) throws IOException {
        if (!Files.isDirectory(version)) {
            return false;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(version, "{log,snapshot}.*")) {
            return files.iterator().hasNext();
        }
    }

    /** A restore needs only the directories of a configuration, and may come before its myid. */
    private Optional<ServerConfig> configIfUsable() {
        try {
            return location.isConfigured() ? Optional.of(location.config()) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** The same as {@link #install(Content, Saved)}, for a plan that was made from these facts. */
    public Optional<Path> install(Facts planned, Content content, Saved saved) throws IOException {
        return install(
                install -> {
                    if (!facts().equals(planned)) {
                        throw new IOException(
                                "the server's files have changed since the plan was made. Nothing"
                                        + " was changed. Run the command again");
                    }
                    content.write(install);
                },
                saved);
    }

    /**
     * Saves and replaces the server's files. Keeps the old ones if writing the new ones fails.
     *
     * @return the saved copy; empty if the server had no files
     */
    public Optional<Path> install(Content content, Saved saved) throws IOException {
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
        refuseUnlocked(dirs);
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
                DurableFiles.syncWithParents(version.getParent(), _ -> {});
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
        FileSystemDisk.refuseBrokenLink(directory);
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

    private Optional<Path> fill(Content content, Saved saved, DirectorySwap swap)
            throws IOException {
        boolean done = false;
        try {
            content.write(new Install(swap.snapshots(), swap.logs()));
            Optional<Path> old = SavedFiles.save(location.dirs());
            if (old.isPresent()) {
                saved.accept(old.get());
            }
            swap.finish();
            done = true;
            return old;
        } finally {

            if (!done) {
                swap.abort();
            }
        }
    }
}
