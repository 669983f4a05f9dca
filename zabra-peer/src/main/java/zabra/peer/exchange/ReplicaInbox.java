package zabra.peer.exchange;

/** All that a lane can ask of the replica. Any thread. */
public interface ReplicaInbox {
    /** Queues a message, and wakes the replica thread if it sleeps. */
    void submit(ReplicaMessage message);

    /** Queues a message. The caller must call {@link #help} soon. */
    void enqueue(ReplicaMessage message);

    /**
     * Does the waiting work, if there is little and the replica thread sleeps, because waking
     * another thread takes longer. Otherwise wakes the replica thread. The caller must hold no
     * lock.
     */
    void help();

    /** The last applied transaction. */
    long lastZxid();
}
