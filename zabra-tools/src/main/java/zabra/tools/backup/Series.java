package zabra.tools.backup;

import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import zabra.protocol.Zxid;
import zabra.storage.Disk;
import zabra.storage.LogCursor;
import zabra.storage.StorageException;
import zabra.storage.StoredHistory;
import zabra.tools.text.Dates;

/**
 * The snapshots and the unbroken log that one server has copied. A server begins a new series if
 * its log does not continue the last one.
 */
public final class Series {
    static final Pattern NAME = Pattern.compile("[\\w.-]+-\\d{8}T\\d{9}Z");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmssSSS'Z'", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);

    private static final long CLOCK_SKEW_MILLIS = 10_000;

    private final String name;
    private final List<Piece> pieces;
    private final List<Piece> log;
    private final List<List<Piece>> snapshots;

    private Series(String name, List<Piece> pieces) {
        this.name = name;
        this.pieces = pieces;
        log =
                pieces.stream()
                        .filter(Piece::isLog)
                        .sorted(Comparator.comparingLong(Piece::to))
                        .toList();
        snapshots =
                pieces.stream()
                        .filter(piece -> !piece.isLog())
                        .sorted(
                                Comparator.comparingLong(Piece::zxid)
                                        .thenComparingLong(Piece::from))
                        .collect(
                                Collectors.groupingBy(
                                        piece -> piece.file() + " " + piece.timeMillis(),
                                        LinkedHashMap::new,
                                        Collectors.toList()))
                        .values()
                        .stream()
                        .filter(parts ->
                                parts.size() == Math.ceilDiv(parts.getFirst().to(), Piece.BYTES))
                        .toList();
    }

    static String nameOf(String server, Instant begin) {
        return server + "-" + TIME.format(begin);
    }

    /** The series of one server, the oldest first. */
    static List<Series> ofServer(ObjectStore store, String server) throws IOException {
        return list(store, server + "-").stream()
                .filter(series -> series.name.lastIndexOf('-') == server.length())
                .toList();
    }

    private static List<Series> list(ObjectStore store, String prefix) throws IOException {
        return store.list(prefix).stream()
                .flatMap(key -> Piece.parse(key).stream())
                .collect(Collectors.groupingBy(Piece::series, TreeMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(series -> new Series(series.getKey(), series.getValue()))
                .toList();
    }

    /**
     * All series that got beyond their first upload. The one that reaches furthest comes first.
     *
     * @throws IOException if zxids have gone backwards, so that the user must choose
     */
    public static List<Series> restorable(ObjectStore store) throws IOException {
        List<Series> all = furthestFirst(list(store, ""));
        if (areDifferentHistories(all, store)) {
            throw new IOException(
                    store.describe("")
                            + " holds different histories: a later transaction has a lower zxid."
                            + " Servers may have started without their data. Name one series, or"
                            + " move the wrong ones away:"
                            + all.stream()
                                    .map(series ->
                                            "\n  "
                                                    + store.describe(series.name)
                                                    + " ends with "
                                                    + Zxid.toString(series.lastZxid())
                                                    + " at "
                                                    + Dates.ISO.text(series.lastTimeMillis()))
                                    .collect(Collectors.joining()));
        }
        return all;
    }

    private static List<Series> furthestFirst(List<Series> all) {
        return all.stream()
                .filter(series -> !series.snapshots.isEmpty() || !series.log.isEmpty())
                .sorted(
                        Comparator.comparingLong(Series::lastZxid)
                                .thenComparing(Series::isWhole)
                                .reversed())
                .toList();
    }

    /** Whether zxids have gone backwards, as after a start without data. */
    static boolean areDifferentHistories(List<Series> series, ObjectStore store)
            throws IOException {
        List<Series> all = furthestFirst(series);
        return endsTooEarly(all) || reusesZxids(all) || contradicts(all, store);
    }

    /** Whether the series with the highest zxid lacks the latest transaction. */
    private static boolean endsTooEarly(List<Series> all) {
        if (all.isEmpty() || all.getFirst().log.isEmpty()) {
            return false;
        }
        long time = all.getFirst().log.getLast().timeMillis();
        return all.stream()
                .anyMatch(other -> !other.log.isEmpty() && other.log.getLast().timeMillis() > time);
    }

    /** Whether a series begins long after another has ended, but not above its zxids. */
    private static boolean reusesZxids(List<Series> all) {
        List<List<Piece>> logs =
                all.stream().map(Series::log).filter(log -> !log.isEmpty()).toList();
        for (List<Piece> old : logs) {
            for (List<Piece> later : logs) {
                if (later.getFirst().to() <= old.getLast().to()
                        && later.getFirst().timeMillis()
                                > old.getLast().timeMillis() + CLOCK_SKEW_MILLIS) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Whether the first series spans the last transaction of another one, but does not have it. */
    private static boolean contradicts(List<Series> all, ObjectStore store) throws IOException {
        for (int i = 1; i < all.size(); i++) {
            List<Piece> log = all.get(i).log;
            if (!log.isEmpty() && all.getFirst().lacks(log.getLast(), store)) {
                return true;
            }
        }
        return false;
    }

    private boolean lacks(Piece end, ObjectStore store) throws IOException {
        Piece own =
                log.stream()
                        .filter(piece -> piece.from() < end.to() && end.to() <= piece.to())
                        .findFirst()
                        .orElse(null);
        if (own == null) {
            return false;
        }
        try (LogCursor cursor = history(store).after(own.from())) {
            while (cursor.next()) {
                if (cursor.zxid() >= end.to()) {
                    return cursor.zxid() != end.to() || cursor.timeMillis() != end.timeMillis();
                }
            }
            return true;
        } catch (StorageException e) {
            // A damaged object shows nothing. The command that needs it reports the damage.
            return false;
        }
    }

    public String name() {
        return name;
    }

    /** Reads the series like a data directory. It downloads only what is read. */
    public StoredHistory history(ObjectStore store) {
        Disk disk = new SeriesDisk(store, this);
        return new StoredHistory(disk, disk);
    }

    List<Piece> pieces() {
        return pieces;
    }

    /** The oldest first. After an upload with an unknown result, pieces can overlap. */
    List<Piece> log() {
        return log;
    }

    /** The pieces of each complete snapshot, the oldest snapshot first. */
    List<List<Piece>> snapshots() {
        return snapshots;
    }

    long lastZxid() {
        return Math.max(
                log.isEmpty() ? 0 : log.getLast().to(),
                snapshots.isEmpty() ? 0 : snapshots.getLast().getFirst().zxid());
    }

    long lastTimeMillis() {
        return pieces.stream().mapToLong(Piece::timeMillis).max().orElseThrow();
    }

    /** Whether there is a snapshot, and no piece of the log after it is missing. */
    boolean isWhole() {
        if (snapshots.isEmpty()) {
            return false;
        }
        long reached = snapshots.getFirst().getFirst().zxid();
        for (Piece piece : log) {
            if (piece.from() > reached) {
                return false;
            }
            reached = Math.max(reached, piece.to());
        }
        return reached == lastZxid();
    }
}
