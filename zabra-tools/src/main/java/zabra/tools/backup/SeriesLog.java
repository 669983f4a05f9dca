package zabra.tools.backup;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import zabra.protocol.JuteReader;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.storage.LogRecords;
import zabra.storage.StorageException;

/** Reads the log of a series with little memory, also while it is merged. One thread. */
final class SeriesLog {
    /** Short listings come first: a key begins with the zxid before its piece, in 16 digits. */
    private static final int[] PREFIX_DIGITS = {13, 11, 8, 0};

    private static final int LAST_PIECES = 64;

    /** The piece that has replaced another can itself be merged at that moment. */
    private static final int ATTEMPTS = 3;

    private final PieceStore store;
    private final Series series;

    /** The last piece that stood in for a deleted one. It has the next ones, too. */
    private Piece merged;

    private LogContent mergedContent;

    SeriesLog(PieceStore store, Series series) {
        this.store = store;
        this.series = series;
    }

    /** The transactions of a piece after a zxid, as a log file. */
    byte[] file(Piece piece, long after) throws IOException {
        if (merged == null || merged.from() > after || merged.to() < piece.to()) {
            try {
                return after == piece.from()
                        ? store.read(piece)
                        : content(piece).file(after, piece.to());
            } catch (NoSuchFileException e) {
                loadMerged(piece, after);
            } catch (StorageException damage) {
                return fromParts(piece, after).orElseThrow(() -> damage);
            }
        }
        return mergedContent.file(after, piece.to());
    }

    private LogContent content(Piece piece) throws IOException {
        return new LogContent(piece, store.read(piece), store.describe(piece.key()));
    }

    private void loadMerged(Piece gone, long after) throws IOException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Optional<Piece> found = find(after, gone.to());
            try {
                if (found.isPresent()) {
                    mergedContent = content(found.get());
                    merged = found.get();
                    return;
                }
            } catch (NoSuchFileException e) {
                // The next listing has its successor.
            }
        }
        throw new StorageException(store.describe(gone.key()) + " has just been deleted");
    }

    /** The parts of a merged piece stay if it was damaged on its way. */
    private Optional<byte[]> fromParts(Piece damaged, long after) throws IOException {
        List<Piece> parts = new ArrayList<>();
        LogRanges ranges = new LogRanges();
        series.scan(
                store,
                Piece.LOG,
                piece -> {
                    if (piece.to() > after
                            && piece.to() <= damaged.to()
                            && !piece.equals(damaged)
                            && ranges.add(piece)) {
                        parts.add(piece);
                    }
                });
        return ranges.reach(after) == damaged.to()
                ? Optional.of(LogContent.join(parts, after, this::content))
                : Optional.empty();
    }

    /** A piece with all transactions after one zxid, up to and with another. */
    private Optional<Piece> find(long after, long upTo) throws IOException {
        List<Piece> found = new ArrayList<>();
        for (int i = 0; found.isEmpty() && i < PREFIX_DIGITS.length; i++) {
            series.scan(
                    store,
                    Piece.LOG + "_" + "%016x".formatted(after).substring(0, PREFIX_DIGITS[i]),
                    piece -> {
                        if (piece.from() <= after && upTo <= piece.to()) {
                            found.add(piece);
                        }
                    });
        }
        return found.stream().findFirst();
    }

    /**
     * The first transaction at or after a zxid that the log covers; empty if its piece is damaged
     * or has just been deleted.
     */
    Optional<LoggedTxn> at(long zxid) throws IOException {
        Optional<Piece> found = series.lastLog().filter(last -> last.holds(zxid));
        for (int attempt = 0; found.isEmpty() && attempt < ATTEMPTS; attempt++) {
            found = find(zxid - 1, zxid);
        }
        try {
            return found.isEmpty()
                    ? Optional.empty()
                    : search(found.get(), txn -> txn.zxid() >= zxid, true);
        } catch (StorageException e) {
            // The command that needs this piece reports the damage.
            return Optional.empty();
        }
    }

    /** The last transaction that changes a lasting znode; empty if the end of the log has none. */
    Optional<LoggedTxn> lastChange() throws IOException {
        TreeSet<Piece> end = new TreeSet<>(Comparator.comparingLong(Piece::to));
        series.scan(
                store,
                Piece.LOG,
                piece -> {
                    end.add(piece);
                    if (end.size() > LAST_PIECES) {
                        end.pollFirst();
                    }
                });
        long reached = series.lastZxid();
        for (Piece piece : end.reversed()) {
            if (piece.to() < reached) {
                break;
            }
            Optional<LoggedTxn> change = search(piece, SeriesLog::isChange, false);
            if (change.isPresent()) {
                return change;
            }
            reached = piece.from();
        }
        return Optional.empty();
    }

    private static boolean isChange(LoggedTxn logged) {
        Txn txn = logged.txn();
        return !(txn instanceof Txn.CreateSession
                || txn instanceof Txn.CloseSession
                || txn instanceof Txn.Failed);
    }

    /** The first or the last transaction of a piece that is wanted. */
    private Optional<LoggedTxn> search(Piece piece, Predicate<LoggedTxn> wanted, boolean first)
            throws IOException {
        byte[] bytes = file(piece, piece.from());
        LoggedTxn found = null;
        try (LogRecords records =
                new LogRecords(new ByteArrayInputStream(bytes), piece.key(), bytes.length)) {
            while (!(first && found != null) && records.next()) {
                LoggedTxn txn = LoggedTxn.read(new JuteReader(records.payload()));
                if (wanted.test(txn)) {
                    found = txn;
                }
            }
        }
        return Optional.ofNullable(found);
    }
}
