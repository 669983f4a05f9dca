package zabra.peer.replica;

/** What a {@link Replica} needs from the code that runs it. */
public interface ReplicaHost {
    /** For a replica that is not running yet. */
    ReplicaHost NONE = () -> {};

    /** Wakes the replica thread, or lets it return from its next sleep at once. Any thread. */
    void wakeUp();

    /** Whether the calling thread may do the replica's work now. */
    default boolean mayHelp() {
        return false;
    }

    /** The calling thread has helped, and still has the turn. */
    default void helped() {}

    /** The calling thread met a bug, and nobody works for the replica any more. */
    default void failed(Throwable bug) {}
}
