package zabra.consensus.zab;

import zabra.consensus.election.Election;
import zabra.consensus.election.Standing;

/**
 * Lets another server win the election if the voters cannot connect to this one. Votes travel on
 * connections that this server opens, so it would otherwise be elected again and again.
 *
 * <p>The server then names a shorter history in its vote, which ZooKeeper understands, too. That is
 * safe, because a leader checks the real histories of its quorum before it begins.
 */
final class Candidacy {
    /** What has become of the last vote of this server. */
    private enum LastVote {
        NONE,
        OPEN,
        SUCCEEDED
    }

    private boolean withdrawn;

    /** Elections that this server has won in vain although it had withdrawn. */
    private long lateFailures;

    private LastVote lastVote = LastVote.NONE;

    /** Voters that are alive have chosen this server, and no quorum of them has come. */
    void withdraw() {
        withdrawn = true;
    }

    /**
     * The tree of this server is wrong. The server withdraws in its first vote after a start or an
     * epoch, and returns if the others cannot begin without its history.
     */
    void withdrawFirstVote() {
        withdrawn |= lastVote != LastVote.OPEN;
    }

    /** This server is part of an established epoch. */
    void established() {
        withdrawn = false;
        lateFailures = 0;
        lastVote = LastVote.SUCCEEDED;
    }

    /**
     * The standing with which this server begins an election.
     *
     * @param previous its last vote
     * @param found whether the others had elected that leader without this server
     */
    Standing standing(
            long sid, long lastLogged, long epoch, Election.Vote previous, boolean found) {
        boolean forWithdrawn = Standing.isWithdrawn(previous);
        boolean shorter =
                previous.peerEpoch() == epoch
                        ? !forWithdrawn && previous.zxid() < lastLogged
                        : previous.peerEpoch() < epoch;
        if (shorter && lastVote == LastVote.OPEN && !found) {
            // The others may be unable to begin without the history of this server.
            withdrawn = false;
        }
        lastVote = LastVote.OPEN;
        if (!withdrawn) {
            return new Standing.Votes(lastLogged, epoch);
        }
        if (previous.leader() == sid && forWithdrawn) {
            // A whole quorum has withdrawn. Its servers now take turns.
            lateFailures++;
        }
        // In epoch 0, a withdrawal would tell the others that this server has no data.
        return epoch == 0 && lastLogged > 0
                ? new Standing.Votes(1, 0)
                : new Standing.Withdraws(lateFailures, epoch);
    }
}
