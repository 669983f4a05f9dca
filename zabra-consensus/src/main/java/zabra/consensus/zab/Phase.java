package zabra.consensus.zab;

import java.util.Optional;
import zabra.consensus.quorum.Membership;
import zabra.protocol.quorum.LeaseMessage;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.txn.PastDigest;

/** What a member does at present. A phase owns the links, and ends with {@link #close}. */
sealed interface Phase permits Looking, Leading, JoiningLeader, Following, Stopped {
    /** Closes all links, and does nothing afterwards. */
    void close();

    // ---- links

    void accepted(Link link);

    void message(Link link, QuorumMessage message);

    void closed(Link link);

    /** A history or a state that is being sent on the link, in either direction, makes progress. */
    default void progress(Link link) {}

    /** The connection to that leader is open. */
    default void dialed(long whom, Link connected) {
        connected.close();
    }

    /** An attempt to connect to that leader failed. */
    default void dialFailed(long whom) {}

    /**
     * The whole state has come on the link.
     *
     * @param membership the one in that state
     */
    default void snapshotReceived(Link link, Optional<Membership> membership) {}

    /** The log was searched for a learner's last transaction. */
    default void located(Link link, long found, PastDigest past) {}

    /** Sends a message to the leader, if this server serves as a learner. */
    default void toLeader(QuorumMessage message) {}

    // ---- elections

    /** Whether votes have to wait, because this server cannot vote yet. */
    default boolean keepsVotes() {
        return false;
    }

    /** A voter without data takes its next step, if one is due. */
    default void readmit() {}

    /** The election has decided. */
    default void decided(long elected) {}

    /** A vote came, and will be counted after this. */
    default void voted(long from, Notification notification) {}

    // ---- the disk

    /** More of the log is on disk. */
    void durable();

    /**
     * The oldest durable step is done, and {@link History} knows it.
     *
     * @param done false for a truncation that changed nothing
     */
    void stored(boolean done);

    // ---- time

    /** Does everything that is due. */
    void time();

    /** The time at which something is due; {@link Long#MAX_VALUE} for never. */
    long nextMillis();

    // ---- stopping

    /** See {@link Zab#resign}. */
    void resign();

    /** See {@link Zab#leave}. */
    void leave();

    // ---- what operators see

    /** The leader; -1 while none is known. */
    long leader();

    /** The followers and observers of this server. */
    default Census census() {
        return Census.NONE;
    }

    /** A ping, a reply or a lease came from that server on the election connection. */
    default void leaseMessage(long from, LeaseMessage message) {}
}
