package zabra.server.selfcheck.capacity;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import zabra.server.config.DataDirs;
import zabra.server.config.ServerConfig;
import zabra.storage.Disk;
import zabra.storage.DiskRoom;
import zabra.storage.FileSystemDisk;
import zabra.storage.RoomUse;
import zabra.storage.StorageException;
import zabra.storage.TrialDisk;

/**
 * Compares the room that a server needs with the room that it has: the free space, and the space of
 * its own snapshots and logs. So a disk that old files have filled is no finding. It may wait for a
 * disk.
 */
public final class DiskCapacity {

    private static final int RETAIN_DEFAULT = 3;

    /** What the server's snapshots and logs take on the volume of a directory. */
    public interface OwnBytes {
        long on(Path directory) throws IOException;
    }

    private DiskCapacity() {}

    /**
     * For a command. It reads the newest log, whose file is longer than its data.
     *
     * @param config empty for the default settings
     */
    public static List<Usage> measure(
            DataDirs dirs, Optional<ServerConfig> config, long snapshotBytes) {
        return measure(
                dirs,
                config,
                snapshotBytes,
                directory -> {
                    try (TrialDisk logs =
                            new TrialDisk(FileSystemDisk.unchecked(dirs.logFiles()))) {
                        logs.freeze();
                        return RoomUse.of(
                                        FileSystemDisk.unchecked(directory),
                                        FileSystemDisk.unchecked(dirs.snapshotFiles()),
                                        logs,
                                        1)
                                .ownBytes();
                    }
                });
    }

    static List<Usage> measure(
            DataDirs dirs, Optional<ServerConfig> config, long snapshotBytes, OwnBytes ownBytes) {
        Object snapshots = FileSystemDisk.unchecked(dirs.snapshotFiles()).volume();
        List<Usage> all = new ArrayList<>();
        for (Path directory : new LinkedHashSet<>(List.of(dirs.snapshotFiles(), dirs.logFiles()))) {
            Disk disk = FileSystemDisk.unchecked(directory);
            long snapshot = disk.volume().equals(snapshots) ? snapshotBytes : 0;
            try {
                long free = disk.freeBytes();
                // ZooKeeper's older logs are longer than their data, too.
                long own = Math.min(ownBytes.on(directory), Math.max(0, disk.totalBytes() - free));
                all.add(
                        new Usage(
                                CapacityKind.DISK,
                                directory.toString(),
                                neededBytes(config, snapshot, own),
                                Math.max(1, free + own)));
            } catch (IOException | StorageException e) {
                all.add(new Usage(CapacityKind.DISK, directory.toString(), 0, 0));
            }
        }
        return all;
    }

    private static long neededBytes(
            Optional<ServerConfig> config, long snapshotBytes, long ownBytes) {
        return config.filter(ServerConfig::isPurgeOff).isPresent()
                ? ownBytes + DiskRoom.neededBytes(snapshotBytes, 0)
                : DiskRoom.neededBytes(
                        snapshotBytes,
                        config.map(known -> known.purge().retain()).orElse(RETAIN_DEFAULT));
    }
}
