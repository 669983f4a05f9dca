package zabra.tools.backup;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import zabra.storage.StorageException;

/** Reads the origins of the series in a store, and remembers them. One thread at a time. */
final class Origins {
    private final ObjectStore store;
    private final Map<Piece, Origin> known = new HashMap<>();

    Origins(ObjectStore store) {
        this.store = store;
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
            } catch (StorageException e) {
                // An older one has the name of the cluster, too. Verify reports the damage.
            }
        }
        return Origin.UNKNOWN;
    }

    /** The origin of the first intact snapshot among these. */
    Optional<Origin> of(Series series, List<Piece> snapshots) throws IOException {
        for (Piece snapshot : snapshots) {
            try {
                if (!known.containsKey(snapshot)) {
                    known.put(snapshot, of(series, snapshot));
                }
                return Optional.of(known.get(snapshot));
            } catch (StorageException e) {
                // The command that needs this snapshot reports the damage.
            }
        }
        return Optional.empty();
    }

    private Origin of(Series series, Piece snapshot) throws IOException {
        for (Piece piece : series.origins()) {
            try {
                if (piece.zxid() == snapshot.zxid()) {
                    return read(piece);
                }
            } catch (StorageException e) {
                // The snapshot has the same znodes.
            }
        }
        return Origin.ofSnapshot(
                series.history(store, List.of()).snapshotDisk(), snapshot.file(), "");
    }

    private Origin read(Piece piece) throws IOException {
        if (!known.containsKey(piece)) {
            known.put(piece, Origin.read(store, piece));
        }
        return known.get(piece);
    }
}
