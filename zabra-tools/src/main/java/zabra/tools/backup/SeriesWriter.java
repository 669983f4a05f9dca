package zabra.tools.backup;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;
import zabra.protocol.Zxid;
import zabra.storage.LogCursor;
import zabra.storage.LogRecords;
import zabra.storage.StorageException;
import zabra.storage.StoredHistory;

/** Appends a server's committed transactions to one series. One thread. */
final class SeriesWriter {
    private final StoredHistory files;
    private final PieceStore store;
    private final Piece snapshot;

    /** The last transaction in the store; null if the series has only its snapshot. */
    private LogCursor.Bookmark last;

    /** The time of that transaction; 0 if there is none. */
    private long timeMillis;

    /** CRC-32C of the content of {@link #snapshot}; null until it is needed. */
    private Long snapshotChecksum;

    private long bytes;

    SeriesWriter(StoredHistory files, PieceStore store, Piece snapshot) {
        this.files = files;
        this.store = store;
        this.snapshot = snapshot;
    }

    /** Continues a stored series; empty if it is incomplete or its end is damaged. */
    static Optional<SeriesWriter> resume(StoredHistory files, PieceStore store, Series series)
            throws IOException {
        if (!series.isWhole()) {
            return Optional.empty();
        }
        store.objects().sync(series.name());
        SeriesWriter writer = new SeriesWriter(files, store, series.snapshots().getLast());
        if (series.lastLog().isPresent()) {
            StoredHistory end = series.history(store, List.of(series.lastLog().get()));
            try (LogCursor cursor = end.after(series.lastZxid() - 1)) {
                if (!cursor.next()) {
                    return Optional.empty();
                }
                writer.last = cursor.bookmark().withoutPosition();
                writer.timeMillis = cursor.timeMillis();
            } catch (StorageException e) {
                return Optional.empty();
            }
        }
        return Optional.of(writer);
    }

    /** A writer at the same place, for another thread. */
    SeriesWriter copy() {
        SeriesWriter copy = new SeriesWriter(files, store, snapshot);
        copy.last = last;
        copy.snapshotChecksum = snapshotChecksum;
        return copy;
    }

    String series() {
        return snapshot.series();
    }

    /** The last transaction in the store. */
    long zxid() {
        return last == null ? snapshot.zxid() : last.zxid();
    }

    long timeMillis() {
        return timeMillis;
    }

    /** The bytes of log that this writer has uploaded. */
    long bytes() {
        return bytes;
    }

    /** Whether the store still has the snapshot that this writer began with. */
    boolean hasSnapshot() throws IOException {
        return store.objects().exists(snapshot.key());
    }

    /** Whether the server still has what the series ends with. */
    boolean matchesServer() throws IOException {
        if (last == null) {
            return hasOriginal();
        }
        try (LogCursor cursor = files.after(last).orElse(null)) {
            if (cursor != null) {
                last = cursor.bookmark();
            }
            return cursor != null;
        }
    }

    private boolean hasOriginal() throws IOException {
        try {
            if (snapshotChecksum == null) {
                snapshotChecksum = Piece.checksumOf(store.read(snapshot));
            }
        } catch (StorageException | NoSuchFileException e) {
            return false;
        }
        return new SnapshotUpload(files, store).hasOriginal(snapshot, snapshotChecksum);
    }

    private LogCursor open() throws IOException {
        return last == null
                ? files.after(zxid())
                : files.after(last)
                        .orElseThrow(() -> new IOException("the server has just replaced its log"));
    }

    /**
     * Uploads the log up to a committed zxid, as far as the server has written it.
     *
     * @throws StorageException if the log does not lead there
     */
    void append(long committed, PieceBuffer buffer) throws IOException {
        if (Zxid.epoch(committed) > Zxid.epoch(zxid()) && !leadsIntoEpoch(committed)) {
            return;
        }
        try (LogCursor cursor = open()) {
            do {
                buffer.reset();
                LogRecords.begin(buffer);
                Optional<LogCursor.Copied> copied = cursor.copyUpTo(committed, Piece.BYTES, buffer);
                if (copied.isPresent()) {
                    upload(copied.get(), buffer.content());
                }
            } while (buffer.size() >= Piece.BYTES);
            checkReached(cursor, committed);
        }
    }

    /**
     * A ZooKeeper that receives a snapshot keeps its uncommitted proposals in the log, before a
     * gap. So does a stopped server, if another one answers at its address.
     */
    private boolean leadsIntoEpoch(long committed) throws IOException {
        long zxid = Zxid.of(Zxid.epoch(committed), 1);
        try (LogCursor cursor = open()) {
            while (cursor.zxid() < zxid && cursor.next()) {
                // The cursor fails at a gap.
            }
            if (cursor.zxid() < zxid) {
                checkReached(cursor, committed);
            }
            // A new leader has committed its whole log.
            return cursor.zxid() >= zxid || committed < zxid;
        }
    }

    private void checkReached(LogCursor cursor, long zxid) throws IOException {
        if (cursor.zxid() >= zxid) {
            return;
        }
        if (files.snapshots().stream()
                .anyMatch(file -> file.zxid() > cursor.zxid() && file.zxid() <= zxid)) {
            throw new StorageException("the server has a snapshot that its log does not lead to");
        }
        cursor.checkEnd();
    }

    private void upload(LogCursor.Copied copied, ByteBuffer content) throws IOException {
        store.write(
                series(), Piece.LOG, zxid(), copied.last().zxid(), copied.timeMillis(), content);
        timeMillis = copied.timeMillis();
        last = copied.last();
        bytes += content.limit();
    }
}
