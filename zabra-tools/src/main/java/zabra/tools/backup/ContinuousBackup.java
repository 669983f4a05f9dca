package zabra.tools.backup;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import zabra.protocol.Zxid;
import zabra.storage.FailureText;
import zabra.storage.StorageException;
import zabra.storage.StoredHistory;
import zabra.tools.keys.BackupKeys;

/**
 * Keeps a store up to date with the files of one server. It only reads them, so it cannot make the
 * server wait. One thread.
 */
public final class ContinuousBackup {
    /**
     * The settings.
     *
     * @param server the name of this server in the store
     * @param keep how far back a restore must be possible; empty to delete and merge nothing
     */
    public record Settings(
            ObjectStore store, String server, Optional<Duration> keep, BackupKeys keys) {
        /** Without encryption. */
        public Settings(ObjectStore store, String server, Optional<Duration> keep) {
            this(store, server, keep, BackupKeys.NONE);
        }

        PieceStore pieces() {
            return new PieceStore(store, keys);
        }
    }

    /** Work whose failure does not concern the copy of the log. */
    private interface Chore {
        void run() throws IOException;
    }

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(30);
    private static final Duration MERGE_INTERVAL = Duration.ofMinutes(10);
    private static final Duration UPKEEP_INTERVAL = Duration.ofHours(1);
    private static final Duration SNAPSHOT_INTERVAL = Duration.ofHours(6);

    /** A backup that begins a series in so many copies in a row makes no progress. */
    private static final int BEGINS_MAX = 3;

    private static final Duration BEGIN_PAUSE = Duration.ofMinutes(5);

    /** After this much log a new snapshot is copied, to keep restores short. */
    private static final long SNAPSHOT_LOG_BYTES = 1L << 30;

    private final StoredHistory files;
    private final Settings settings;
    private final PieceStore store;
    private final SnapshotUpload snapshots;
    private final Executor background;
    private final Consumer<String> notes;
    private final BackupMetrics metrics;
    private final Retention retention;
    private final Merger merger;
    private final IdleMarks marks;

    /** The last failure of each chore. */
    private final Map<String, String> choreFailures = new ConcurrentHashMap<>();

    private final PieceBuffer buffer = new PieceBuffer();
    private SeriesWriter writer;

    /** The server's {@code cluster.name} at the last copy. */
    private String cluster = "";

    /** The last series that the server's files continued; null if there was none yet. */
    private String series;

    /** A series to which the store has refused to add, because another user owns it. */
    private String unwritable = "";

    private int beginsInARow;
    private Instant nextBegin = Instant.MIN;

    /** Completes with false if the store has lost or archived a part of the series. */
    private CompletableFuture<Boolean> upkeep = CompletableFuture.completedFuture(true);

    private Instant nextCheck = Instant.MIN;
    private Instant nextUpkeep = Instant.MIN;
    private Instant nextDeletion = Instant.MIN;
    private Instant nextMerge = Instant.MIN;
    private volatile boolean merged = true;
    private long bytesAtSnapshot;

    /**
     * {@code background} copies later snapshots, and merges and deletes old objects, so that the
     * log does not wait for that.
     */
    public ContinuousBackup(
            StoredHistory files,
            Settings settings,
            Executor background,
            Consumer<String> notes,
            BackupMetrics metrics) {
        this.metrics = metrics;
        this.files = files;
        this.settings = settings;
        this.background = background;
        this.notes = notes;
        store = settings.pieces();
        snapshots = new SnapshotUpload(files, store);
        retention = new Retention(settings, notes, metrics);
        marks = new IdleMarks(store, settings.keep().isPresent());
        merger =
                new Merger(
                        store,
                        reason -> {
                            metrics.failed();
                            notes.accept("A piece of the log is not merged: " + reason);
                        });
    }

    /**
     * Copies what is new. It may be called again after a failure.
     *
     * @param committed the last transaction that the server had applied before this call
     * @param clusterName the server's {@code cluster.name}; empty if it has none
     * @return the last transaction in the store
     */
    public long copy(long committed, String clusterName, Instant now) throws IOException {
        if (!clusterName.equals(cluster)) {
            cluster = clusterName;
            writer = null;
        }
        if (!upkeep.getNow(true)) {
            upkeep = CompletableFuture.completedFuture(true);
            writer = null;
        }
        try {
            checkStore(now);
            append(committed, now);
        } catch (IOException e) {
            // Only the store knows whether a failed upload has arrived.
            writer = null;
            startDeletion(now);
            throw e;
        }
        long stored = writer.zxid();
        if (reaches(stored, committed) && !isAhead(stored, committed) && marks.isDue(writer, now)) {
            attempt("Cannot replace the mark of an idle server", () -> marks.write(writer, now));
        }
        startUpkeep(now);
        return stored;
    }

    /** Fails if the last upkeep has found a directory whose history this user cannot tell. */
    void requireKnownHistory() throws IOException {
        if (!retention.unknownHistory().isEmpty()) {
            throw new IOException("the copy is complete, but " + retention.unknownHistory());
        }
    }

