package zabra.consensus.election;

import zabra.consensus.election.Election.Vote;
import zabra.consensus.quorum.Memberships;
import zabra.consensus.quorum.Quorums;

/**
 * The order of votes: a later epoch is better, then a longer history, then a higher server number.
 * A server without weight, or one that is not a voter, is worse than all others, because it cannot
 * be elected.
 *
 * @param quorums the weights
 * @param present those of the membership in force. Among equal histories its servers are better
 *     than servers that are only proposed
 */
public record VoteOrder(Quorums quorums, Quorums present) {
    public static VoteOrder of(Memberships members) {
        return new VoteOrder(members.electorate(), members.current().quorums());
    }

    /** Whether the history of the server that {@code vote} is for ends earlier. */
    static boolean isShorter(Vote vote, Vote than) {
        return vote.peerEpoch() != than.peerEpoch()
                ? vote.peerEpoch() < than.peerEpoch()
                : vote.zxid() < than.zxid();
    }

    /** As {@link #isBetter}, but voters of the membership in force are better than all others. */
    boolean prefersPresent(Vote vote, Vote other) {
        boolean belongs = present.weight(vote.leader()) > 0;
        return belongs == present.weight(other.leader()) > 0 ? isBetter(vote, other) : belongs;
    }

    /** Whether {@code vote} is better than {@code other}; their rounds do not matter. */
    public boolean isBetter(Vote vote, Vote other) {
        if (quorums.weight(vote.leader()) == 0) {
            return false;
        }
        if (quorums.weight(other.leader()) == 0) {
            return true;
        }
        if (isShorter(other, vote) || isShorter(vote, other)) {
            return isShorter(other, vote);
        }
        boolean belongs = present.weight(vote.leader()) > 0;
        if (belongs != present.weight(other.leader()) > 0) {
            return belongs;
        }
        return vote.leader() > other.leader();
    }
}
