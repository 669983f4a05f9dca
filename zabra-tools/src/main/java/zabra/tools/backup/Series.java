package zabra.tools.backup;

import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import zabra.storage.Disk;
import zabra.storage.StoredHistory;

/**
 * The snapshots and the unbroken log that one server has copied. A server begins a new series if
 * its log does not continue the last one. This is a summary of a listing: it does not hold the
 * pieces of the log, because a busy server adds 21,600 a day.
 */
public final class Series {
    static final Pattern NAME = Pattern.compile("[\\w.-]+-\\d{8}T\\d{9}Z");
    private static final String DIFFERS = "v1_differs_";
    private static final Pattern DIFFERS_KEY =
            Pattern.compile("(" + NAME + ")/" + DIFFERS + "(" + NAME + ")");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmssSSS'Z'", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);

    /** One upload of a snapshot, and how many of its pieces the store has. */
    private record Upload(Piece last, int pieces) {
        Upload with(Upload other) {
            return new Upload(
                    last.from() > other.last.from() ? last : other.last, pieces + other.pieces);
        }

        boolean isComplete() {
            return pieces == Math.ceilDiv(last.to(), Piece.BYTES);
        }
    }

    private final String name;
    private final Map<String, Upload> uploads = new HashMap<>();
    private final List<Piece> origins = new ArrayList<>();
    private final Set<String> differsFrom = new TreeSet<>();

    /** The unbroken parts of the log: from the zxid before each one to its last zxid. */
    private final NavigableMap<Long, Long> logged = new TreeMap<>();

    private List<Piece> snapshots;
    private Piece lastLog;
    private long firstTimeMillis = Long.MAX_VALUE;
    private long lastTimeMillis;

    private Series(String name) {
        this.name = name;
    }

    static String nameOf(String server, Instant begin) {
        return server + "-" + TIME.format(begin);
    }

    /** The series of one server, the oldest first. */
    static List<Series> ofServer(ObjectStore store, String server) throws IOException {
        return list(store, server + "-").stream().filter(series -> series.isOf(server)).toList();
    }

    /** The series whose names begin with a prefix, in the order of their names. */
    static List<Series> list(ObjectStore store, String prefix) throws IOException {
        Map<String, Series> all = new TreeMap<>();
        store.scan(
                prefix,
                key -> {
                    Optional<Piece> piece = Piece.parse(key);
                    if (piece.isPresent()) {
                        all.computeIfAbsent(piece.get().series(), Series::new).add(piece.get());
                        return;
                    }
                    Matcher note = DIFFERS_KEY.matcher(key);
                    if (note.matches()) {
                        all.computeIfAbsent(note.group(1), Series::new)
                                .differsFrom
                                .add(note.group(2));
                    }
                });
        all.values().forEach(Series::finish);
        return List.copyOf(all.values());
    }

    private void add(Piece piece) {
        if (piece.isOrigin()) {
            origins.add(piece);
            return;
        }
        firstTimeMillis = Math.min(firstTimeMillis, piece.timeMillis());
        lastTimeMillis = Math.max(lastTimeMillis, piece.timeMillis());
        if (!piece.isLog()) {
            uploads.merge(
                    piece.file() + " " + piece.timeMillis(), new Upload(piece, 1), Upload::with);
            return;
        }
        if (lastLog == null || piece.to() > lastLog.to()) {
            lastLog = piece;
        }
        // After an upload with an unknown result, pieces can overlap.
        long from = piece.from();
        long to = piece.to();
        for (var part = logged.floorEntry(to);
                part != null && part.getValue() >= from;
                part = logged.floorEntry(to)) {
            from = Math.min(from, part.getKey());
            to = Math.max(to, part.getValue());
            logged.remove(part.getKey());
        }
        logged.put(from, to);
    }

    private void finish() {
        Comparator<Piece> oldestFirst =
                Comparator.comparingLong(Piece::zxid).thenComparingLong(Piece::timeMillis);
        origins.sort(oldestFirst);
        snapshots =
                uploads.values().stream()
                        .filter(Upload::isComplete)
                        .map(Upload::last)
                        .sorted(oldestFirst)
                        .toList();
    }

    public String name() {
        return name;
    }

    boolean isOf(String server) {
        return name.startsWith(server) && name.lastIndexOf('-') == server.length();
    }

    /** Reads the series like a data directory. It downloads only what is read. */
    public StoredHistory history(ObjectStore store) throws IOException {
        List<Piece> log = new ArrayList<>();
        scan(store, Piece.LOG, log::add);
        log.sort(Comparator.comparingLong(Piece::to));
        return history(store, log);
    }

    /** The same with only a part of the log. */
    StoredHistory history(ObjectStore store, List<Piece> log) {
        Disk disk = new SeriesDisk(store, this, log);
        return new StoredHistory(disk, disk);
    }

    /** Lists the pieces whose keys continue with this text after the version. */
    void scan(ObjectStore store, String start, ObjectStore.Visitor<Piece> visitor)
            throws IOException {
        store.scan(
                Piece.keyPrefix(name) + start,
                key -> {
                    Optional<Piece> piece = Piece.parse(key);
                    if (piece.isPresent() && piece.get().series().equals(name)) {
                        visitor.visit(piece.get());
                    }
                });
    }

    /** The last piece of each complete snapshot, the oldest snapshot first. */
    List<Piece> snapshots() {
        return snapshots;
    }

    /** The objects that hold an {@link Origin}, the oldest first. Zabra 0.2.0 wrote none. */
    List<Piece> origins() {
        return origins;
    }

    /** The names of the series that were found to contradict this one. */
    Set<String> differsFrom() {
        return differsFrom;
    }

    /** The key of the empty object that records such a finding. */
    String differsKey(String other) {
        return name + "/" + DIFFERS + other;
    }

    Optional<Piece> lastLog() {
        return Optional.ofNullable(lastLog);
    }

    /** Whether the log must have this transaction, if it is one of this history. */
    boolean covers(long zxid) {
        Map.Entry<Long, Long> part = logged.lowerEntry(zxid);
        return part != null && zxid <= part.getValue();
    }

    /** Whether it has a complete snapshot, or a log. */
    boolean hasData() {
        return !snapshots.isEmpty() || lastLog != null;
    }

    /** Whether a piece of a snapshot is there, complete or not. */
    boolean hasUploads() {
        return !uploads.isEmpty();
    }

    /** The zxid of its oldest snapshot, or the one before its log. */
    long firstZxid() {
        return Math.min(
                logged.isEmpty() ? Long.MAX_VALUE : logged.firstKey(),
                snapshots.isEmpty() ? Long.MAX_VALUE : snapshots.getFirst().zxid());
    }

    long lastZxid() {
        return Math.max(
                lastLog == null ? 0 : lastLog.to(),
                snapshots.isEmpty() ? 0 : snapshots.getLast().zxid());
    }

    /** The earliest time of an upload or a transaction that it still has. */
    public long firstTimeMillis() {
        return firstTimeMillis;
    }

    long lastTimeMillis() {
        return lastTimeMillis;
    }

    /** Whether there is a snapshot, and no piece of the log after it is missing. */
    boolean isWhole() {
        if (snapshots.isEmpty()) {
            return false;
        }
        long first = snapshots.getFirst().zxid();
        Map.Entry<Long, Long> part = logged.floorEntry(first);
        return Math.max(first, part == null ? 0 : part.getValue()) == lastZxid();
    }
}
