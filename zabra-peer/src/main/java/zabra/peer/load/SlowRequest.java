package zabra.peer.load;

import zabra.protocol.OpCode;

/**
 * A request that the server took long to answer.
 *
 * @param time of the answer, in milliseconds since the epoch
 * @param stage where it spent most of the time
 */
public record SlowRequest(
        long time,
        ClientInfo client,
        OpCode op,
        String path,
        long millis,
        Stage stage,
        long stageMillis) {
    public static final int THRESHOLD_MILLIS = 100;

    /** What a request waits for. */
    public enum Stage {
        /** The replica, which is busy or short of memory. */
        QUEUE,
        /** A new leader. */
        ELECTION,
        /** The leader's proposal. */
        LEADER,
        /** This server's log. */
        DISK,
        /** Other servers' acknowledgements. */
        QUORUM,
        /** Its turn to be applied. */
        APPLY,
        /** Earlier writes. */
        ORDER,
        /** Its own large reply. */
        REPLY
    }
}
