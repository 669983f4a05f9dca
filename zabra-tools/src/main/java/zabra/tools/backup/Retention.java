package zabra.tools.backup;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import zabra.protocol.Zxid;
import zabra.protocol.snapshot.EmptyVisitor;
import zabra.protocol.snapshot.ZnodeRecord;
import zabra.protocol.txn.LoggedTxn;
import zabra.storage.SnapshotReader;
import zabra.storage.StorageException;

/**
 * Deletes the objects of one server that no moment after a cutoff needs. It deletes a whole series
 * only with a proof that the present one continues it, and touches no other history. One thread at
 * a time.
 */
final class Retention {
    /** How long a server may take to get a transaction that another one has. */
    private static final Duration LAG = Duration.ofSeconds(10);

    private final ContinuousBackup.Settings settings;
    private final PieceStore store;
    private final Consumer<String> notes;
    private final BackupMetrics metrics;
    private final Origins origins;

    /** Old series for which the search for a proof has failed. It downloads a snapshot. */
    private final Set<String> unproven = new HashSet<>();

    private final Set<String> reportedUnreadable = new HashSet<>();

    private volatile String unknownHistory = "";

    Retention(ContinuousBackup.Settings settings, Consumer<String> notes, BackupMetrics metrics) {
        this.settings = settings;
        this.notes = notes;
        this.metrics = metrics;
        store = settings.pieces();
        origins = new Origins(store);
    }

    /** The series of all servers, because those of others can bridge a gap. */
    static List<Series> list(ContinuousBackup.Settings settings) throws IOException {
        return Series.list(settings.pieces(), "");
    }

    /**
     * Reports other histories, and deletes what has expired.
     *
     * @param current the series that is being written; it must be whole
     */
    void run(List<Series> listed, Series current, Instant now) throws IOException {
        List<Series> all = new ArrayList<>();
        for (Series series : listed) {
            if (store.keys().opens(series.keyId())) {
                all.add(series);
            } else if (series.isOf(settings.server()) && unproven.add(series.name())) {
                notes.accept(
                        "Keeping "
                                + store.describe(series.name())
                                + ": its key "
                                + series.keyId()
                                + " is not given. If you do not need it, delete that directory");
            }
        }
        origins.keepOnly(all);
        List<Series> own = all.stream().filter(series -> series.isOf(settings.server())).toList();
        store.unreadable().clear();
        Histories histories = new Histories(store, origins, all);
        FileSystemException refusal = null;
        if (!histories.unreadable().contains(current)) {
            reportOthers(histories, current, now);
        }
        reportUnknown(histories.unknown());
        if (settings.keep().isEmpty()) {
            return;
        }
        Instant cutoff = now.minus(settings.keep().get());
        for (Series old : own.subList(0, own.indexOf(current))) {
            try {
                expire(old, histories, own, current, cutoff);
            } catch (FileSystemException e) {
                // Another user may own this series, and the others must still expire.
                refusal = refusal == null ? e : refusal;
            }
        }
        trim(current, cutoff);
        if (refusal != null) {
            throw refusal;
        }
    }

    private void expire(
            Series old, Histories histories, List<Series> own, Series current, Instant cutoff)
            throws IOException {
        if (old.isUnlisted() || store.unreadable().containsKey(old.name())) {
            if (reportedUnreadable.add(old.name())) {
                notes.accept(
                        "Keeping "
                                + store.describe(old.name())
                                + ", which this user cannot read. Give it to this user, or delete"
                                + " it");
            }
            return;
        }
        List<Series> history = histories.with(current);
        boolean replacedLongAgo =
                own.subList(own.indexOf(old) + 1, own.size()).stream()
                        .filter(next -> history.contains(next) && next.isWhole())
                        .anyMatch(next ->
                                next.name().compareTo(Series.nameOf(settings.server(), cutoff))
                                        < 0);
        if (!replacedLongAgo || old.lastTimeMillis() >= cutoff.toEpochMilli()) {
            return;
        }
        if (histories.empty().contains(old) || !(old.hasData() || old.hasUploads())) {
            deleteAll(old, "it holds no data");
        } else if (histories.leadingTo(current).contains(old)
                || (history.contains(old) && hasLastChange(current, old))) {
            deleteAll(old, current.name() + " continues it");
        } else if (history.contains(old)
                && old.isWhole()
                && !store.unreadable().containsKey(old.name())) {
            trim(old, cutoff);
        }
    }

    /** Why a restore would refuse the store, as the last run has found; empty if it would not. */
    String unknownHistory() {
        return unknownHistory;
    }

    private void reportUnknown(List<Series> unknown) throws IOException {
        unknownHistory = "";
        if (!unknown.isEmpty()) {
            String cure = "Give all files of the store to this user, for example with chown -R";
            unknownHistory =
                    "%s may hold another history: this user cannot read %s. So a restore by this user refuses the store. %s"
                            .formatted(
                                    store.describe(""),
                                    String.join(", ", unknown.stream().map(Series::name).toList()),
                                    store.objects()
                                            .findArchived(unknown.getFirst().name())
                                            .map(why -> why + ", and move that directory away")
                                            .orElse(cure));
            metrics.failed();
            notes.accept(unknownHistory);
        }
    }

