package zabra.storage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import zabra.protocol.Zxid;

/**
 * Finds the newest snapshot that can be read, and remembers the newer ones that cannot: they show
 * how far the history went, and that the disk may be failing. One use.
 */
final class SnapshotSearch {
    /** Reads a snapshot from its first byte to its last. */
    @FunctionalInterface
    interface Reader {
        /**
         * @throws StorageException where the snapshot is damaged
         */
        void read(StorageNames.Named snapshot) throws IOException;
    }

    private record Damaged(long zxid, StorageException reason) {}

    private final Disk snapshots;

    /** The newest first. */
    private final List<Damaged> damaged = new ArrayList<>();

    private StorageNames.Named found;

    SnapshotSearch(Disk snapshots) {
        this.snapshots = snapshots;
    }

    /**
     * The newest snapshot that {@code reader} could read; null where there are no snapshots.
     *
     * @throws StorageException where there are snapshots and all of them are damaged
     */
    StorageNames.Named newest(Reader reader) throws IOException {
        for (StorageNames.Named candidate : StorageNames.snapshots(snapshots)) {
            try {
                reader.read(candidate);
                found = candidate;
                return found;
            } catch (StorageException e) {
                damaged.add(new Damaged(candidate.zxid(), e));
            }
        }
        if (damaged.isEmpty()) {
            return null;
        }
        StorageException newest = damaged.getFirst().reason();
        throw new StorageException(
                        "no snapshot in "
                                + snapshots.describe("")
                                + " can be read; the newest one: "
                                + newest.getMessage(),
                        newest)
                .withAdvice();
    }

    /**
     * Checks that the snapshot found and the log after it lead to where the damaged ones were.
     *
     * @param lastZxid the last transaction in the log
     * @throws StorageException where transactions are missing
     */
    void checkReached(long lastZxid) {
        if (damaged.isEmpty() || lastZxid >= damaged.getFirst().zxid()) {
            return;
        }
        Damaged newest = damaged.getFirst();
        throw new StorageException(
                        "the snapshot of "
                                + Zxid.toString(newest.zxid())
                                + " cannot be read ("
                                + newest.reason().getMessage()
                                + "), and the older ones and the log only reach "
                                + Zxid.toString(lastZxid)
                                + ": transactions would be lost",
                        newest.reason())
                .withAdvice();
    }

    /** One line for each damaged snapshot that an older one took the place of, for people. */
    List<String> passedOver() {
        return damaged.stream()
                .map(one ->
                        one.reason().getMessage()
                                + ". Used "
                                + found.name()
                                + " and the log after it instead, which hold the same. Check the"
                                + " disk")
                .toList();
    }
}
