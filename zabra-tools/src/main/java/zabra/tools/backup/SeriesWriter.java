package zabra.tools.backup;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Optional;
import zabra.protocol.Zxid;
import zabra.storage.LogCursor;
import zabra.storage.LogRecords;
import zabra.storage.StorageException;
import zabra.storage.StoredHistory;

/** Appends a server's committed transactions to one series. One thread. */
final class SeriesWriter {
    private final StoredHistory files;
    private final ObjectStore store;
    private final Piece snapshot;
    private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();

    /** The last transaction in the store; null if the series has only its snapshot. */
    private LogCursor.Bookmark last;

    private long bytes;

    SeriesWriter(StoredHistory files, ObjectStore store, Piece snapshot) {
        this.files = files;
        this.store = store;
        this.snapshot = snapshot;
    }

    /** Continues a stored series; empty if it is incomplete or its end is damaged. */
    static Optional<SeriesWriter> resume(StoredHistory files, ObjectStore store, Series series)
            throws IOException {
        if (!series.isWhole()) {
            return Optional.empty();
        }
        SeriesWriter writer =
                new SeriesWriter(files, store, series.snapshots().getLast().getLast());
        if (!series.log().isEmpty()) {
            try (LogCursor cursor = series.history(store).after(series.lastZxid() - 1)) {
                if (!cursor.next()) {
                    return Optional.empty();
                }
                writer.last = cursor.bookmark().withoutPosition();
            } catch (StorageException e) {
                return Optional.empty();
            }
        }
        return Optional.of(writer);
    }

    String series() {
        return snapshot.series();
    }

    /** The last transaction in the store. */
    long zxid() {
        return last == null ? snapshot.zxid() : last.zxid();
    }

    /** The bytes of log that this writer has uploaded. */
    long bytes() {
        return bytes;
    }

    /** Whether the server still has what the series ends with. */
    boolean matchesServer() throws IOException {
        if (last == null) {
            return new SnapshotUpload(files, store).hasOriginal(snapshot);
        }
        try (LogCursor cursor = files.after(last).orElse(null)) {
            if (cursor != null) {
                last = cursor.bookmark();
            }
            return cursor != null;
        }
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
    void append(long committed) throws IOException {
        if (Zxid.epoch(committed) > Zxid.epoch(zxid())) {
            checkLeadsIntoEpoch(committed);
        }
        buffer.reset();
        try (LogCursor cursor = open()) {
            LogCursor.Bookmark end = null;
            long time = 0;
            while (cursor.zxid() < committed && cursor.next() && cursor.zxid() <= committed) {
                if (buffer.size() == 0) {
                    LogRecords.begin(buffer);
                }
                cursor.copyTo(buffer);
                end = cursor.bookmark();
                time = cursor.timeMillis();
                if (buffer.size() >= Piece.BYTES) {
                    upload(end, time);
                }
            }
            if (buffer.size() > 0) {
                upload(end, time);
            }
            checkReached(cursor, committed);
        }
    }

    /**
     * A ZooKeeper that receives a snapshot keeps its uncommitted proposals in the log, before a
     * gap.
     */
    private void checkLeadsIntoEpoch(long committed) throws IOException {
        long zxid = Zxid.of(Zxid.epoch(committed), 1);
        try (LogCursor cursor = open()) {
            while (cursor.zxid() < zxid && cursor.next()) {
                // The cursor fails at a gap.
            }
            if (cursor.zxid() < zxid) {
                checkReached(cursor, committed);
            }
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

    private void upload(LogCursor.Bookmark end, long timeMillis) throws IOException {
        byte[] content = buffer.toByteArray();
        store.put(
                new Piece(
                                series(),
                                Piece.LOG,
                                zxid(),
                                end.zxid(),
                                timeMillis,
                                Piece.checksumOf(content))
                        .key(),
                content);
        last = end;
        bytes += content.length;
        buffer.reset();
    }
}