    private void reportOthers(Histories histories, Series current, Instant now) throws IOException {
        List<Series> history = histories.with(current);
        List<String> others = new ArrayList<>();
        for (Series series : histories.all().stream().flatMap(List::stream).toList()) {
            if (history.contains(series)) {
                if (current.differsFrom().contains(series.name()) && settings.keep().isPresent()) {
                    store.objects().delete(current.differsKey(series.name()));
                }
                continue;
            }
            // In a new ensemble, another server may be the first to copy a transaction.
            if (history.isEmpty() && series.wasEmptyAt(now.minus(LAG))) {
                continue;
            }
            others.add(series.name());
            // The log that shows the contradiction will expire.
            if (!current.differsFrom().contains(series.name())
                    && histories.contradicts(series, history)) {
                store.objects().put(current.differsKey(series.name()), new byte[0]);
            }
        }
        if (!others.isEmpty()) {
            metrics.failed();
            notes.accept(
                    store.describe("")
                            + " holds different histories. This server's data does not continue "
                            + String.join(", ", others)
                            + ". These directories are not deleted, because they may be the only"
                            + " copy of lost data. 'zabra backups' lists the histories. Stop the"
                            + " backup, and then move the wrong ones away");
        }
    }

    /** Whether the first snapshot after a gap shows the last change before it. */
    private boolean hasLastChange(Series current, Series old) throws IOException {
        if (unproven.contains(old.name())) {
            return false;
        }
        try {
            Optional<LoggedTxn> change = new SeriesLog(store, old).lastChange();
            if (change.isPresent() && shows(current, change.get())) {
                return true;
            }
        } catch (StorageException e) {
            // A damaged object proves nothing.
        }
        unproven.add(old.name());
        notes.accept(
                "Keeping the end of "
                        + store.describe(old.name())
                        + ": nothing proves that "
                        + current.name()
                        + " has its last changes. If you do not need them, delete that directory");
        return false;
    }

    private boolean shows(Series series, LoggedTxn change) throws IOException {
        AtomicBoolean found = new AtomicBoolean();
        SnapshotReader.read(
                series.history(store, List.of()).snapshotDisk(),
                series.snapshots().getFirst().file(),
                new EmptyVisitor() {
                    @Override
                    public void znode(ZnodeRecord znode) {
                        if ((znode.czxid == change.zxid() && znode.ctime == change.timeMillis())
                                || (znode.mzxid == change.zxid()
                                        && znode.mtime == change.timeMillis())) {
                            found.set(true);
                        }
                    }
                });
        return found.get();
    }

    private void trim(Series series, Instant cutoff) throws IOException {
        List<Long> before =
                series.snapshots().stream()
                        .filter(piece -> piece.timeMillis() < cutoff.toEpochMilli())
                        .map(Piece::zxid)
                        .distinct()
                        .toList();
        // The second snapshot stays in case the first is damaged.
        if (before.size() >= 2) {
            long kept = before.get(before.size() - 2);
            delete(
                    series,
                    kept,
                    "they are before "
                            + Zxid.toString(kept)
                            + ", and no moment within --keep needs them");
        }
    }

    private void deleteAll(Series series, String why) throws IOException {
        delete(series, Long.MAX_VALUE, "the directory has expired, and " + why);
        for (String other : series.differsFrom()) {
            store.objects().delete(series.differsKey(other));
        }
        store.objects().delete(Piece.guard(series.name()).key());
    }

    /**
     * A killed upload to a directory leaves {@code .KEY.DIGITS.tmp}. It expires like the object.
     */
    private void deleteKilledUploads(Series series, long before) throws IOException {
        store.objects()
                .scan(
                        series.name() + "/.v1_",
                        key -> {
                            String object = key.replaceFirst("/\\.(.+)\\.\\d+\\.tmp$", "/$1");
                            if (Piece.parse(object)
                                    .filter(piece -> piece.zxid() < before)
                                    .isPresent()) {
                                store.objects().delete(key);
                            }
                        });
    }

    /** Snapshots go before the logs that they need, so an interrupted deletion leaves no gap. */
    private void delete(Series series, long before, String why) throws IOException {
        AtomicLong count = new AtomicLong();
        try {
            deleteKilledUploads(series, before);
            for (String kind : List.of(Piece.SNAPSHOT, Piece.LOG, Piece.ORIGIN, Piece.IDLE)) {
                series.scan(
                        store,
                        kind,
                        piece -> {
                            if (piece.zxid() < before) {
                                store.objects().delete(piece.key());
                                count.incrementAndGet();
                            }
                        });
                store.objects().sync(series.name());
            }
        } finally {
            if (count.get() > 0) {
                notes.accept(
                        "Deleted "
                                + count
                                + (count.get() == 1 ? " object of " : " objects of ")
                                + store.describe(series.name())
                                + ": "
                                + why);
            }
        }
    }
}
