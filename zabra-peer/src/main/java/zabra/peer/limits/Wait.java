package zabra.peer.limits;

/** What the replica can wait for. The names are the keys of a metric. See docs/limits.md. */
public enum Wait {
    /** Readers have the tree lock. */
    TREE_LOCK,
    /** Unread watch events have filled the memory budget. */
    EVENTS,
    /** The old versions of znodes that a snapshot needs have filled it. */
    SNAPSHOT,
    /** Too many entries wait for the audit log. */
    AUDIT,
    /** Too many transactions wait for the disk. */
    LOG,
    /** Too many messages wait for a learner. */
    LEARNER,
    /** Too many proposals wait for their commits, or the end of a large session does. */
    COMMIT
}
