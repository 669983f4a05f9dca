package zabra.tree.watch;

import java.util.List;
import zabra.protocol.Id;

/**
 * A connection with watches. Its identities decide which events it may see. Called inside the write
 * side of the tree lock.
 */
public interface Watcher {
    /**
     * The event is queued for the client at once: nothing that shows the new state may overtake it.
     */
    void event(EventType type, String path, long zxid);

    /** The connection's identities now. */
    List<Id> identities();

    /** The session that the connection serves. */
    long sessionId();

    /** It has one watch more (+1) or fewer (-1) on that path. Any thread that changes watches. */
    default void watchCounted(String path, int change) {}

    /** Its watches have reached a greater {@link Watches#weight} than {@link #peakWeight}. */
    default void setPeakWeight(long bytes) {}

    /** The last value of {@link #setPeakWeight}. Both run under the lock of {@link Watches}. */
    default long peakWeight() {
        return 0;
    }
}
