package zabra.consensus.election;

import java.util.SortedSet;
import java.util.TreeSet;
import zabra.protocol.quorum.PeerState;

/**
 * The voters that told this server, while it had no data, that they have none either. Every server
 * votes for the best one that it knows, so a vote for a server without data says that its sender
 * has none, too.
 *
 * <p>The first vote on a connection proves nothing. A server repeats its last vote on each new
 * connection, and that vote can be from the first election of an ensemble that now has data.
 */
final class EmptyVoters {
    private final SortedSet<Long> empty = new TreeSet<>();

    /** The voters that have sent a vote on their present connection. */
    private final SortedSet<Long> heard = new TreeSet<>();

    /** The voters whose only vote on their present connection says that they are empty. */
    private final SortedSet<Long> unconfirmed = new TreeSet<>();

    void clear() {
        empty.clear();
        heard.clear();
        unconfirmed.clear();
    }

    void connected(long voter) {
        heard.remove(voter);
        unconfirmed.remove(voter);
    }

    void heard(long from, Ballot ballot) {
        Election.Vote vote = ballot.vote();
        boolean first = heard.add(from);
        empty.remove(from);
        unconfirmed.remove(from);
        // A server that takes itself for an observer names the lowest zxid, whatever data it has.
        boolean noZxid = vote.zxid() <= 0 && vote.zxid() != Long.MIN_VALUE;
        if (ballot.state() == PeerState.LOOKING && noZxid && vote.peerEpoch() <= 0) {
            (first ? unconfirmed : empty).add(from);
        }
    }

    boolean needsSecondVote(long voter) {
        return unconfirmed.contains(voter);
    }

    int count() {
        return empty.size();
    }
}
