package zabra.peer.replica;

import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The lock that a thread holds while it does the replica's work. Nobody waits for it. What a thread
 * did before {@link #end} is visible to the next thread that {@linkplain #take takes} it.
 */
final class ReplicaLock {
    /** At first the replica thread has it. */
    private final AtomicBoolean taken = new AtomicBoolean(true);

    /** Whether nobody has it at this moment. */
    boolean isFree() {
        return !taken.get();
    }

    /**
     * @return whether the caller has it now
     */
    boolean take() {
        return taken.compareAndSet(false, true);
    }

    /** The thread that has the turn returns it. */
    void end() {
        taken.set(false);
    }
}
