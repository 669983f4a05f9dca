package zabra.simulator.machine;

/** The kinds of threads of a server. Each can stall while the others run. */
public enum ServerThread {
    /** While it stalls in its sleep, other threads may still do the replica's work. */
    REPLICA,
    /** One of the event loops that serve clients. */
    LANE,
    ACCEPT,
    LOG,
    QUORUM,
    SNAPSHOT,
    /** Those that send a history or a state to a learner, or receive one. */
    SYNC,

    /** Writes a state to the disk while the state arrives. */
    SYNC_WRITER
}
