package zabra.peer.ensemble;

/** Cases that a server seldom meets. A long simulation must reach each of them. */
public enum RareBranch {
    /** A server removes uncommitted transactions from its log. */
    TRUNCATION,
    /** It had applied them, so it also loads its tree again. */
    TRUNCATION_WITH_RELOAD,
    SNAPSHOT_SYNC,
    /** A request came through a server that its session has left. */
    SESSION_MOVED,
    /** A server does not follow a leader that lacks committed transactions. */
    LEADER_REFUSED,
    /** A server gets another tree while it keeps its clients between two leaders. */
    TREE_REPLACED_WHILE_HOLDING,
    /** The leader fails before it answers a sync, and a later write is in the next history. */
    SYNC_ANSWERED_BY_LATER_WRITE,
    /** A server keeps its clients while it reconnects to the same leader. */
    SAME_EPOCH_REJOINED,
    /** A leader steps down because of its disk. */
    DISK_TOO_SLOW,
    /** So much waits for the disk that a leader proposes nothing, or a learner reads nothing. */
    DISK_BEHIND,
    /** A server became read-only while its epoch was being established. */
    READ_ONLY_UNTIL_ESTABLISHED,
    /** A leader runs out of zxids after it has tried to reserve the next epoch for a successor. */
    NEXT_EPOCH_RESERVED
}
