package zabra.consensus.zab;

/** What a learner waits for. */
enum LearningStage {
    /** The connection. */
    DIALING,
    /** LEADERINFO. */
    INTRODUCED,
    /** Its accepted epoch on disk. */
    PROMISING,
    /** The first message of the synchronization. */
    PROMISED,
    /** The truncation of its log. */
    TRUNCATING,
    /** The bytes of the state. */
    RECEIVING,
    /** The state on disk. */
    INSTALLING,
    /** NEWLEADER. */
    SYNCHRONIZING,
    /** The initial history on disk, then the current epoch. */
    STORING,
    /** UPTODATE. */
    SYNCHRONIZED,
    /** Its disk: a supporter stores that its copy is whole. */
    ADMITTING,
    /** Nothing: it follows its leader. */
    SERVING,
    /** Nothing: another phase has begun. */
    OVER;

    /** Whether it waits for its own disk. The leader may be silent meanwhile. */
    boolean isOwnWork() {
        return this == PROMISING || this == ADMITTING || isSynchronizingWork();
    }

    /** Whether it receives a history or a state, which another leader would send again. */
    boolean isTransfer() {
        return this == RECEIVING || this == SYNCHRONIZING;
    }

    /**
     * Whether it waits for its own disk, while the leader waits for the acknowledgement of
     * NEWLEADER.
     */
    boolean isSynchronizingWork() {
        return this == TRUNCATING || this == INSTALLING || this == STORING;
    }
}
