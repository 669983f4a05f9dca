package zabra.tools.history;

import java.io.IOException;
import java.util.Optional;
import zabra.storage.LogCursor;
import zabra.storage.StorageException;
import zabra.storage.StoredHistory.DataFile;
import zabra.tree.DataTree;

/**
 * The newest tree that a damaged log still gives.
 *
 * @param damage the file, the place, and what is wrong there
 */
public record ReadableEnd(PastTree<DataTree> past, String damage) {
    /** Empty if the log is not damaged, or if no snapshot leads up to the damage. */
    public static Optional<ReadableEnd> of(Source source, Replay replay) throws IOException {
        History history = source.histories().getFirst().present();
        long failed = Long.MAX_VALUE;
        // An older snapshot leads to an earlier end if the newest one is damaged, too.
        for (DataFile snapshot : history.files().snapshots()) {
            Point last = Point.ofSnapshot(snapshot.zxid());
            try (LogCursor cursor = history.files().after(snapshot.zxid())) {
                while (cursor.next()) {
                    last = Point.of(cursor.txn());
                }
                cursor.checkEnd();
            } catch (StorageException damage) {
                if (last.zxid() < failed) {
                    try {
                        return Optional.of(
                                new ReadableEnd(
                                        replay.load(history, last, ReplayTarget.InHeap::new),
                                        damage.problem()));
                    } catch (StorageException e) {
                        replay.warnings().accept(e.getMessage());
                        failed = last.zxid();
                    }
                }
            }
        }
        return Optional.empty();
    }
}
