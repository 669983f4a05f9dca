package zabra.recovery;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import zabra.protocol.JuteReader;
import zabra.protocol.MarshallingException;
import zabra.protocol.txn.LoggedTxn;
import zabra.storage.Disk;
import zabra.storage.DiskFile;
import zabra.storage.DiskFileStreams;
import zabra.storage.LogCursor;
import zabra.storage.LogRecords;
import zabra.storage.StorageException;
import zabra.storage.StoredHistory;
import zabra.storage.StoredHistory.DataFile;

/**
 * The intact transactions that a server has logged after some zxid, also behind damage. A plan
 * discards these.
 *
 * @param firstMillis the time of the first one; 0 if there is none, like the next two
 * @param isComplete false if the server may lose further transactions: in a snapshot, behind
 *     damage, or of another history
 */
public record LaterWrites(
        long count, long firstMillis, long lastMillis, long lastZxid, boolean isComplete) {
    /** Of a server without files. */
    public static final LaterWrites NONE = new LaterWrites(0, 0, 0, 0, true);

    /** The times of the transactions in a history. */
    public interface Times {
        /** Empty if no log has that transaction. */
        OptionalLong of(long zxid) throws IOException;
    }

    /**
     * For the tree of another source. Zxids alone do not show that the server's history leads to
     * that tree, so both must have the same transaction where the shorter one ends.
     *
     * @param lastZxid the server's last transaction
     */
    public static LaterWrites in(StoredHistory files, long lastZxid, long after, Times source)
            throws IOException {
        long shorter = Math.min(lastZxid, after);
        OptionalLong own = timeIn(files, shorter);
        LaterWrites later = in(files, after);
        return own.isPresent() && own.equals(source.of(shorter)) ? later : later.incomplete();
    }

    /** See {@link Times#of}. */
    public static OptionalLong timeIn(StoredHistory files, long zxid) throws IOException {
        try (LogCursor cursor = files.after(zxid - 1)) {
            return cursor.next() && cursor.zxid() == zxid
                    ? OptionalLong.of(cursor.timeMillis())
                    : OptionalLong.empty();
        } catch (StorageException notInLog) {
            return OptionalLong.empty();
        }
    }

    /** For a transaction of the server's own history. */
    public static LaterWrites in(StoredHistory files, long after) throws IOException {
        // A snapshot that a leader has sent has transactions that are in no log.
        Set<Long> unlogged = new TreeSet<>();
        files.snapshots().forEach(snapshot -> unlogged.add(snapshot.zxid()));
        boolean isSnapshot = unlogged.contains(after);
        unlogged.removeIf(zxid -> zxid <= after);
        LaterWrites found = NONE;
        for (DataFile log : files.logsFrom(after)) {
            found = found.with(files.logDisk(), log.name(), after, unlogged);
        }
        // Otherwise the logs are purged, or they are of another history.
        boolean continues = found.count() == 0 || isSnapshot || timeIn(files, after).isPresent();
        // The records above were counted file by file, so overlapping files may have hidden some.
        LaterWrites inOrder = found.count() == 0 ? NONE : inOrder(files, after);
        LaterWrites most = inOrder.count > found.count ? inOrder : found;
        boolean complete = found.isComplete && inOrder.isComplete && continues;
        return complete && unlogged.isEmpty() && !files.hasReceivedState()
                ? most
                : most.incomplete();
    }

    /** Counts as a start would read the log, up to any damage or gap. */
    private static LaterWrites inOrder(StoredHistory files, long after) throws IOException {
        LaterWrites found = NONE;
        try (LogCursor cursor = files.after(after)) {
            while (cursor.next()) {
                found = found.with(cursor.txn());
            }
            return found;
        } catch (StorageException e) {
            return found.incomplete();
        }
    }

    private LaterWrites with(Disk disk, String log, long after, Set<Long> unlogged) {
        LaterWrites found = this;
        try (DiskFile file = disk.openForRead(log);
                LogRecords records =
                        new LogRecords(
                                new BufferedInputStream(DiskFileStreams.input(file)),
                                disk.describe(log),
                                file.size())) {
            while (records.next()) {
                if (records.isIntact()) {
                    LoggedTxn txn = LoggedTxn.read(new JuteReader(records.payload()));
                    unlogged.remove(txn.zxid());
                    // A repeated transaction counts once.
                    found = txn.zxid() > Math.max(after, found.lastZxid) ? found.with(txn) : found;
                } else {
                    found = found.incomplete();
                }
            }
            return found;
        } catch (IOException | StorageException | MarshallingException e) {
            // The next file may be intact.
            return found.incomplete();
        }
    }

    private LaterWrites with(LoggedTxn txn) {
        long first = count == 0 ? txn.timeMillis() : firstMillis;
        return new LaterWrites(count + 1, first, txn.timeMillis(), txn.zxid(), isComplete);
    }

    private LaterWrites incomplete() {
        return new LaterWrites(count, firstMillis, lastMillis, lastZxid, false);
    }
}
