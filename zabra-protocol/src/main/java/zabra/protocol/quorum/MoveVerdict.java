package zabra.protocol.quorum;

/** What became of a request to move the leader. Each verdict is about one server. */
public enum MoveVerdict {
    /** The server leads. */
    LEADS(0),
    /** The server could take over now. A request that is no dry run has begun the handover. */
    POSSIBLE(1),
    /** The handover has failed, and the server leads instead of the wanted one. */
    FAILED(2),
    /** The asked server has no leader, or has lost it before the answer. */
    NO_LEADER(3),
    /** The leader is ZooKeeper. */
    ZOOKEEPER_LEADS(4),
    /** The leader already hands over, stops, or changes the members. */
    BUSY(5),
    /** The disk of the leader is too slow to store the next epoch in time. */
    SLOW_DISK(6),
    /** The server is no member, an observer, or has the weight 0. */
    NO_VOTER(7),
    /** The server is not connected to the leader. */
    ABSENT(8),
    /** The server still synchronizes, and would have to begin again. */
    JOINING(9),
    /** The server is ZooKeeper, which would disconnect its clients. */
    ZOOKEEPER(10),
    /** The server answers or logs too slowly. */
    BEHIND(12),
    /** The server cannot connect to the quorum port of the wanted server. */
    CANNOT_CONNECT(13),
    /** The server cannot store an epoch. */
    CANNOT_WRITE(14);

    /** The number on the wire. Do not use 11 again. */
    final int code;

    MoveVerdict(int code) {
        this.code = code;
    }
}
