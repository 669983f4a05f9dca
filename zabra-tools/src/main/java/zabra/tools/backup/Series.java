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
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import zabra.protocol.Zxid;
import zabra.storage.Disk;
import zabra.storage.StoredHistory;

/**
 * The snapshots and the unbroken log that one server has copied. A server begins a new series if
 * its log does not continue the last one. This is a summary of a listing: it does not hold the
 * pieces of the log, because a busy server adds 21,600 a day.
 */
public final class Series {
    private static final Pattern NAME = Pattern.compile("[\\w.-]+-\\d{8}T\\d{9}Z");
    private static final String DIFFERS = "v1_differs_";
    private static final Pattern DIFFERS_KEY =
            Pattern.compile("(" + NAME + ")/" + DIFFERS + "(" + NAME + ")");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmssSSS'Z'", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);

    /** One upload of a snapshot, and how many of its pieces the store has. */
    private record Upload(Piece last, int pieces) {
        Upload with(Upload other) {
            // Two encrypted copies of a piece have different keys, which are listed together.
            return other.last.from() > last.from() ? new Upload(other.last, pieces + 1) : this;
        }

        boolean isComplete() {
            return pieces == Math.ceilDiv(last.to(), Piece.BYTES);
        }
    }

    /** Takes the pieces of a log while it returns true. */
    interface LogVisitor {
        boolean visit(Piece piece, long contentBytes) throws IOException;
    }

    /** Ends a listing. */
    private static final class Enough extends IOException {
        private static final long serialVersionUID = 1;
    }

    private final String name;
    private final Map<String, Upload> uploads = new HashMap<>();
    private final List<Piece> origins = new ArrayList<>();
    private final Set<String> differsFrom = new TreeSet<>();

    private final NavigableSet<String> keyIds = new TreeSet<>();
    private final LogRanges logged = new LogRanges();

    private List<Piece> snapshots;
    private Piece lastLog;
    private Piece lastIdle;
    private boolean unlisted;
    private long objects;
    private long bytes;
    private long firstTimeMillis = Long.MAX_VALUE;
    private long firstLogMillis = Long.MAX_VALUE;
    private long lastTimeMillis;

    private Series(String name) {
        this.name = name;
    }

    static String nameOf(String server, Instant begin) {
        return server + "-" + TIME.format(begin);
    }

    static boolean isName(String text) {
        return NAME.matcher(text).matches();
    }

    /** The series of one server, the oldest first. */
    static List<Series> ofServer(PieceStore store, String server) throws IOException {
        return list(store, server + "-").stream().filter(series -> series.isOf(server)).toList();
    }

    /** The series whose names begin with a prefix, in the order of their names. */
    static List<Series> list(PieceStore store, String prefix) throws IOException {
        Map<String, Series> all = new TreeMap<>();
        try {
            store.objects().scan(prefix, key -> add(all, key, 0));
        } catch (PartialListing e) {
            addUnlisted(store, all, e);
        }
        return finish(store, all);
    }

    /** All series, with their {@link #bytes}. A directory needs one more call for each object. */
    static List<Series> listWithSizes(PieceStore store) throws IOException {
        Map<String, Series> all = new TreeMap<>();
        try {
            store.objects().scanSizes("", entry -> add(all, entry.key(), entry.bytes()));
        } catch (PartialListing e) {
            addUnlisted(store, all, e);
        }
        return finish(store, all);
    }

    /** Such a series seems to have no objects. */
    private static void addUnlisted(
            PieceStore store, Map<String, Series> all, PartialListing listing) {
        store.unreadable().putAll(listing.reasons());
        for (String name : listing.reasons().keySet()) {
            Series series = new Series(name);
            series.unlisted = true;
            all.put(name, series);
        }
    }

    private static void add(Map<String, Series> all, String key, long bytes) {
        Optional<Piece> piece = Piece.parse(key);
        if (piece.isPresent()) {
            Series series = all.computeIfAbsent(piece.get().series(), Series::new);
            series.objects++;
            series.bytes += bytes;
            series.add(piece.get());
            return;
        }
        Matcher note = DIFFERS_KEY.matcher(key);
        if (note.matches()) {
            all.computeIfAbsent(note.group(1), Series::new).differsFrom.add(note.group(2));
        }
    }

    private static List<Series> finish(PieceStore store, Map<String, Series> all)
            throws IOException {
        for (Series series : all.values()) {
            series.finish();
            if (series.lostEnd().isPresent()) {
                // A listing can miss a piece that was written just before the mark.
                series.addLog(store, series.logged, series::add);
            }
            series.closeHoles(store, series.logged, series::add);
        }
        return List.copyOf(all.values());
    }

    /**
     * A listing during a merge can miss both the merged piece and its parts. The next listing has
     * the merged one.
     */
    private void closeHoles(PieceStore store, LogRanges ranges, Consumer<Piece> found)
            throws IOException {
        long first = snapshots.isEmpty() ? ranges.first() : snapshots.getFirst().zxid();
        List<Long> holes = List.of();
        while (!ranges.holesAfter(first).isEmpty() && !ranges.holesAfter(first).equals(holes)) {
            holes = ranges.holesAfter(first);
            addLog(store, ranges, found);
        }
    }

