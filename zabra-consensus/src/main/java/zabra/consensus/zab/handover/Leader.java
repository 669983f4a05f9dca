package zabra.consensus.zab.handover;

import java.util.Collection;
import zabra.protocol.quorum.LeaderPreference;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.quorum.QuorumMessage.HandOver;

/** What {@link StepDown} needs from this server while it leads. */
public interface Leader {
    /** A server that is connected to this leader. Each connection is another object. */
    interface Learner {
        /** Whether it has said who it is. Until then, only {@link #isServing} may be asked. */
        boolean isIntroduced();

        /** Whether its transfer cannot begin before a commit, or a search in the leader's log. */
        boolean waitsForLog();

        /** Whether it was sent UPTODATE. */
        boolean isServing();

        /** Whether it serves, and is a Zabra server. ZooKeeper knows no handover or probe. */
        boolean supportsHandover();

        long sid();

        /** Whether its acknowledgements count, at present. */
        boolean isVoter();

        /** Everything up to here is on its disk. */
        long acked();

        LeaderPreference preference();

        /** When the leader sent UPTODATE to this learner. */
        long servingSince();

        /**
         * Since when the leader waits for an ACK or a ping's reply; else {@link Long#MAX_VALUE}.
         */
        long owesSince();

        void send(QuorumMessage message);
    }

    /** In the order in which they connected. */
    Collection<? extends Learner> learners();

    /** Whether all proposals are committed. Only in an established epoch. */
    boolean isAllCommitted();

    /** The round of the last election. */
    long electionRound();

    /** The syncLimit. */
    long syncMillis();

    /** Whether so many transactions wait for this server's disk that it proposes no more. */
    boolean isLogQueueFull();

    /** Whether this server would keep its clients while it looks for a leader. */
    boolean holdsClients();

    /** A slow disk ends this epoch, so the next one gets more time. */
    void stallEndedRole();

    /** Sends the last message to all learners that support a handover, and forgets them. */
    void sendLast(HandOver message);
}
