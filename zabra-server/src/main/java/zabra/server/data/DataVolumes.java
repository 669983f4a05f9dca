package zabra.server.data;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.server.config.DataDirs;
import zabra.server.config.ServerConfig;
import zabra.storage.DirectoryLock;
import zabra.storage.Disk;
import zabra.storage.DurableFiles;
import zabra.storage.FailureText;
import zabra.storage.Snapshots;
import zabra.storage.StorageException;

/** What a start needs of the file systems of its data: room, locks, and a sync of directories. */
public final class DataVolumes {
    private static final Logger LOG = LoggerFactory.getLogger(DataVolumes.class);

    private static final long NEW_LOG_BYTES = 4L << 20;

    private DataVolumes() {}

    static List<Path> directories(DataDirs dirs) {
        return Stream.of(dirs.snapshotFiles(), dirs.logFiles()).distinct().toList();
    }

    /** Warns and fails as {@link DirectoryLocks#take} would, but changes no file. */
    public static void check(DataDirs dirs, Consumer<String> warnings) throws IOException {
        MissingLog.checkUnrecorded(dirs, warnings);
        for (Path directory : directories(dirs)) {
            DirectoryLock.checkReadable(directory);
            Path existing = directory.toAbsolutePath();
            while (!Files.exists(existing)) {
                existing = existing.getParent();
            }
            if (Files.isReadable(existing) && Files.isWritable(existing)) {
                DirectoryLock.probe(existing, warnings);
                probeSync(existing, warnings);
                if (isFull(existing)) {
                    warnings.accept(
                            existing
                                    + ": the volume is full. Make room, or set"
                                    + " autopurge.purgeInterval=1 to delete old snapshots and logs"
                                    + " at the start");
                }
            }
        }
    }

    /**
     * Why a start could not write its snapshot, or begin its log. A log file is sparse, so it needs
     * room only for its first transactions.
     *
     * @return completes "Only "; empty if the volumes have room
     */
    public static Optional<String> lackOfRoom(DataDirs dirs, long snapshotBytes) {
        return lackOfRoom(dirs.snapshotFiles(), snapshotBytes + NEW_LOG_BYTES)
                .or(() -> lackOfRoom(dirs.logFiles(), NEW_LOG_BYTES));
    }

    /** The same for one directory, and any number of bytes. */
    public static Optional<String> lackOfRoom(Path directory, long neededBytes) {
        // Unlike FileStore, File reads no mount table. After an error, its total is 0.
        File volume = new File(directory.toString());
        long free = volume.getUsableSpace();
        return free >= neededBytes || volume.getTotalSpace() == 0
                ? Optional.empty()
                : Optional.of(
                        (free >> 20)
                                + " MB are free in "
                                + directory
                                + "; a new snapshot and a new log take up to "
                                + (neededBytes >> 20)
                                + " MB. Make room");
    }

    private static boolean isFull(Path directory) {
        try {
            return Files.getFileStore(directory).getUsableSpace() == 0;
        } catch (IOException e) {
            // Java finds no mount point in some chroots, and a start does not need one.
            return false;
        }
    }

    static void probeSync(Path directory, Consumer<String> warnings) throws IOException {
        if (!DurableFiles.sync(directory)) {
            warnings.accept(
                    directory
                            + ": the file system cannot sync directories. A server runs without"
                            + " that, as ZooKeeper does, but a power cut may lose its newest files."
                            + " Keep important data on another file system");
        }
    }

    /**
     * Does the first automatic purge before the server writes anything, if a volume lacks the room
     * for a snapshot and a log. Otherwise that purge runs in the background, because it reads
     * snapshots. Like {@code zabra purge}, it needs no lock: the lock file needs room, too.
     */
    public static void makeRoom(ServerConfig config, DiskFactory disks) {
        DataDirs dirs = config.dirs();
        if (config.purge().interval().isZero()
                || !directories(dirs).stream().allMatch(Files::isDirectory)) {
            return;
        }
        try {
            Disk snapshots = disks.open(dirs.snapshotFiles(), false);
            Disk logs =
                    directories(dirs).size() == 1 ? snapshots : disks.open(dirs.logFiles(), false);
            long needed =
                    2 * largestSnapshot(snapshots) + config.storage().log().preallocateBytes();
            if (Math.min(snapshots.freeBytes(), logs.freeBytes()) >= needed
                    || OwnerProcess.of(dirs).isPresent()) {
                return;
            }
            DirectoryIdentity.verify(dirs, config.identity());
            int deleted =
                    new Snapshots(
                                    snapshots,
                                    logs,
                                    config.storage().compression(),
                                    config.tree().tree().digest())
                            .purge(config.purge().retain());
            LOG.warn(
                    "The server of {} has little room. Purged {} old files before the start",
                    dirs.data(),
                    deleted);
        } catch (IOException | StorageException e) {
            LOG.warn("Old files cannot be purged before the start: {}", FailureText.of(e));
        }
    }

    private static long largestSnapshot(Disk snapshots) throws IOException {
        long largest = 0;
        for (String name : snapshots.list()) {
            if (name.startsWith("snapshot.")) {
                largest = Math.max(largest, snapshots.size(name));
            }
        }
        return largest;
    }
}
