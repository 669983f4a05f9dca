package zabra.storage;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The bytes that a server's snapshots and logs take on one volume. The names of the files decide,
 * so a damaged snapshot counts as a good one.
 *
 * @param ownBytes all snapshots and logs
 * @param unneededBytes the files that a purge would delete
 * @param olderBytes the files that a start from the newest snapshot does not read
 * @param currentLogBytes the logs that only a new snapshot would make needless
 */
public record RoomUse(long ownBytes, long unneededBytes, long olderBytes, long currentLogBytes) {

    /** The length of a file. */
    interface Lengths {
        long of(Disk disk, String name) throws IOException;
    }

    /**
     * Measures the volume of one directory. An open log counts with the space that it has reserved.
     *
     * @param directory the directory of the snapshots or that of the logs
     */
    public static RoomUse of(Disk directory, Disk snapshots, Disk logs, int retain)
            throws IOException {
        return of(directory.volume(), snapshots, logs, retain, Disk::size);
    }

    static RoomUse of(Object volume, Disk snapshots, Disk logs, int retain, Lengths lengths)
            throws IOException {
        List<StorageNames.Named> newestFirst = StorageNames.snapshots(snapshots);
        long newest = newestFirst.isEmpty() ? -1 : newestFirst.getFirst().zxid();
        WholeHistory whole = new WholeHistory(snapshots, logs);
        long oldestKept =
                whole.snapshots().stream()
                        .skip(retain - 1L)
                        .mapToLong(StorageNames.Named::zxid)
                        .findFirst()
                        .orElse(-1);
        RoomUse sum = ofSeries(volume, snapshots, logs, whole, oldestKept);
        if (snapshots.volume().equals(volume)) {
            Set<String> linked = LinkedFiles.originals(snapshots);
            for (StorageNames.Named each : newestFirst) {
                long bytes = length(lengths, snapshots, each.name());
                boolean frees = !linked.contains(each.name());
                sum =
                        sum.plus(
                                bytes,
                                frees && each.zxid() < oldestKept,
                                frees && each.zxid() < newest,
                                false);
            }
        }
        if (logs.volume().equals(volume)) {
            Set<String> linked = LinkedFiles.originals(logs);
            List<StorageNames.Named> files = StorageNames.logs(logs);
            for (int i = 0; i < files.size(); i++) {
                // A log ends before the next one begins.
                long next = i + 1 < files.size() ? files.get(i + 1).zxid() : Long.MAX_VALUE;
                boolean frees = !linked.contains(files.get(i).name());
                sum =
                        sum.plus(
                                length(lengths, logs, files.get(i).name()),
                                frees && next <= oldestKept,
                                frees && next - 1 <= newest,
                                frees && next - 1 > newest);
            }
        }
        return sum;
    }

    private static RoomUse ofSeries(
            Object volume, Disk snapshots, Disk logs, WholeHistory whole, long oldestKept)
            throws IOException {
        RoomUse sum = new RoomUse(0, 0, 0, 0);
        if (whole.files().isEmpty()) {
            return sum;
        }
        Set<OlderSeries.File> unneeded = Set.copyOf(whole.before(oldestKept));
        Set<String> linked = new HashSet<>(LinkedFiles.originals(snapshots));
        linked.addAll(LinkedFiles.originals(logs));
        for (OlderSeries.File file : whole.files()) {
            Disk disk = file.isLog() ? logs : snapshots;
            if (disk.volume().equals(volume)) {
                boolean frees = !linked.contains(file.name());
                long bytes = length(Disk::size, disk, file.stored());
                sum = sum.plus(bytes, frees && unneeded.contains(file), frees, false);
            }
        }
        return sum;
    }

    private static long length(Lengths lengths, Disk disk, String name) throws IOException {
        try {
            return lengths.of(disk, name);
        } catch (NoSuchFileException purged) {
            return 0;
        }
    }

    private RoomUse plus(long bytes, boolean unneeded, boolean older, boolean currentLog) {
        return new RoomUse(
                ownBytes + bytes,
                unneededBytes + (unneeded ? bytes : 0),
                olderBytes + (older ? bytes : 0),
                currentLogBytes + (currentLog ? bytes : 0));
    }

    /** The same after the newest log has grown. */
    RoomUse withLog(long bytes) {
        return plus(bytes, false, false, true);
    }
}
