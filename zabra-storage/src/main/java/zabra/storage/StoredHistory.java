package zabra.storage;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import zabra.protocol.JuteReader;
import zabra.protocol.MarshallingException;
import zabra.protocol.txn.LoggedTxn;

/**
 * Reads the snapshots and the log of a server for tools. It changes nothing, so the server may run.
 */
public record StoredHistory(Disk snapshotDisk, Disk logDisk) {
    /** A file, and the zxid in its name. */
    public record DataFile(String name, long zxid) {}

    /** The newest first. */
    public List<DataFile> snapshots() throws IOException {
        return files(StorageNames.snapshots(snapshotDisk));
    }

    /** The oldest first. */
    public List<DataFile> logs() throws IOException {
        return files(StorageNames.logs(logDisk));
    }

    /** The files that may have this zxid or a later one, the oldest first. */
    public List<DataFile> logsFrom(long zxid) throws IOException {
        return files(OverlappingLogs.in(logDisk).from(zxid));
    }

    private static List<DataFile> files(List<StorageNames.Named> names) {
        return names.stream().map(file -> new DataFile(file.name(), file.zxid())).toList();
    }

    /** The newest epoch that the server has accepted; 0 if there is no epoch file. */
    public long acceptedEpoch() throws IOException {
        return EpochFiles.peek(snapshotDisk).accepted();
    }

    /** The newest epoch that the server has joined; 0 if there is no epoch file. */
    public long currentEpoch() throws IOException {
        return EpochFiles.peek(snapshotDisk).current();
    }

    /** Whether the server had lost its data, and has not finished copying it. */
    public boolean isUnfinishedCopy() throws IOException {
        return UnfinishedCopy.isBegun(snapshotDisk);
    }

    /** Whether a state of a leader has arrived, and has not replaced the other files yet. */
    public boolean hasReceivedState() throws IOException {
        return snapshotDisk.list().stream().anyMatch(StorageNames::isReceived);
    }

    /** The first transaction of a log file; empty if there is none that can be read. */
    public Optional<LoggedTxn> firstTxn(String log) throws IOException {
        try (TxnLogReader reader = new TxnLogReader(logDisk, log)) {
            return reader.next()
                    ? Optional.of(
                            LoggedTxn.read(
                                    new JuteReader()
                                            .wrap(
                                                    reader.array(),
                                                    reader.offset(),
                                                    reader.length())))
                    : Optional.empty();
        } catch (StorageException | MarshallingException e) {
            return Optional.empty();
        }
    }

    /** The transactions after this zxid. */
    public LogCursor after(long zxid) throws IOException {
        return new LogCursor(LogHistory.after(logDisk, zxid, SnapshotZxids.of(snapshotDisk)));
    }

    /** The transactions after a bookmark; empty if the log no longer has its transaction. */
    public Optional<LogCursor> after(LogCursor.Bookmark bookmark) throws IOException {
        LogCursor cursor = after(bookmark.zxid() - 1);
        boolean found = false;
        try {
            found = cursor.find(bookmark);
            return found ? Optional.of(cursor) : Optional.empty();
        } finally {
            if (!found) {
                cursor.close();
            }
        }
    }
}
