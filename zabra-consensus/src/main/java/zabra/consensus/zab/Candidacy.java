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
    private int timeouts;

    /** Elections that this server has won in vain although it had withdrawn. */
    private long lateFailures;

    /** Whether the last vote has led to an established epoch. */
    private boolean lastVoteSucceeded;

    /** Voters that are alive have chosen this server, and no quorum of them has come. */
    void withdraw() {
        withdrawn = true;
    }

    /** This server is part of an established epoch. */
    void established() {
        withdrawn = false;
        timeouts = 0;
        lateFailures = 0;
        lastVoteSucceeded = true;
    }

    /**
     * How long an elected server waits until a quorum has accepted its epoch. That takes no
     * transfer of data, and after a split election it never happens. So the wait begins at
     * syncLimit or {@link ZabOptions.Timing#stallMillis}, whichever is shorter, and doubles up to
     * initLimit.
     */
    int discoveryTicks(ZabOptions.Timing timing) {
        long first =
                Math.min(
                        timing.syncLimit(),
                        Math.ceilDiv(timing.stallMillis(), timing.tickMillis()));
        return (int) Math.min(timing.initLimit(), first << timeouts);
    }

    void timedOut() {
        timeouts = Math.min(timeouts + 1, Integer.SIZE - 1);
    }

    /**
     * The zxid with which this server votes for itself.
     *
     * @param previous its last vote
     */
    long zxid(long sid, long lastLogged, long epoch, Election.Vote previous) {
        boolean shorter =
                previous.peerEpoch() == epoch
                        ? previous.zxid() > WITHDRAWN_ZXID && previous.zxid() < lastLogged
                        : previous.peerEpoch() < epoch;
        if (withdrawn && shorter && !lastVoteSucceeded) {
            // The others may be unable to begin without the history of this server.
            withdrawn = false;
        }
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
