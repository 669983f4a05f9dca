package zabra.peer.port;

import java.util.Optional;
import zabra.protocol.snapshot.StateImage;
import zabra.storage.LogRoom;

/** The interface to snapshot files. The replica thread calls it and does not wait. */
public interface SnapshotPort {
    /** The room of the log, which needs snapshots in time. Empty for a server without files. */
    default Optional<LogRoom> logRoom() {
        return Optional.empty();
    }

    /** How many transactions the start has read after the newest snapshot. */
    default long replayedTransactions() {
        return 0;
    }

    /** Whether an earlier snapshot is still being written. */
    boolean isBusy();

    /** Whether a snapshot still needs the old versions of znodes. */
    default boolean holdsImage() {
        return isBusy();
    }

    /**
     * Releases the images of unfinished snapshots, if the writer has made no progress for so long.
     * It may stay busy.
     *
     * @return whether any was released
     */
    default boolean giveUp(long idleMillis) {
        return false;
    }

    /**
     * Writes the image in the background. The writer pauses for half of the time, so that other
     * threads get the cores. Only while not busy.
     */
    void save(StateImage image);
}
