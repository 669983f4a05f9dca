package zabra.consensus.zab;

import zabra.consensus.election.Election;

/**
 * Lets another server win the election if the voters cannot connect to this one. Votes travel on
 * connections that this server opens, so it would otherwise be elected again and again.
 *
 * <p>The server then names a shorter history in its vote, which ZooKeeper understands, too. That is
 * safe, because a leader checks the real histories of its quorum before it begins.
 */
final class Candidacy {
    /** Below every zxid, and not {@link Election#NO_DATABASE}. */
    private static final long WITHDRAWN_ZXID = -2;

    private boolean withdrawn;

    /** Elections that this server has won in vain although it had withdrawn. */
    private long lateFailures;

    /** Whether the last vote has led to an established epoch. */
    private boolean lastVoteSucceeded;

    private boolean hasVoted;

    /** Voters that are alive have chosen this server, and no quorum of them has come. */
    void withdraw() {
        withdrawn = true;
    }

    /**
     * The tree of this server is wrong. The server withdraws in its first vote after a start or an
     * epoch, and returns if the others cannot begin without its history.
     */
    void withdrawFirstVote() {
        withdrawn |= lastVoteSucceeded || !hasVoted;
    }

    /** This server is part of an established epoch. */
    void established() {
        withdrawn = false;
        lateFailures = 0;
        lastVoteSucceeded = true;
    }

    /**
     * The zxid with which this server votes for itself.
     *
     * @param previous its last vote
     * @param found whether the others had elected that leader without this server
     */
    long zxid(long sid, long lastLogged, long epoch, Election.Vote previous, boolean found) {
        boolean shorter =
                previous.peerEpoch() == epoch
                        ? previous.zxid() > WITHDRAWN_ZXID && previous.zxid() < lastLogged
                        : previous.peerEpoch() < epoch;
        if (withdrawn && shorter && hasVoted && !lastVoteSucceeded && !found) {
            // The others may be unable to begin without the history of this server.
            withdrawn = false;
        }
        hasVoted = true;
        lastVoteSucceeded = false;
        if (!withdrawn) {
            return lastLogged;
        }
        if (previous.leader() == sid && previous.zxid() <= WITHDRAWN_ZXID) {
            // A whole quorum has withdrawn. Its servers now take turns.
            lateFailures++;
        }
        // In epoch 0, a zxid below 1 would tell the others that this server has no data.
        return epoch == 0 && lastLogged > 0 ? 1 : WITHDRAWN_ZXID - lateFailures;
    }
}
