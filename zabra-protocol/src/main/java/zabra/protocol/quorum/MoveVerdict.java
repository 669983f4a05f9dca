package zabra.protocol.quorum;

/**
 * What became of a request to move the leader. Each verdict is about one server. The position of a
 * constant is its code on the wire, so add new ones at the end.
 */
public enum MoveVerdict {
    /** The server leads. */
    LEADS,
    /** The server could take over now. A request that is no dry run has begun the handover. */
    POSSIBLE,
    /** The handover has failed, and the server leads instead of the wanted one. */
    FAILED,
    /** The asked server has no leader, or has lost it before the answer. */
    NO_LEADER,
    /** The leader is ZooKeeper or an older release. */
    OLD_LEADER,
    /** The leader already hands over, stops, or changes the members. */
    BUSY,
    /** The disk of the leader is too slow to store the next epoch in time. */
    SLOW_DISK,
    /** The server is no member, an observer, or has the weight 0. */
    NO_VOTER,
    /** The server is not connected to the leader. */
    ABSENT,
    /** The server still synchronizes, and would have to begin again. */
    JOINING,
    /** The server is ZooKeeper, which would disconnect its clients. */
    ZOOKEEPER,
    /** The server runs an older release, which answers no probes. */
    OLD_MEMBER,
    /** The server answers or logs too slowly. */
    BEHIND,
    /** The server cannot connect to the quorum port of the wanted server. */
    CANNOT_CONNECT,
    /** The server cannot store an epoch. */
    CANNOT_WRITE
}
