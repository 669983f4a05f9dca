package zabra.peer.ensemble;

import zabra.protocol.quorum.Notification;

/**
 * The connections to the other servers, as a port. Answers come through {@link EnsembleInbox}.
 * Replica thread only; nothing here blocks.
 */
public interface EnsemblePort {
    /** Sends a vote. It replaces an earlier one to the same server that has not left yet. */
    void sendVote(long sid, Notification notification);

    /** Tries again to connect to the voters without an election connection. */
    void dialVoters();

    /**
     * Makes one attempt to connect to that server's quorum port. {@code dialed} or {@code
     * dialFailed} follows.
     */
    void dialLeader(long sid);

    /**
     * Searches the log on another thread, as {@link zabra.consensus.zab.Zab#onLocated} describes.
     * {@code located} follows.
     */
    void locate(PeerLink link, long zxid);

    /** Sends everything that is queued: messages on links, and votes. */
    void flush();

    /** The longest queue of a link, in bytes. */
    default long queuedBytes() {
        return 0;
    }

    /** Whether an image of the tree is being sent. */
    default boolean isSendingState() {
        return false;
    }

    /**
     * Whether a leader should wait a moment for a learner, whose link it would soon have to close.
     */
    default boolean isCongested() {
        return false;
    }
}
