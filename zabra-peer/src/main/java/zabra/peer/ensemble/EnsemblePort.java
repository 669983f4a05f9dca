package zabra.peer.ensemble;

import java.util.function.Consumer;
import zabra.consensus.quorum.Member;
import zabra.protocol.quorum.LeaseMessage;
import zabra.protocol.quorum.Notification;

/**
 * The connections to the other servers, as a port. Answers come through {@link EnsembleInbox}.
 * Replica thread only; nothing here blocks.
 */
public interface EnsemblePort {

    /** Sends a vote. It replaces an earlier one to the same server that has not left yet. */
    void sendVote(long sid, Notification notification);

    /** Sends a ping, a reply or a lease on the election connection. The message may be lost. */
    void sendLease(long sid, LeaseMessage message);

    /** Tries again to connect to the voters without an election connection. */
    void dialVoters();

    /**
     * All members answer queries. So an election connection is dead if a query on it has no answer
     * for this long; 0 if a member may answer none. Called with each lease.
     */
    default void expectAnswersWithin(long millis) {}

    /**
     * Makes one attempt to connect to that server's quorum port. {@code dialed} or {@code
     * dialFailed} follows.
     */
    void dialLeader(long sid);

    /**
     * Connects to that server's quorum port as {@link #dialLeader} does, and asks who answers
     * there.
     *
     * @param problem gets why that server has not answered, or the empty string. Once, on any
     *     thread
     */
    default void probeQuorumPort(long sid, Consumer<String> problem) {
        problem.accept("this server has no network");
    }

    /** The same for the election port. The connection replaces none, and carries no vote. */
    default void probeElectionPort(long sid, Consumer<String> problem) {
        problem.accept("this server has no network");
    }

    /**
     * Writes a small file beside the epochs. That happens on another thread, because the log must
     * not wait for this disk.
     *
     * @param problem gets why that has failed, or the empty string. At most once, on any thread
     */
    default void probeDataDisk(Consumer<String> problem) {
        problem.accept("this server has no disk");
    }

    /**
     * Searches the log on another thread, as {@link zabra.consensus.zab.Zab#onLocated} describes.
     * {@code located} follows.
     */
    void locate(PeerLink link, long zxid);

    /** Sends everything that is queued: messages on links, and votes. */
    void flush();

    /**
     * Asks for {@link EnsembleInbox#due} in so many milliseconds, instead of at the last time. The
     * thread for the other servers wakes for each heartbeat anyway, so its timer is the cheaper
     * one.
     *
     * @return false if this port has no timer
     */
    default boolean remindAfter(long millis) {
        return false;
    }

    /** The longest queue of a link, in bytes. */
    default long queuedBytes() {
        return 0;
    }

    /** Whether an image of the tree is being sent. */
    default boolean isSendingState() {
        return false;
    }

    /**
     * Closes the links on which an image of the tree has made no progress for so long.
     *
     * @param closed gets the address of each
     */
    default void giveUpStates(long idleMillis, Consumer<String> closed) {}

    /**
     * Whether a leader should wait a moment for a learner, whose link it would soon have to close.
     */
    default boolean isCongested() {
        return false;
    }

    /**
     * Tries to connect to that server in the background. Any thread.
     *
     * @return connected if an attempt has succeeded in the last seconds
     */
    default Reach probe(Member server) {
        return Reach.CONNECTED;
    }

    /**
     * Lets a future member join within the next minute, whichever servers this server admits. Any
     * thread.
     */
    default void announce(Member server) {}
}
