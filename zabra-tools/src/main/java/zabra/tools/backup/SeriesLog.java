package zabra.tools.backup;

import java.io.ByteArrayInputStream;
import java.io.IOException;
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

/** Finds single transactions in the log of a series, with little memory. */
record SeriesLog(ObjectStore store, Series series) {
    /** Short listings come first: a key begins with the zxid before its piece, in 16 digits. */
    private static final int[] PREFIX_DIGITS = {13, 11, 8, 0};

    private static final int LAST_PIECES = 64;

    /**
     * The first transaction at or after a zxid that the log covers; empty if its piece is damaged
     * or has just been deleted.
     */
    Optional<LoggedTxn> at(long zxid) throws IOException {
        List<Piece> found = new ArrayList<>();
        series.lastLog().filter(last -> last.holds(zxid)).ifPresent(found::add);
        for (int i = 0; found.isEmpty() && i < PREFIX_DIGITS.length; i++) {
            series.scan(
                    store,
                    Piece.LOG + "_" + "%016x".formatted(zxid).substring(0, PREFIX_DIGITS[i]),
                    piece -> {
                        if (piece.holds(zxid)) {
                            found.add(piece);
                        }
                    });
        }
        try {
            return found.isEmpty()
                    ? Optional.empty()
                    : search(found.getFirst(), txn -> txn.zxid() >= zxid, true);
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
        byte[] bytes = piece.read(store);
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
