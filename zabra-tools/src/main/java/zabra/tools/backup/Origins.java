package zabra.tools.backup;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import zabra.storage.StorageException;

/**
 * Reads the origins of the series in a store, and remembers them. An object may be damaged, or have
 * expired since the listing. One thread at a time.
 */
final class Origins {
    private final PieceStore store;
    private final Map<Piece, Origin> known = new HashMap<>();

    private final boolean readsSnapshots;

    Origins(PieceStore store) {
        this(store, true);
    }

    /** Without snapshots, the origin of a series of Zabra 0.2.0 is unknown. */
    Origins(PieceStore store, boolean readsSnapshots) {
        this.store = store;
        this.readsSnapshots = readsSnapshots;
    }

    /** Forgets what no comparison of these series needs. */
    void keepOnly(List<Series> all) {
        Set<Piece> needed =
                all.stream()
                        .flatMap(series -> series.snapshots().stream())
                        .collect(Collectors.toSet());
        known.keySet().retainAll(needed);
    }

    /** The newest origin that the series has recorded. It downloads no snapshot. */
    Origin recorded(Series series) throws IOException {
        for (Piece piece : series.origins().reversed()) {
            try {
                return read(piece);
            } catch (StorageException | NoSuchFileException e) {
                // An older one has the name of the cluster, too. Verify reports the damage.
            }
        }
        return Origin.UNKNOWN;
    }

    /** The origin of the first intact snapshot among these. */
    Optional<Origin> of(Series series, List<Piece> snapshots) throws IOException {
        for (Piece snapshot : snapshots) {
            try {
                if (!readsSnapshots) {
                    return recorded(series, snapshot);
                }
                if (!known.containsKey(snapshot)) {
                    known.put(snapshot, of(series, snapshot));
                }
                return Optional.of(known.get(snapshot));
            } catch (StorageException | NoSuchFileException e) {
                // The command that needs this snapshot reports the damage.
            }
        }
        return Optional.empty();
    }

    private Origin of(Series series, Piece snapshot) throws IOException {
        Optional<Origin> origin = recorded(series, snapshot);
        return origin.isPresent()
                ? origin.get()
                : Origin.ofSnapshot(
                        series.history(store, List.of()).snapshotDisk(), snapshot.file(), "");
    }

    private Optional<Origin> recorded(Series series, Piece snapshot) throws IOException {
        for (Piece piece : series.origins()) {
            try {
                if (piece.zxid() == snapshot.zxid()) {
                    return Optional.of(read(piece));
                }
            } catch (StorageException | NoSuchFileException e) {
                // The snapshot has the same znodes.
            }
        }
        return Optional.empty();
    }

    private Origin read(Piece piece) throws IOException {
        if (!known.containsKey(piece)) {
            known.put(piece, Origin.read(store, piece));
        }
        return known.get(piece);
    }
}
