package zabra.storage;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import zabra.protocol.JuteReader;
import zabra.protocol.txn.LoggedTxn;

/** Reads transactions in order, from all log files. One thread. */
public final class LogCursor implements Closeable {
    /**
     * Identifies a transaction, so that a later cursor can continue after it.
     *
     * @param file the log file; empty if it is unknown
     * @param offset where the record begins in that file
     */
    public record Bookmark(long zxid, long checksum, String file, long offset) {
        /** The same transaction, to be searched in other files. */
        public Bookmark withoutPosition() {
            return new Bookmark(zxid, checksum, "", 0);
        }
    }

    /** The last transaction of a copy, and its time. */
    public record Copied(Bookmark last, long timeMillis) {}

    static final int TIME_IN_PAYLOAD = 20;

    private final LogHistory history;

    LogCursor(LogHistory history) {
        this.history = history;
    }

    boolean find(Bookmark bookmark) throws IOException {
        history.startAt(bookmark.file(), bookmark.offset());
        try {
            return next() && bookmark().withoutPosition().equals(bookmark.withoutPosition());
        } catch (StorageException e) {
            return false;
        }
    }

    /**
     * Moves to the next transaction. Returns false if there is none.
     *
     * @throws StorageException if damage or a gap comes first
     */
    public boolean next() throws IOException {
        try {
            return history.next();
        } catch (StorageException e) {
            throw withoutAdvice(e);
        }
    }

    /** Fails if {@link #next} has returned false because of a damaged record. */
    public void checkEnd() throws IOException {
        try {
            history.checkEnd();
        } catch (StorageException e) {
            throw withoutAdvice(e);
        }
    }

    /** The advice is for a server that cannot start. */
    private static StorageException withoutAdvice(StorageException e) {
        return new StorageException(e.kind(), e.problem(), e);
    }

    public long zxid() {
        return history.zxid();
    }

    public long timeMillis() {
        return LogFormat.getLong(history.array(), history.offset() + TIME_IN_PAYLOAD);
    }

    /** The caller may keep the result. */
    public LoggedTxn txn() {
        return Recovery.decode(history, new JuteReader());
    }

    /**
     * Writes the next records as they are in the file, up to a zxid, or until it has written enough
     * bytes. It may move past the zxid. Returns empty if it wrote nothing.
     */
    public Optional<Copied> copyUpTo(long zxid, int enough, OutputStream out) throws IOException {
        Copied copied = null;
        for (int bytes = 0; bytes < enough && zxid() < zxid && next() && zxid() <= zxid; ) {
            int from = history.offset() - LogFormat.PREFIX_LENGTH;
            history.passBuffered(zxid);
            int length = history.offset() + history.length() + 1 - from;
            out.write(history.array(), from, length);
            bytes += length;
            copied = new Copied(bookmark(), timeMillis());
        }
        return Optional.ofNullable(copied);
    }

    public Bookmark bookmark() {
        return new Bookmark(
                zxid(),
                LogFormat.getLong(history.array(), history.offset() - LogFormat.PREFIX_LENGTH),
                history.fileName(),
                history.recordEnd() - history.length() - LogFormat.FRAME_LENGTH);
    }

    @Override
    public void close() throws IOException {
        history.close();
    }
}
