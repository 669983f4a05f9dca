package zabra.storage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.Adler32;
import zabra.protocol.Zxid;

/**
 * The file {@code newestLog} beside the snapshots. It records that a log file exists, so that a
 * start notices when the directory of the log is empty, or is another one.
 *
 * <p>Invariant: the first transaction of the recorded file is durable. The record changes before
 * that file is truncated away. ZooKeeper and older releases do not update the record.
 *
 * @param zxid the zxid in the name of the log file
 * @param checksum of its first transaction, because a single server uses lost zxids again
 */
public record NewestLog(long zxid, long checksum) {
    static final String NAME = "newestLog";

    private static final int LENGTH_MAX = 64;
    private static final Pattern TEXT =
            Pattern.compile("log\\.([0-7]?[0-9a-f]{1,15}) ([0-9a-f]{1,8})\n");

    /** Is told when the first transaction of a log file is durable, before anybody else. */
    @FunctionalInterface
    public interface Listener {
        void begun(NewestLog log) throws IOException;
    }

    /** Says what is missing; empty if the directories have the recorded log, or no record. */
    public static Optional<String> findLoss(Disk snapshots, Disk logs) throws IOException {
        // A running server creates the log before the record, so the record is read first.
        Optional<String> text = text(snapshots);
        List<StorageNames.Named> states = StorageNames.snapshots(snapshots);
        if (text.isEmpty() || states.isEmpty()) {
            return Optional.empty();
        }
        Matcher parts = TEXT.matcher(text.get());
        if (!parts.matches()) {
            return Optional.of(
                    "The transaction log may be missing: "
                            + snapshots.describe(NAME)
                            + " should name the newest log file, but is damaged");
        }
        NewestLog recorded =
                new NewestLog(
                        Long.parseLong(parts.group(1), 16), Long.parseLong(parts.group(2), 16));
        List<StorageNames.Named> files = files(logs);
        if (recorded.isIn(logs, files, states)) {
            return Optional.empty();
        }
        return Optional.of(
                "The transaction log is missing: "
                        + logs.describe("")
                        + " does not have the file "
                        + StorageNames.log(recorded.zxid)
                        + " that this server has written"
                        + (files.isEmpty()
                                ? ""
                                : ". It has other log files. If a volume has come back, the newer"
                                        + " writes may be hidden below its mount point"));
    }

    /** Whether the server has recorded a log. */
    public static boolean isRecorded(Disk snapshots) throws IOException {
        return snapshots.exists(NAME);
    }

    private static List<StorageNames.Named> files(Disk logs) throws IOException {
        try {
            return StorageNames.logs(logs);
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }

    private boolean isIn(Disk logs, List<StorageNames.Named> files, List<StorageNames.Named> states)
            throws IOException {
        long newestState = states.getFirst().zxid();
        if (states.size() == 1 && newestState >= zxid) {
            // An older release has replaced all files by the state of a leader.
            return true;
        }
        if (files.stream().anyMatch(file -> file.zxid() == zxid)) {
            try {
                Optional<NewestLog> found = of(logs, zxid);
                if (found.isPresent()) {
                    return found.get().equals(this);
                }
            } catch (StorageException damaged) {
                // The file is there. Recovery reports the damage if it needs the file.
                return true;
            }
        }
        Optional<StorageNames.Named> next =
                files.stream().filter(file -> file.zxid() > zxid).findFirst();
        if (next.isEmpty() || files.getFirst().zxid() > newestState + 1) {
            return false;
        }
        boolean purged = files.getFirst().zxid() > zxid;
        boolean truncated = Zxid.epoch(next.get().zxid()) > Zxid.epoch(zxid);
        return purged || truncated;
    }

    /**
     * Empty if the file has no transaction.
     *
     * @throws StorageException if the beginning of the file is damaged
     */
    private static Optional<NewestLog> of(Disk logs, long zxid) throws IOException {
        try (TxnLogReader reader = new TxnLogReader(logs, StorageNames.log(zxid))) {
            if (!reader.isUsable()) {
                return Optional.empty();
            }
            if (reader.next()) {
                return Optional.of(of(zxid, reader.array(), reader.offset(), reader.length()));
            }
            LogHistory.refuseDamage(reader, reader.tail());
            return Optional.empty();
        } catch (NoSuchFileException purged) {
            return Optional.empty();
        }
    }

    static NewestLog of(long zxid, byte[] firstTxn, int offset, int length) {
        return new NewestLog(zxid, LogFormat.adler(new Adler32(), firstTxn, offset, length));
    }

    /** Records the newest log. A server calls it after a successful recovery. */
    public static void recordFound(Disk snapshots, Disk logs) throws IOException {
        Optional<NewestLog> newest = find(logs, Long.MAX_VALUE);
        if (newest.isPresent()) {
            newest.get().advance(snapshots);
        } else {
            forget(snapshots);
        }
    }

    /** Records this log. On a full disk an older record stays, which also shows a lost log. */
    void advance(Disk snapshots) throws IOException {
        boolean recorded = isRecorded(snapshots);
        try {
            write(snapshots);
        } catch (IOException e) {
            if (!recorded) {
                throw e;
            }
        }
    }

    /** Call it before the transactions after {@code last} are removed. */
    static void keepUpTo(Disk snapshots, Disk logs, long last) throws IOException {
        Optional<NewestLog> newest = isRecorded(snapshots) ? find(logs, last) : Optional.empty();
        if (newest.isPresent()) {
            newest.get().write(snapshots);
        } else {
            forget(snapshots);
        }
    }

    /** The newest file whose first transaction is at most {@code last}, and can be read. */
    private static Optional<NewestLog> find(Disk logs, long last) throws IOException {
        for (StorageNames.Named file : StorageNames.logs(logs).reversed()) {
            try {
                Optional<NewestLog> found =
                        file.zxid() <= last ? of(logs, file.zxid()) : Optional.empty();
                if (found.isPresent()) {
                    return found;
                }
            } catch (StorageException damaged) {
                // An older file also shows that the directory is the right one.
            }
        }
        return Optional.empty();
    }

    private void write(Disk snapshots) throws IOException {
        String text = StorageNames.log(zxid) + " " + Long.toHexString(checksum) + "\n";
        if (!text(snapshots).equals(Optional.of(text))) {
            DurableFiles.replace(snapshots, NAME, text.getBytes(StandardCharsets.US_ASCII));
        }
    }

    /** Call it before all logs are removed. */
    static void forget(Disk snapshots) throws IOException {
        if (snapshots.exists(NAME)) {
            snapshots.delete(NAME);
        }
        // An earlier process may have ended between the deletion and the sync.
        snapshots.syncDirectory();
    }

    private static Optional<String> text(Disk snapshots) throws IOException {
        if (!snapshots.exists(NAME)) {
            return Optional.empty();
        }
        try (DiskFile file = snapshots.openForRead(NAME)) {
            byte[] bytes = DiskFileStreams.input(file).readNBytes(LENGTH_MAX);
            return Optional.of(new String(bytes, StandardCharsets.US_ASCII));
        }
    }
}
