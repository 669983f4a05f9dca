package zabra.consensus.zab.handover;

import zabra.protocol.quorum.QuorumMessage.HandOver;

/** What the replica is told while its server stops or steps down. */
public interface HandoverEffects {
    /**
     * The first answer to a stop: leadership is handed over, cannot be, or was never here. Clients
     * should be disconnected.
     */
    void resigned();

    /** The last answer to a stop: the process may end. */
    void left();

    /** The role ends, and the disk of this server is too slow. It will not serve again soon. */
    default void diskTooSlow(String why) {}

    /** This leader has handed over because of its disk, and follows when the disk has caught up. */
    default void handedOverForDisk(String why) {}

    /** This leader begins to hand over, although it could go on. Only for operators. */
    default void movingLeader(long successor, HandOver.Cause cause) {}

    /** This leader needs a new epoch, but leaves the next to its successor. Only counted. */
    default void nextEpochReserved() {}
}