    private void addLog(PieceStore store, LogRanges ranges, Consumer<Piece> found)
            throws IOException {
        scan(
                store,
                Piece.LOG,
                piece -> {
                    if (ranges.add(piece)) {
                        found.accept(piece);
                    }
                });
    }

    private void add(Piece piece) {
        if (piece.isGuard()) {
            return;
        }
        keyIds.add(piece.keyId());
        if (piece.isOrigin()) {
            origins.add(piece);
            return;
        }
        if (piece.isIdle()) {
            lastIdle = piece;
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
        firstLogMillis = Math.min(firstLogMillis, piece.timeMillis());
        logged.add(piece);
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
    public StoredHistory history(PieceStore store) throws IOException {
        List<Piece> log = new ArrayList<>();
        LogRanges ranges = new LogRanges();
        addLog(store, ranges, log::add);
        if (lastLog != null && ranges.add(lastLog)) {
            log.add(lastLog);
        }
        closeHoles(store, ranges, log::add);
        return history(store, log);
    }

    /** The same with only a part of the log. */
    StoredHistory history(PieceStore store, List<Piece> log) {
        Disk disk = new SeriesDisk(store, this, log);
        return new StoredHistory(disk, disk);
    }

    /**
     * Lists the pieces whose keys continue with this text after the version. It leaves out the
     * guard, and pieces that are not encrypted like the series.
     */
    void scan(PieceStore store, String start, ObjectStore.Visitor<Piece> visitor)
            throws IOException {
        store.objects()
                .scan(
                        Piece.keyPrefix(name) + start,
                        key -> {
                            Optional<Piece> piece = own(key, name, keyId());
                            if (piece.isPresent()) {
                                visitor.visit(piece.get());
                            }
                        });
    }

    /** The same for the beginning of a log. */
    static void scanLog(PieceStore store, String name, String keyId, LogVisitor visitor)
            throws IOException {
        try {
            store.objects()
                    .scanSizes(
                            Piece.keyPrefix(name) + Piece.LOG,
                            entry -> {
                                Piece piece = own(entry.key(), name, keyId).orElse(null);
                                if (piece != null
                                        && !visitor.visit(
                                                piece,
                                                piece.contentBytes() == Piece.UNCOMPRESSED
                                                        ? entry.bytes()
                                                        : piece.contentBytes())) {
                                    throw new Enough();
                                }
                            });
        } catch (Enough e) {
            // The visitor has what it needs.
        }
    }

    private static Optional<Piece> own(String key, String name, String keyId) {
        return Piece.parse(key)
                .filter(piece ->
                        piece.series().equals(name)
                                && piece.keyId().equals(keyId)
                                && !piece.isGuard());
    }

    /** The key that encrypts the whole series; empty if it is not encrypted. */
    public String keyId() {
        return keyIds.isEmpty() ? "" : keyIds.last();
    }

    /** Whether somebody has added objects with another key, or with none. */
    boolean isMixed() {
        return keyIds.size() > 1;
    }

    /** Whether its directory cannot be read, so that nothing is known of it. */
    boolean isUnlisted() {
        return unlisted;
    }

    long objects() {
        return objects;
    }

    long bytes() {
        return bytes;
    }

    /** The newest mark that the server had nothing after the end of this series. */
    Optional<Piece> lastIdle() {
        return Optional.ofNullable(lastIdle).filter(mark -> mark.to() == lastZxid());
    }

    /** Describes the loss, if a mark shows that the series has reached further. */
    Optional<String> lostEnd() {
        return Optional.ofNullable(lastIdle)
                .filter(mark -> mark.to() > lastZxid())
                .map(mark -> "the end of its log is missing, up to " + Zxid.toString(mark.to()));
    }

    /** The oldest snapshot from which the log leads to the end. */
    Optional<Piece> firstUsableSnapshot() {
        return snapshots.stream()
                .filter(snapshot -> logged.reach(snapshot.zxid()) == lastZxid())
                .findFirst();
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
        return logged.covers(zxid);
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
                logged.first(), snapshots.isEmpty() ? Long.MAX_VALUE : snapshots.getFirst().zxid());
    }

    public long lastZxid() {
        return Math.max(
                lastLog == null ? 0 : lastLog.to(),
                snapshots.isEmpty() ? 0 : snapshots.getLast().zxid());
    }

    /** The earliest time of an upload or a transaction that it still has. */
    public long firstTimeMillis() {
        return firstTimeMillis;
    }

    /** Whether it begins with no transaction, and its first piece of the log ends after a time. */
    boolean wasEmptyAt(Instant time) {
        return firstZxid() == 0 && firstLogMillis > time.toEpochMilli();
    }

    long lastTimeMillis() {
        return lastTimeMillis;
    }

    /** Whether there is a snapshot, and no piece of the log after it is missing. */
    boolean isWhole() {
        return !snapshots.isEmpty()
                && !isMixed()
                && logged.reach(snapshots.getFirst().zxid()) == lastZxid();
    }
}
