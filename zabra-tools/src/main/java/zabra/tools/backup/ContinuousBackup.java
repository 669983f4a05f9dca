package zabra.tools.backup;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import zabra.storage.StorageException;
import zabra.storage.StoredHistory;

/**
 * Keeps a store up to date with the files of one server. It only reads them, so it cannot make the
 * server wait. One thread.
 */
public final class ContinuousBackup {
    /**
     * The settings.
     *
     * @param server the name of this server in the store
     * @param keep how far back a restore must be possible; empty to delete nothing
     */
    public record Settings(ObjectStore store, String server, Optional<Duration> keep) {}

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(30);
    private static final Duration UPKEEP_INTERVAL = Duration.ofHours(1);
    private static final Duration SNAPSHOT_INTERVAL = Duration.ofHours(6);

    /** After this much log a new snapshot is copied, to keep restores short. */
    private static final long SNAPSHOT_LOG_BYTES = 1L << 30;

    private final StoredHistory files;
    private final Settings settings;
    private final ObjectStore store;
    private final SnapshotUpload snapshots;
    private final Executor background;
    private final Consumer<String> notes;
    private final BackupMetrics metrics;
    private final PieceBuffer buffer = new PieceBuffer();
    private SeriesWriter writer;

    /** Completes with false if the store has lost a part of the series. */
    private CompletableFuture<Boolean> upkeep = CompletableFuture.completedFuture(true);

    private Instant nextCheck = Instant.MIN;
    private Instant nextUpkeep = Instant.MIN;
    private Instant nextDeletion = Instant.MIN;
    private long bytesAtSnapshot;

    /**
     * {@code background} copies later snapshots and deletes old objects, so that the log does not
     * wait for that.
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
        store = settings.store();
        snapshots = new SnapshotUpload(files, store);
    }

    /**
     * Copies what is new. It may be called again after a failure.
     *
     * @param committed the last transaction that the server had applied before this call
     * @return the last transaction in the store
     */
    public long copy(long committed, Instant now) throws IOException {
        if (!upkeep.getNow(true)) {
            upkeep = CompletableFuture.completedFuture(true);
            writer = null;
        }
        try {
            checkStore(now);
            if (writer == null) {
                resume();
            }
            if (writer == null || !writer.matchesServer()) {
                begin(
                        -1,
                        committed,
                        now,
                        "the store has no series that the server's files continue");
            }
            try {
                writer.append(committed, buffer);
            } catch (StorageException gap) {
                begin(writer.zxid(), committed, now, gap.getMessage());
                writer.append(committed, buffer);
            }
        } catch (IOException e) {
            // Only the store knows whether a failed upload has arrived.
            writer = null;
            startDeletion(now);
            throw e;
        }
        startUpkeep(now);
        return writer.zxid();
    }

    /** An idle server causes no upload, and an upload does not show that a bucket was emptied. */
    private void checkStore(Instant now) throws IOException {
        if (writer != null && !now.isBefore(nextCheck)) {
            nextCheck = now.plus(CHECK_INTERVAL);
            if (!writer.hasSnapshot()) {
                writer = null;
            }
        }
    }

    private void resume() throws IOException {
        List<Series> own = Series.ofServer(store, settings.server());
        writer =
                own.isEmpty()
                        ? null
                        : SeriesWriter.resume(files, store, own.getLast()).orElse(null);
        bytesAtSnapshot = 0;
    }

    private void begin(long after, long committed, Instant now, String why) throws IOException {
        String name = Series.nameOf(settings.server(), now);
        Piece snapshot =
                snapshots
                        .newest(name, after, committed, now)
                        .orElseThrow(() ->
                                new StorageException(
                                        why
                                                + ", and the server has no snapshot to begin a new"
                                                + " series with"));
        writer = new SeriesWriter(files, store, snapshot);
        bytesAtSnapshot = 0;
        notes.accept("Began " + store.describe(name) + " with " + snapshot.file() + ": " + why);
    }

    private void startUpkeep(Instant now) {
        boolean muchLog = writer.bytes() - bytesAtSnapshot >= SNAPSHOT_LOG_BYTES;
        if (!upkeep.isDone() || (!muchLog && now.isBefore(nextUpkeep))) {
            return;
        }
        nextUpkeep = now.plus(UPKEEP_INTERVAL);
        if (muchLog) {
            bytesAtSnapshot = writer.bytes();
        }
        String name = writer.series();
        long zxid = writer.zxid();
        upkeep =
                CompletableFuture.supplyAsync(
                        () -> {
                            try {
                                return upkeep(name, zxid, muchLog, now);
                            } catch (IOException | RuntimeException e) {
                                metrics.failed();
                                notes.accept(
                                        "Cannot copy a snapshot or delete old objects: "
                                                + e.getMessage());
                                return false;
                            }
                        },
                        background);
    }

    /** A full store accepts uploads again only after old objects are deleted. */
    private void startDeletion(Instant now) {
        if (settings.keep().isEmpty() || !upkeep.isDone() || now.isBefore(nextDeletion)) {
            return;
        }
        nextDeletion = now.plus(CHECK_INTERVAL);
        upkeep =
                CompletableFuture.supplyAsync(
                        () -> {
                            try {
                                List<Series> own = Series.ofServer(store, settings.server());
                                List<Series> whole = own.stream().filter(Series::isWhole).toList();
                                if (!whole.isEmpty()) {
                                    deleteExpired(own, whole.getLast(), now);
                                }
                            } catch (IOException | RuntimeException e) {
                                notes.accept("Cannot delete old objects: " + e.getMessage());
                            }
                            return true;
                        },
                        background);
    }

    private boolean upkeep(String name, long zxid, boolean muchLog, Instant now)
            throws IOException {
        List<Series> own = Series.ofServer(store, settings.server());
        Series current =
                own.stream().filter(series -> series.name().equals(name)).findFirst().orElse(null);
        if (current == null || !current.isWhole() || current.lastZxid() < zxid) {
            return false;
        }
        Piece newest = current.snapshots().getLast().getFirst();
        if (muchLog || newest.timeMillis() <= now.minus(SNAPSHOT_INTERVAL).toEpochMilli()) {
            snapshots
                    .newest(name, newest.zxid(), zxid, now)
                    .ifPresent(piece -> notes.accept("Copied " + piece.file()));
        }
        if (settings.keep().isPresent()) {
            deleteExpired(own, current, now);
        }
        return true;
    }

    private void deleteExpired(List<Series> own, Series current, Instant now) throws IOException {
        if (Series.areDifferentHistories(own, store)) {
            metrics.failed();
            notes.accept(
                    "Nothing is deleted, because "
                            + store.describe("")
                            + " holds different histories of this server. One may be the only copy"
                            + " of lost data. Move the wrong series away");
            return;
        }
        Instant cutoff = now.minus(settings.keep().orElseThrow());
        for (Piece piece : Retention.expired(own, current, settings.server(), cutoff)) {
            store.delete(piece.key());
        }
    }
}
