package zabra.server.config;

/**
 * What shows that a server comes back after a restart with a changed key, and serves its old
 * clients. Each key declares its proofs. The status runs them before it says that a server may
 * stop.
 */
public enum Proof {
    /** The trial of the start is enough, because no member and no client depends on the key. */
    START,

    /** The server calls the other members with its next files. */
    MEMBERS,

    /** The server compares whom its next files admit with whom it admits now. */
    CLIENTS,

    /** Nothing shows it before the restart, so an operator must accept the change. */
    NONE
}