    private void append(long committed, Instant now) throws IOException {
        Optional<String> obstacle = writer == null ? resume() : Optional.empty();
        boolean begins = writer == null || !writer.matchesServer();
        if (begins && now.isBefore(nextBegin)) {
            throw noProgress();
        }
        if (begins) {
            begin(
                    -1,
                    committed,
                    now,
                    obstacle.orElse(
                            "this is the server's first backup in the store, or its log does not"
                                    + " continue the earlier backup"));
        }
        series = writer.series();
        try {
            writer.append(committed, buffer);
        } catch (StorageException gap) {
            begin(writer.zxid(), committed, now, gap.getMessage());
            writer.append(committed, buffer);
        } catch (AccessDeniedException e) {
            unwritable = begins ? unwritable : series;
            throw e;
        }
        beginsInARow = begins ? beginsInARow + 1 : 0;
        nextBegin = Instant.MIN;
        if (begins
                && (beginsInARow >= BEGINS_MAX
                        || !isKept(Series.list(store, series), writer)
                        || store.objects().findArchived(series).isPresent())) {
            nextBegin = now.plus(BEGIN_PAUSE);
            throw noProgress();
        }
    }

    private IOException noProgress() {
        return new IOException(
                "the backup cannot continue "
                        + store.describe(series)
                        + ", although it has just written that. The store must list and give back"
                        + " all objects. The backup copies the snapshot again every "
                        + BEGIN_PAUSE.toMinutes()
                        + " minutes");
    }

    /** Whether a listing has all that the writer has stored. */
    private static boolean isKept(List<Series> all, SeriesWriter end) {
        return all.stream()
                .anyMatch(one ->
                        one.name().equals(end.series())
                                && one.isWhole()
                                && one.lastZxid() >= end.zxid());
    }

    private void reportLoss(String name) {
        metrics.failed();
        notes.accept("The store has lost objects of " + store.describe(name));
    }

    /** A new leader reports the start of its epoch, which is not a transaction. */
    static boolean reaches(long stored, long committed) {
        return stored >= committed || Zxid.counter(committed) == 0;
    }

    /** Whether the store has a transaction that the server has not reported. */
    static boolean isAhead(long stored, long committed) {
        return stored > committed && Zxid.counter(stored) != 0;
    }

    /** An idle server causes no upload, and an upload does not show that a bucket was emptied. */
    private void checkStore(Instant now) throws IOException {
        if (writer != null && !now.isBefore(nextCheck)) {
            nextCheck = now.plus(CHECK_INTERVAL);
            if (!writer.hasSnapshot()) {
                // The retention deletes that snapshot, too, and then the series goes on.
                if (!isKept(Series.list(store, series), writer)) {
                    reportLoss(series);
                }
                writer = null;
            }
        }
    }

    /** Returns the reason if another key or an archived object ends the last series. */
    private Optional<String> resume() throws IOException {
        List<Series> all = Retention.list(settings);
        checkKey(all, settings);
        Series last =
                all.stream()
                        .filter(other -> other.isOf(settings.server()))
                        .reduce((_, later) -> later)
                        .orElse(null);
        bytesAtSnapshot = 0;
        if (last != null && last.hasData() && !last.keyId().equals(store.keys().id())) {
            return Optional.of("the key " + store.keys().id() + " is new");
        }
        Optional<String> archived =
                last == null ? Optional.empty() : store.objects().findArchived(last.name());
        if (archived.isPresent()) {
            metrics.failed();
            return archived;
        }
        if (last != null
                && last.hasData()
                && !last.name().equals(unwritable)
                && !new Origins(store).recorded(last).isOtherCluster(cluster)) {
            writer = SeriesWriter.resume(files, store, last).orElse(null);
        }
        return Optional.empty();
    }

    /** Lists the store, and fails if the backup would refuse it. */
    public static void check(Settings settings) throws IOException {
        checkKey(Retention.list(settings), settings);
    }

    /**
     * A store with encrypted series takes no plain one, and none with a key that is wrong by
     * mistake. While the key changes, other servers may already use one that this one lacks.
     */
    private static void checkKey(List<Series> all, Settings settings) throws IOException {
        List<Series> encrypted =
                all.stream().filter(one -> one.hasData() && !one.keyId().isEmpty()).toList();
        List<Series> own = encrypted.stream().filter(one -> one.isOf(settings.server())).toList();
        List<Series> asked = own.isEmpty() ? encrypted : List.of(own.getLast());
        if (!asked.isEmpty()
                && asked.stream().noneMatch(one -> settings.keys().opens(one.keyId()))) {
            Series last = asked.getLast();
            settings.keys().require(last.keyId(), settings.store().describe(last.name()));
        }
    }

