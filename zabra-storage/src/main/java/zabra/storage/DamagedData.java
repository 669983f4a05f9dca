package zabra.storage;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Sets the snapshots and logs of a damaged member aside, when a leader's state has arrived. Each
 * file gets the prefix {@code damaged-NUMBER.}, and no server deletes it. The epochs stay.
 *
 * <p>The file {@code repairing} exists from before the first rename until the member may vote
 * again. Recovery refuses such a directory, so a crash never makes it look empty or complete.
 */
public final class DamagedData {
    private static final String MARK = "repairing";
    private static final Pattern NAME = Pattern.compile("damaged-(\\d{1,9})\\..+");

    private DamagedData() {}

    /**
     * Whether a leader's state may replace the data. Damaged data must be that of a member that has
     * joined a leader.
     */
    public static boolean isReplaceable(StorageException failure, Disk snapshots)
            throws IOException {
        if (failure.kind() == StorageException.Kind.MISPLACED
                || failure.kind() == StorageException.Kind.MISSING) {
            return false;
        }
        try {
            EpochFiles.Epochs epochs = EpochFiles.peek(snapshots);
            boolean needsEpoch =
                    failure.kind() == StorageException.Kind.DAMAGED && !snapshots.exists(MARK);
            return (epochs.current() > 0 || !needsEpoch) && epochs.accepted() >= epochs.current();
        } catch (StorageException epochsDamaged) {
            return false;
        }
    }

    /** The names of the files that were set aside, in both directories. */
    public static List<String> files(Disk snapshots, Disk logs) throws IOException {
        return Stream.concat(snapshots.list().stream(), logs.list().stream())
                .filter(NAME.asMatchPredicate())
                .distinct()
                .toList();
    }

    /** Whether the member has lost all its logs, and nothing else is known against its files. */
    static boolean isOnlyLogLost(Disk snapshots, Disk logs) throws IOException {
        return !snapshots.exists(MARK)
                && StorageNames.logs(logs).isEmpty()
                && NewestLog.findLoss(snapshots, logs).isPresent();
    }

    static void refuseUnfinished(Disk snapshots) throws IOException {
        if (snapshots.exists(MARK)) {
            throw new StorageException(
                    snapshots.describe(MARK)
                            + ": this server has not finished replacing its damaged data by a"
                            + " leader's. Its old files are named damaged-*");
        }
    }

    /** Renames the files durably, and returns their prefix. */
    static String setAside(Disk snapshots, Disk logs) throws IOException {
        try (DiskFile mark = snapshots.open(MARK)) {
            mark.sync();
        }
        snapshots.syncDirectory();
        // The next start would delete the files beside that mark.
        UnfinishedCopy.finish(snapshots);
        NewestLog.forget(snapshots);
        String prefix = nextPrefix(snapshots, logs);
        for (Disk disk : List.of(logs, snapshots)) {
            for (String name : disk.list()) {
                if (StorageNames.looksLikeLog(name)
                        || StorageNames.looksLikeSnapshot(name)
                        || StorageNames.isReceived(name)) {
                    disk.rename(name, prefix + name);
                }
            }
            disk.syncDirectory();
        }
        return prefix;
    }

    /** A prefix that no file has yet. */
    static String nextPrefix(Disk snapshots, Disk logs) throws IOException {
        int last =
                files(snapshots, logs).stream()
                        .mapToInt(name -> Integer.parseInt(NAME.matcher(name).replaceFirst("$1")))
                        .max()
                        .orElse(0);
        return "damaged-" + (last + 1) + ".";
    }

    /** The copy is complete, and is no {@link UnfinishedCopy} any more. */
    static void finish(Disk snapshots) throws IOException {
        if (snapshots.exists(MARK)) {
            snapshots.delete(MARK);
            snapshots.syncDirectory();
        }
    }
}
