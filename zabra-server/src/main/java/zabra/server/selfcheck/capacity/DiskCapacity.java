package zabra.server.selfcheck.capacity;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import zabra.server.config.DataDirs;

/** Measures how full the disks of the data directories are. It may wait for a disk. */
public final class DiskCapacity {
    private DiskCapacity() {}

    public static List<Usage> measure(DataDirs dirs) {
        return Stream.of(dirs.snapshotFiles(), dirs.logFiles())
                .distinct()
                .map(DiskCapacity::measure)
                .toList();
    }

    /** Like {@code df}, it leaves out the space that is reserved for root. */
    private static Usage measure(Path directory) {
        // Unlike a FileStore, a File does not read the table of mounts. It returns 0 after an
        // error.
        File file = new File(directory.toString());
        long used = file.getTotalSpace() - file.getFreeSpace();
        return new Usage(
                CapacityKind.DISK, directory.toString(), used, used + file.getUsableSpace());
    }
}