    private void begin(long after, long committed, Instant now, String why) throws IOException {
        String name = Series.nameOf(settings.server(), now);
        Piece snapshot =
                snapshots
                        .newest(name, cluster, after, committed, now)
                        .orElseThrow(() ->
                                new StorageException(
                                        why
                                                + ", and the server has no snapshot to begin again"
                                                + " with"));
        writer = new SeriesWriter(files, store, snapshot);
        series = name;
        bytesAtSnapshot = 0;
        // The upkeep reports at once if this series is another history.
        nextUpkeep = Instant.MIN;
        notes.accept("Began " + store.describe(name) + " with " + snapshot.file() + ": " + why);
    }

    private void startUpkeep(Instant now) {
        boolean muchLog = writer.bytes() - bytesAtSnapshot >= SNAPSHOT_LOG_BYTES;
        boolean due = muchLog || !now.isBefore(nextUpkeep);
        if (!upkeep.isDone() || (!due && merged && now.isBefore(nextMerge))) {
            return;
        }
        nextMerge = now.plus(MERGE_INTERVAL);
        merged = true;
        if (due) {
            nextUpkeep = now.plus(UPKEEP_INTERVAL);
        }
        if (muchLog) {
            bytesAtSnapshot = writer.bytes();
        }
        SeriesWriter end = writer.copy();
        String clusterName = cluster;
        inBackground(
                reason -> {
                    metrics.failed();
                    notes.accept("Cannot copy a snapshot or delete old objects: " + reason);
                },
                () -> {
                    if (due) {
                        choreFailures.clear();
                    }
                    if (due && !upkeep(end, clusterName, muchLog, now)) {
                        return false;
                    }
                    if (settings.keep().isPresent()) {
                        attempt(
                                "Cannot merge the small pieces of the log",
                                () -> merged = merger.merge(end.series(), end.zxid()));
                    }
                    return true;
                });
    }

    /** The same failure is noted once an hour. */
    private void attempt(String what, Chore chore) {
        try {
            chore.run();
            choreFailures.remove(what);
        } catch (IOException e) {
            String reason = FailureText.of(e);
            if (!reason.equals(choreFailures.put(what, reason))) {
                notes.accept(what + ": " + reason);
            }
        }
    }

    /** A full store accepts uploads again only after old objects are deleted. */
    private void startDeletion(Instant now) {
        if (settings.keep().isEmpty() || !upkeep.isDone() || now.isBefore(nextDeletion)) {
            return;
        }
        nextDeletion = now.plus(CHECK_INTERVAL);
        String name = series;
        String clusterName = cluster;
        inBackground(
                reason -> notes.accept("Cannot delete old objects: " + reason),
                () -> {
                    List<Series> all = Retention.list(settings);
                    try {
                        checkKey(all, settings);
                    } catch (IOException e) {
                        // The copy has reported it.
                        return true;
                    }
                    for (Series own : all.reversed()) {
                        if (own.isOf(settings.server())
                                && own.isWhole()
                                && own.keyId().equals(store.keys().id())
                                && (name == null || name.equals(own.name()))
                                && !new Origins(store).recorded(own).isOtherCluster(clusterName)) {
                            retention.run(all, own, now);
                            break;
                        }
                    }
                    return true;
                });
    }

    private void inBackground(Consumer<String> failure, Callable<Boolean> task) {
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        upkeep = result;
        background.execute(() -> {
            try {
                result.complete(task.call());
            } catch (Exception e) {
                failure.accept(FailureText.of(e));
            } finally {
                result.complete(false);
            }
        });
    }

    private boolean upkeep(SeriesWriter end, String clusterName, boolean muchLog, Instant now)
            throws IOException {
        List<Series> all = Retention.list(settings);
        checkKey(all, settings);
        String name = end.series();
        if (!isKept(all, end)) {
            reportLoss(name);
            return false;
        }
        if (store.objects().findArchived(name).isPresent()) {
            // The next copy reports the object, and begins a new series.
            return false;
        }
        Series current =
                all.stream().filter(other -> other.name().equals(name)).findFirst().orElseThrow();
        Piece newest = current.snapshots().getLast();
        recordOrigin(current, clusterName, now);
        // A restore may have replaced the server's files during the listing.
        if ((muchLog || newest.timeMillis() <= now.minus(SNAPSHOT_INTERVAL).toEpochMilli())
                && end.matchesServer()) {
            snapshots
                    .newest(name, clusterName, newest.zxid(), end.zxid(), now)
                    .ifPresent(piece -> notes.accept("Copied " + piece.file()));
        }
        retention.run(all, current, now);
        return true;
    }

    /** A series of Zabra 0.2.0 has no record, and a server can get a cluster name later. */
    private void recordOrigin(Series current, String clusterName, Instant now) throws IOException {
        Origins origins = new Origins(store);
        if (!current.origins().isEmpty()
                && (clusterName.isEmpty()
                        || origins.recorded(current).cluster().equals(clusterName))) {
            return;
        }
        Piece newest = current.snapshots().getLast();
        Optional<Origin> origin = origins.of(current, List.of(newest));
        if (origin.isPresent()) {
            new Origin(clusterName, origin.get().created(), origin.get().newestZxid())
                    .write(store, current.name(), newest.zxid(), now);
        }
    }
}
