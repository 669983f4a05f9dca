package zabra.peer.port;

import zabra.protocol.snapshot.StateImage;

/** The interface to snapshot files. The replica thread calls it and does not wait. */
public interface SnapshotPort {
    /** Whether an earlier snapshot is still being written. */
    boolean isBusy();

    /**
     * Writes the image in the background. The writer pauses for half of the time, so that other
     * threads get the cores. Only while not busy.
     */
    void save(StateImage image);
}
