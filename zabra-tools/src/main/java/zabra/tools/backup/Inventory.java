package zabra.tools.backup;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import zabra.storage.StorageException;

/**
 * What a store holds, by the names of its objects and a few downloads. It reads no snapshot.
 *
 * @param histories the oldest first
 * @param unsorted series without data, unreadable ones, and those whose key is not given
 */
public record Inventory(List<History> histories, List<Entry> unsorted) {
    /**
     * The series of one history, the furthest first.
     *
     * @param cluster empty if it is unknown
     */
    public record History(String cluster, List<Entry> series) {}

    /**
     * A transaction.
     *
     * @param timeMillis empty if only a snapshot has it
     */
    public record Place(long zxid, OptionalLong timeMillis) {}

    /**
     * The first moment of a series.
     *
     * @param mayBeEarlier whether it is only what the names of the objects prove
     */
    public record Start(Place place, boolean mayBeEarlier) {}

    /**
     * One series.
     *
     * @param keyId empty if it is not encrypted
     * @param first each moment from this one to {@code last} is covered; empty if the last is not
     * @param completeAt the last time at which it had all of its server's transactions
     * @param problem empty if no object is missing, and none was unreadable
     * @param hasOrigin false if only its snapshots say which history it belongs to
     */
    public record Entry(
            String name,
            String keyId,
            Optional<Start> first,
            Optional<Place> last,
            Optional<Instant> completeAt,
            int snapshots,
            long objects,
            long bytes,
            String problem,
            boolean hasOrigin) {}

    public static Inventory of(PieceStore store) throws IOException {
        List<Series> all = Series.listWithSizes(store);
        List<Series> readable =
                all.stream()
                        .filter(series -> store.keys().opens(series.keyId()) && !series.isMixed())
                        .toList();
        Histories found = new Histories(store, new Origins(store, false), readable);
        List<List<Series>> oldestFirst = new ArrayList<>(found.all());
        oldestFirst.sort(
                Comparator.comparingLong(history ->
                        history.stream().mapToLong(Series::firstTimeMillis).min().orElseThrow()));
        List<Series> rest = new ArrayList<>(all);
        List<History> histories = new ArrayList<>();
        for (List<Series> history : oldestFirst) {
            histories.add(new History(found.cluster(history), entries(store, history)));
            rest.removeAll(history);
        }
        return new Inventory(histories, entries(store, rest));
    }

    private static List<Entry> entries(PieceStore store, List<Series> all) throws IOException {
        List<Entry> entries = new ArrayList<>();
        for (Series series : all) {
            Optional<Piece> snapshot = series.firstUsableSnapshot();
            entries.add(
                    new Entry(
                            series.name(),
                            series.keyId(),
                            snapshot.isEmpty()
                                    ? Optional.empty()
                                    : Optional.of(start(store, series, snapshot.get())),
                            series.hasData() ? Optional.of(last(series)) : Optional.empty(),
                            completeAt(store, series),
                            series.snapshots().size(),
                            series.objects(),
                            series.bytes(),
                            store.unreadable().getOrDefault(series.name(), problem(series)),
                            !series.origins().isEmpty()));
        }
        return entries;
    }

    private static String problem(Series series) {
        if (series.isMixed()) {
            return "it has objects with different keys, or some without one";
        }
        if (series.snapshots().isEmpty()) {
            return "it has no complete snapshot";
        }
        return series.isWhole() ? series.lostEnd().orElse("") : "a part of its log is missing";
    }

    private static Start start(PieceStore store, Series series, Piece snapshot) throws IOException {
        Optional<Place> exact = recordedFirst(store, series, snapshot);
        return exact.isPresent()
                ? new Start(exact.get(), false)
                : new Start(first(store, series, snapshot), true);
    }

    /** The first moment, as verify finds it. Empty without the snapshot's record or its key. */
    private static Optional<Place> recordedFirst(PieceStore store, Series series, Piece snapshot)
            throws IOException {
        if (snapshot.zxid() == series.lastZxid()) {
            return Optional.of(last(series));
        }
        if (series.isMixed() || !store.keys().opens(series.keyId())) {
            return Optional.empty();
        }
        OptionalLong newest =
                new Origins(store, false)
                        .of(series, List.of(snapshot))
                        .orElse(Origin.UNKNOWN)
                        .newestZxid();
        return newest.isEmpty()
                ? Optional.empty()
                : new SeriesLog(store, series)
                        .at(Math.max(newest.getAsLong(), snapshot.zxid() + 1))
                        .map(txn -> new Place(txn.zxid(), OptionalLong.of(txn.timeMillis())));
    }

    /** A snapshot of ZooKeeper can contain later changes, but none from after its upload. */
    private static Place first(PieceStore store, Series series, Piece snapshot) throws IOException {
        List<Place> found = new ArrayList<>();
        Series.scanLog(
                store,
                series.name(),
                series.keyId(),
                (piece, _) -> {
                    if (piece.to() > snapshot.zxid()
                            && piece.to() <= series.lastZxid()
                            && piece.timeMillis() >= snapshot.timeMillis()) {
                        found.add(place(piece));
                    }
                    return found.isEmpty();
                });
        return found.isEmpty() ? last(series) : found.getFirst();
    }

    private static Place last(Series series) {
        return series.lastLog()
                .filter(piece -> piece.to() == series.lastZxid())
                .map(Inventory::place)
                .orElse(new Place(series.lastZxid(), OptionalLong.empty()));
    }

    private static Place place(Piece piece) {
        return new Place(piece.to(), OptionalLong.of(piece.timeMillis()));
    }

    /**
     * The last time at which a series had all of its server's transactions. Empty if it is unknown,
     * or if its end cannot be restored.
     */
    public static Optional<Instant> completeAt(PieceStore store, Series series) throws IOException {
        if (series.isMixed() || series.firstUsableSnapshot().isEmpty()) {
            return Optional.empty();
        }
        Optional<Piece> mark = series.lastIdle();
        Optional<Piece> newest =
                mark.isPresent() && isAuthentic(store, mark.get()) ? mark : series.lastLog();
        return newest.map(piece -> Instant.ofEpochMilli(piece.timeMillis()));
    }

    /** Without its key only the name counts. */
    private static boolean isAuthentic(PieceStore store, Piece mark) throws IOException {
        try {
            if (store.keys().opens(mark.keyId())) {
                store.read(mark);
            }
            return true;
        } catch (NoSuchFileException e) {
            // A newer mark has just replaced it.
            return true;
        } catch (StorageException e) {
            return false;
        }
    }
}
