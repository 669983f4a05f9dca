package zabra.storage;

import java.io.IOException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Finds where the history on disk and a learner's part, and whether reading what follows is cheaper
 * than sending a snapshot. Any thread, but not one that may not wait for a disk: it reads the log
 * up to its durable end, because a gap found only while it is being served would be found again and
 * again.
 */
public final class HistoryLocator {
    /** {@code zookeeper.snapshotSizeFactor} unless set. */
    public static final double SNAPSHOT_SIZE_FACTOR = 0.33;

    private final Disk snapshots;
    private final Disk logs;
    private final double snapshotSizeFactor;
    private final LongSupplier stateBytes;

    /**
     * @param snapshotSizeFactor the log to be read may be as large as the state times this; 0: any
     *     size; negative: the log is never used
     * @param stateBytes the size of the state that would be sent instead. The size of the newest
     *     snapshot file would be wrong if the tree has grown since
     */
    public HistoryLocator(
            Disk snapshots, Disk logs, double snapshotSizeFactor, LongSupplier stateBytes) {
        this.snapshots = snapshots;
        this.logs = logs;
        this.snapshotSizeFactor = snapshotSizeFactor;
        this.stateBytes = stateBytes;
    }

    /**
     * Finds the greatest zxid, up to {@code zxid}, from which the history can be sent: the log or a
     * snapshot has it, and the log has every later transaction up to {@code durable}, readable and
     * without a gap.
     *
     * @param durable the last transaction on disk
     * @param damaged gets the file and the place, if the log is damaged
     * @return -1 if there is none, or if reading would cost more than a snapshot
     */
    public long locate(long zxid, long durable, Consumer<String> damaged) throws IOException {
        if (snapshotSizeFactor < 0 || zxid < 0) {
            return -1;
        }
        if (zxid >= durable) {
            return durable;
        }
        long bytesMax =
                snapshotSizeFactor == 0
                        ? Long.MAX_VALUE
                        : (long) (stateBytes.getAsLong() * snapshotSizeFactor);
        long bytes = 0;
        try (LogHistory history = LogHistory.around(logs, zxid, SnapshotZxids.of(snapshots))) {
            do {
                if (!history.next()) {
                    // The log ends before a durable transaction.
                    history.checkEnd();
                    return -1;
                }
                bytes += history.length() + LogFormat.FRAME_LENGTH;
            } while (history.zxid() < durable && bytes <= bytesMax);
            return history.zxid() == durable && bytes <= bytesMax ? history.base() : -1;
        } catch (StorageException e) {
            if (e.kind() == StorageException.Kind.DAMAGED) {
                damaged.accept(e.problem());
            }
            // Something is damaged or missing: a snapshot brings the learner what it needs.
            return -1;
        }
    }
}
