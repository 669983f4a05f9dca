package zabra.storage;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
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

    /**
     * A part of the log that has a snapshot at its beginning.
     *
     * @param after the zxid of that snapshot
     * @param beginMillis when the server wrote that snapshot
     * @param last its last transaction; {@link Long#MAX_VALUE} for the log that the server writes
     */
    public record Span(long after, long beginMillis, long last) {}

    /** The present log, and each older series; the newest first. It reads no file. */
    public List<Span> spans() throws IOException {
        StoredHistory all = withOlderSeries();
        List<Span> spans = new ArrayList<>();
        for (WholeHistory.Part part : new WholeHistory(snapshotDisk, logDisk).parts()) {
            try {
                spans.add(
                        new Span(
                                part.snapshot().zxid(),
                                all.snapshotDisk.modifiedMillis(part.snapshot().name()),
                                part.last()));
            } catch (NoSuchFileException purged) {
                break;
            }
        }
        return spans;
    }

    /** Whether the state of this zxid has replaced an older series that these files show. */
    public boolean isReceived(long state) {
        return snapshotDisk instanceof WholeHistoryDisk whole && whole.listed().isReceived(state);
    }

    /** The opposite of {@link #withOlderSeries}: the files that a start reads. */
    public StoredHistory withoutOlderSeries() {
        return snapshotDisk instanceof WholeHistoryDisk whole ? whole.present() : this;
    }

    /** The same directories with their {@linkplain OlderSeries older series}. */
    public StoredHistory withOlderSeries() throws IOException {
        return WholeHistoryDisk.of(snapshotDisk, logDisk);
    }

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
