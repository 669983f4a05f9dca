package zabra.tools.backup;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import zabra.protocol.txn.LoggedTxn;

/** Finds out whether two series belong to one history. It serves one listing, on one thread. */
final class Comparison {
    /** What the store shows about two series. */
    enum Result {
        /** Both logs have the last transaction of the shorter one, so it lies within the other. */
        SAME_LOG,
        /** One begins after the other, with znodes of the other: after a gap, or a restore. */
        SAME_ZNODES,
        /** They contradict each other. */
        DIFFERENT,
        UNKNOWN
    }

    private static final long CLOCK_SKEW_MILLIS = 2000;

    /** So many creations of a sample are searched in a log. Each costs a download. */
    private static final int LOOKUPS = 4;

    private record Place(Series series, long zxid) {}

    private final PieceStore store;
    private final Origins origins;
    private final Map<List<Series>, Result> results = new HashMap<>();
    private final Map<Place, Optional<LoggedTxn>> headers = new HashMap<>();

    Comparison(PieceStore store, Origins origins) {
        this.store = store;
        this.origins = origins;
    }

    Result of(Series one, Series other) throws IOException {
        List<Series> pair =
                one.lastZxid() <= other.lastZxid() ? List.of(one, other) : List.of(other, one);
        if (!results.containsKey(pair)) {
            results.put(pair, compare(pair.getFirst(), pair.getLast()));
        }
        return results.get(pair);
    }

    private Result compare(Series shorter, Series longer) throws IOException {
        if (origins.recorded(shorter).isOtherCluster(origins.recorded(longer).cluster())) {
            return Result.DIFFERENT;
        }
        Result logs = compareLogs(shorter, longer, shorter.lastZxid());
        if (logs != Result.UNKNOWN) {
            return logs;
        }
        // The logs come first, because a wrong clock can have caused these records.
        if (shorter.differsFrom().contains(longer.name())
                || longer.differsFrom().contains(shorter.name())
                || wroteTooLate(shorter, longer)) {
            return Result.DIFFERENT;
        }
        return compareZnodes(shorter, longer);
    }

    /**
     * Whether the log of another series has the last transaction of an unreadable one. The name of
     * an object gives the zxid and the time of that transaction.
     */
    boolean endsWithin(Series unreadable, Series other) throws IOException {
        long zxid = unreadable.lastZxid();
        Optional<Piece> end = unreadable.lastLog().filter(piece -> piece.to() == zxid);
        return end.isPresent()
                && !unreadable.isUnlisted()
                && other.covers(zxid)
                && header(other, zxid)
                        .filter(txn ->
                                txn.zxid() == zxid && txn.timeMillis() == end.get().timeMillis())
                        .isPresent();
    }

    private Result compareLogs(Series shorter, Series longer, long zxid) throws IOException {
        if (!shorter.covers(zxid) || !longer.covers(zxid)) {
            return Result.UNKNOWN;
        }
        Optional<LoggedTxn> one = header(shorter, zxid);
        Optional<LoggedTxn> other = header(longer, zxid);
        if (one.isEmpty() || other.isEmpty()) {
            return Result.UNKNOWN;
        }
        return isSame(one.get(), other.get()) ? Result.SAME_LOG : Result.DIFFERENT;
    }

    /** A server may log a transaction without its digest. */
    private static boolean isSame(LoggedTxn one, LoggedTxn other) {
        return one.zxid() == other.zxid()
                && one.timeMillis() == other.timeMillis()
                && one.sessionId() == other.sessionId()
                && one.cxid() == other.cxid()
                && (!one.hasDigest() || !other.hasDigest() || one.digest() == other.digest());
    }

    /** A copy of an ensemble has its znodes. But the original still writes after the copy began. */
    private static boolean wroteTooLate(Series shorter, Series longer) {
        return shorter.lastZxid() <= longer.firstZxid()
                && shorter.lastLog()
                        .filter(end ->
                                end.timeMillis() - CLOCK_SKEW_MILLIS > longer.firstTimeMillis())
                        .isPresent();
    }

    private Result compareZnodes(Series shorter, Series longer) throws IOException {
        Origin early = sample(shorter, shorter.snapshots().reversed());
        Origin late = sample(longer, longer.snapshots());
        Result result = compareFirstShared(shorter, longer);
        for (Map.Entry<Long, Long> creation : early.created().entrySet()) {
            Long time = late.created().get(creation.getKey());
            if (time != null) {
                result = with(result, time.equals(creation.getValue()));
            }
        }
        return search(early, longer, search(late, shorter, result));
    }

    /** The record outlasts the snapshots of a series whose deletion was interrupted. */
    private Origin sample(Series series, List<Piece> snapshots) throws IOException {
        Optional<Origin> origin = origins.of(series, snapshots);
        return origin.isPresent() ? origin.get() : origins.recorded(series);
    }

    /** The end of a log can be damaged, and the first snapshot of an ensemble has no znodes. */
    private Result compareFirstShared(Series shorter, Series longer) throws IOException {
        long zxid = Math.max(shorter.firstZxid(), longer.firstZxid()) + 1;
        Result result = compareLogs(shorter, longer, zxid);
        // A common beginning does not prove that one lies within the other.
        return result == Result.SAME_LOG ? Result.SAME_ZNODES : result;
    }

    /** Adds what a log says about the newest creations that it covers. */
    private Result search(Origin origin, Series series, Result before) throws IOException {
        Result result = before;
        List<Long> covered =
                origin.created().descendingKeySet().stream()
                        .filter(series::covers)
                        .limit(LOOKUPS)
                        .toList();
        for (long zxid : covered) {
            Optional<LoggedTxn> txn = header(series, zxid);
            if (txn.isPresent()) {
                result =
                        with(
                                result,
                                txn.get().zxid() == zxid
                                        && txn.get().timeMillis() == origin.created().get(zxid));
            }
        }
        return result;
    }

    /** One contradiction outweighs all agreements. */
    private static Result with(Result before, boolean agrees) {
        return agrees && before != Result.DIFFERENT ? Result.SAME_ZNODES : Result.DIFFERENT;
    }

    /** The transaction without its content, which can be large. */
    private Optional<LoggedTxn> header(Series series, long zxid) throws IOException {
        Place place = new Place(series, zxid);
        if (!headers.containsKey(place)) {
            headers.put(
                    place,
                    new SeriesLog(store, series)
                            .at(zxid)
                            .map(txn ->
                                    new LoggedTxn(
                                            txn.sessionId(),
                                            txn.cxid(),
                                            txn.zxid(),
                                            txn.timeMillis(),
                                            null,
                                            txn.hasDigest(),
                                            txn.digest())));
        }
        return headers.get(place);
    }
}
