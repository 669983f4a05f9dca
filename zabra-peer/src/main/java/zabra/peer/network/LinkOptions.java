package zabra.peer.network;

/**
 * Limits of the links between learners and their leader. All sizes in bytes.
 *
 * @param linksMax connections on the quorum port on which the other server has introduced itself
 * @param messageBytesMax of a message's data. A member's message may also have {@code
 *     queuedBytesMax}
 * @param queuedBytesMax waiting for a learner that reads too slowly; beyond it the link is closed
 * @param syncQueuedBytesMax the same while a history or a snapshot is being sent, and while a
 *     ZooKeeper joins
 * @param unreadBytesMax of one link that wait for the replica before reading stops
 * @param joinMillis the most time for which writes are slowed down for a ZooKeeper that joins
 */
public record LinkOptions(
        int linksMax,
        int messageBytesMax,
        long queuedBytesMax,
        long syncQueuedBytesMax,
        long unreadBytesMax,
        int joinMillis) {}
