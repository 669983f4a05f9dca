package zabra.peer.durable;

import java.io.IOException;
import zabra.storage.Recovery;
import zabra.tree.DataTree;

/** Runs a {@link Startup}: a server, the simulator, the check or the status. */
public interface StartHost {

    /** Each tree has the same options and the same seed. Any thread. */
    DataTree emptyTree();

    /**
     * Runs the recovery, and passes on what it finds. A host may watch the data, or use further
     * threads.
     */
    default Recovery.Recovered load(Recovery recovery, RecoveredState state) throws IOException {
        return recovery.recover(state);
    }

    /** Gets the first digest that differs. */
    void digestDiffers(String message);

    /** Gets a line about each file that is saved, set aside or deleted. Any thread. */
    default void warn(String message) {}

    /** A purge has met a damaged snapshot. Any thread. */
    default void snapshotDamaged(String message) {}
}
