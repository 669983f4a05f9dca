package zabra.storage;

import java.io.Closeable;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;

/**
 * Compares a repeated transaction with its first copy in the log. ZooKeeper logs transactions again
 * after it has failed to join its leader. One thread at a time.
 */
final class FirstCopies implements Closeable {
    enum Comparison {
        SAME,
        DIFFERENT,
        /** Zabra has written both records. It never repeats one, so a file is from elsewhere. */
        FROM_ELSEWHERE,
        /** No earlier record has the zxid, or that record is more than 4 GiB back. */
        NO_COPY
    }

    @FunctionalInterface
    interface Files {
        TxnLogReader open(String name) throws IOException;
    }

    private final RecordPositions positions = new RecordPositions(64 << 10, 64 << 10);
    private final Files files;

    /** Stands at the first copy that was compared last. */
    private Optional<TxnLogReader> last = Optional.empty();

    /** The zxid of that copy; -1 for none. */
    private long lastZxid = -1;

    FirstCopies(Files files) {
        this.files = files;
    }

    /** Notes the reader's record. Its zxid must be greater than each zxid that was noted before. */
    void note(TxnLogReader at) {
        positions.appended(at.zxid(), at.name(), at.recordPosition());
    }

    Comparison compare(TxnLogReader repeat) throws IOException {
        long zxid = repeat.zxid();
        Optional<RecordPositions.Position> start = positions.before(zxid);
        if (start.isEmpty()) {
            return Comparison.NO_COPY;
        }
        TxnLogReader first = readerBefore(zxid, start.get());
        while (first.next() && first.zxid() <= zxid) {
            if (first.zxid() == zxid) {
                lastZxid = zxid;
                return compare(first, repeat);
            }
        }
        close();
        return Comparison.NO_COPY;
    }

    private static Comparison compare(TxnLogReader first, TxnLogReader repeat) {
        if (!haveSameTxn(first, repeat)) {
            return Comparison.DIFFERENT;
        }
        return first.isMarked() && repeat.isMarked() ? Comparison.FROM_ELSEWHERE : Comparison.SAME;
    }

    /** Reuses the last reader if possible, because repeats usually come in order. */
    private TxnLogReader readerBefore(long zxid, RecordPositions.Position start)
            throws IOException {
        if (last.filter(reader -> reader.name().equals(start.file())).isEmpty()) {
            close();
            last = Optional.of(files.open(start.file()));
        }
        TxnLogReader reader = last.orElseThrow();
        if (lastZxid < start.zxid() || lastZxid >= zxid) {
            reader.skipTo(start.offset());
        }
        return reader;
    }

    /**
     * Compares up to the end of the shorter record. A leader of ZooKeeper 3.5 sends a transaction
     * without the optional fields at its end, such as the digest.
     */
    private static boolean haveSameTxn(TxnLogReader one, TxnLogReader other) {
        int length = Math.min(one.length(), other.length());
        return Arrays.equals(
                one.array(),
                one.offset(),
                one.offset() + length,
                other.array(),
                other.offset(),
                other.offset() + length);
    }

    @Override
    public void close() throws IOException {
        Optional<TxnLogReader> open = last;
        last = Optional.empty();
        lastZxid = -1;
        if (open.isPresent()) {
            open.get().close();
        }
    }
}
