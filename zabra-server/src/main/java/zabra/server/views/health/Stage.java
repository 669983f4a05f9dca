package zabra.server.views.health;

/** The lifecycle stage of a server. */
public enum Stage {
    /** It reads its data directory. */
    STARTING,
    /** It serves, or looks for a leader. */
    RUNNING,
    /** It was asked to stop, and serves until the other voters are a quorum without it. */
    LEAVING,
    /** It was asked to stop, and is shutting down. */
    STOPPING
}
