package zabra.peer.replica;

/** What a server does with requests. */
public enum ServingMode {
    /** It makes transactions of them: it is a single server, or leads. */
    PRIMARY,
    /** It forwards them to the leader. */
    LEARNER,
    /** It finishes the accepted requests, and accepts no more. */
    LEAVING,
    /** It is between two leaders: clients stay connected, and their writes wait. */
    HOLDING,
    /** It has no quorum: clients that accept this may read. */
    READ_ONLY,
    /** It has no quorum: no client is served. */
    IDLE
}
