package zabra.server.data;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.protocol.text.Sizes;
import zabra.server.config.DataDirs;
import zabra.server.config.ServerConfig;
import zabra.storage.DirectoryLock;
import zabra.storage.Disk;
import zabra.storage.DiskRoom;
import zabra.storage.DurableFiles;
import zabra.storage.FailureText;
import zabra.storage.FileSystemDisk;
import zabra.storage.RoomUse;
import zabra.storage.Snapshots;
import zabra.storage.StorageException;

/** What a start needs of the file systems of its data: room, locks, and a sync of directories. */
public final class DataVolumes {
    private static final Logger LOG = LoggerFactory.getLogger(DataVolumes.class);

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
                                    + ": the volume is full. Make room. A start deletes old"
                                    + " snapshots and logs by itself, unless you have set"
                                    + " autopurge.purgeInterval=0");
                }
            }
        }
    }

    /**
     * Why a start could not write its snapshot, or begin its log. A log file is sparse, so it needs
     * room only for its first transactions.
     *
     * @param config says which files the server would delete; without it, they count as needed
     * @return completes "Only "; empty if the volumes have room
     */
    public static Optional<String> lackOfRoom(
            DataDirs dirs, Optional<ServerConfig> config, long snapshotBytes) {
        return lackOfRoom(dirs, config, snapshotBytes + DiskRoom.BYTES_MIN, DiskRoom.BYTES_MIN);
    }

    /** The same for any number of bytes in each of the two directories. */
    public static Optional<String> lackOfRoom(
            DataDirs dirs, Optional<ServerConfig> config, long forSnapshots, long forLogs) {
        Optional<Integer> retain =
                config.filter(known -> !known.isPurgeOff()).map(known -> known.purge().retain());
        return lackOfRoom(dirs, retain, dirs.snapshotFiles(), forSnapshots)
                .or(() -> lackOfRoom(dirs, retain, dirs.logFiles(), forLogs));
    }

    private static Optional<String> lackOfRoom(
            DataDirs dirs, Optional<Integer> retain, Path directory, long neededBytes) {
        long free;
        try {
            free = FileSystemDisk.freeBytes(directory);
        } catch (IOException e) {
            return Optional.empty();
        }
        return free >= neededBytes
                        || free
                                        + retain.map(count -> unneededBytes(dirs, count, directory))
                                                .orElse(0L)
                                >= neededBytes
                ? Optional.empty()
                : Optional.of(
                        Sizes.text(free)
                                + " are free in "
                                + directory
                                + "; a new snapshot and a new log take up to "
                                + Sizes.text(neededBytes)
                                + ". Make room");
    }

    /** What the server could free on the file system of a directory; 0 if that is unknown. */
    private static long unneededBytes(DataDirs dirs, int retain, Path directory) {
        try {
            return RoomUse.of(
                            FileSystemDisk.unchecked(directory),
                            FileSystemDisk.unchecked(dirs.snapshotFiles()),
                            FileSystemDisk.unchecked(dirs.logFiles()),
                            retain)
                    .olderBytes();
        } catch (IOException | StorageException e) {
            return 0;
        }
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
     * Deletes the oldest files before the server writes anything, if a volume lacks the room for a
     * start. The running server frees the room for its snapshot and its log. Like {@code zabra
     * purge}, this needs no lock: the lock file needs room, too.
     */
    public static void makeRoom(ServerConfig config, DiskFactory disks) {
        DataDirs dirs = config.dirs();
        if (config.isPurgeOff() || !directories(dirs).stream().allMatch(Files::isDirectory)) {
            return;
        }
        try {
            Disk snapshots = disks.open(dirs.snapshotFiles(), false);
            Disk logs =
                    directories(dirs).size() == 1 ? snapshots : disks.open(dirs.logFiles(), false);
            if (Math.min(snapshots.freeBytes(), logs.freeBytes()) >= DiskRoom.BYTES_MIN
                    || OwnerProcess.of(dirs).isPresent()) {
                return;
            }
            DirectoryIdentity.verify(dirs, config.identity());
            DiskRoom room = new Snapshots(snapshots, logs, config.storage().compression()).room();
            room.reportTo(LOG::warn, LOG::warn);
            room.change(StartupInputs.room(config));
            room.make();
        } catch (IOException | StorageException e) {
            LOG.warn("Old files cannot be purged before the start: {}", FailureText.of(e));
        }
    }
}
