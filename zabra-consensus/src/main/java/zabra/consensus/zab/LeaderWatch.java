package zabra.consensus.zab;

import java.util.List;
import java.util.OptionalLong;
import zabra.protocol.quorum.LeaseMessage;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.PeerState;
import zabra.protocol.quorum.QuorumMessage.Heartbeats;
import zabra.protocol.quorum.QuorumMessage.Lease;
import zabra.protocol.quorum.SessionTouch;

/**
 * Finds out whether the leader of a serving learner is gone. A learner that suspects its leader
 * keeps following it, and queries the voters. It leaves only if a quorum has lost that leader, too.
 * So one bad link causes no election.
 */
final class LeaderWatch {
    /** A leader that is busy, or sends but does not hear a quorum, gets this many timeouts. */
    private static final int UNCONFIRMED_TIMEOUTS = 4;

    /** What another voter has said counts for this many heartbeats. */
    private static final int REPORT_HEARTBEATS = 3;

    private final PhaseContext member;
    private final Failover failover;
    private final Pace pace;
    private final long leader;
    private final long epoch;
    private final boolean leaderIsZabra;

    private final PingReplies replies = new PingReplies();

    private final LossReports reports;

    private boolean expectsLeases;
    private long nextQuery = Long.MIN_VALUE;
    private long stuckUntil = Long.MIN_VALUE;

    // In running time, so that this server's own pauses do not count.
    private final long startedAt;
    private long heardAt;
    private long busyAt;
    private long confirmedAt;
    private long delayedUntil = Long.MIN_VALUE;

    /** Since when a quorum has lost the leader whose disk hangs. */
    private long agreedSince;

    LeaderWatch(PhaseContext member, long leader, long epoch, boolean leaderIsZabra) {
        this.member = member;
        this.leader = leader;
        this.epoch = epoch;
        this.leaderIsZabra = leaderIsZabra;
        failover = member.failover();
        pace = member.pace();
        reports = new LossReports(member, leader);
        startedAt = pace.running();
    }

    /**
     * @param announced null if the leader does not support the fast failover
     */
    void configure(Heartbeats announced) {
        expectsLeases = announced != null;
        heardAt = pace.running();
        busyAt = heardAt;
        confirmed();
        failover.setInterval(expectsLeases ? announced.intervalMillis() : 0);
    }

    /** The leader has sent something. */
    void heard() {
        long silence = pace.running() - heardAt;
        heardAt += silence;
        if (failover.isOn() && silence > failover.intervalMillis()) {
            failover.silenceEnded(silence);
        }
    }

    /** Whether this only repeats what the leader has announced. Then the leader is busy. */
    boolean isRepeated(Heartbeats announced) {
        return failover.isOn() && announced.intervalMillis() == failover.intervalMillis();
    }

    /** The leader is alive, but nothing from its replica comes on the link. It may also hang. */
    void busy() {
        busyAt = pace.running();
    }

    /** The leader has shown that it hears a quorum. */
    void confirmed() {
        confirmedAt = pace.running();
    }

    /** This server answers a ping on the link. Returns the sessions for the reply. */
    List<SessionTouch> reply() {
        List<SessionTouch> active = member.effects().takeTouches(leaderIsZabra);
        return expectsLeases ? replies.sendOnLink(active, member.now()) : active;
    }

    void leased(Lease lease) throws Breach {
        OptionalLong repliedAt = replies.leasedOnLink();
        if (repliedAt.isEmpty()) {
            throw Breach.unexpected(lease, LearningStage.SERVING);
        }
        renew(repliedAt.getAsLong(), lease.ageMillis());
    }

    /** The leader sent this on the election connection, because data delays the link. */
    void leaseMessage(LeaseMessage message) {
        if (!expectsLeases) {
            return;
        }
        busy();
        delayedUntil = pace.running() + failover.timeoutMillis();
        if (message instanceof LeaseMessage.Ping(_, long round)) {
            List<SessionTouch> touches =
                    replies.sendOnElection(
                            member.effects().takeTouches(leaderIsZabra), round, member.now());
            member.effects().sendLease(leader, new LeaseMessage.Reply(epoch, round, touches));
        } else if (message instanceof LeaseMessage.Lease(_, long round, int ageMillis)) {
            replies.leasedOnElection(round).ifPresent(repliedAt -> renew(repliedAt, ageMillis));
        }
    }

    /** Whether the leader has lately used the election connection. */
    boolean isLinkDelayed() {
        return pace.running() < delayedUntil;
    }

    /**
     * Whether the link has carried nothing for long, although the leader answers on the election
     * connection. If it sends leases, reads go on, so no client would leave this server for its
     * writes. If it has given up, the voters without data wait while this server follows it.
     */
    boolean isLinkDead() {
        boolean hasGivenUp = failover.isOn() && reports.includeLeader(reportMillis());
        return (isLinkDelayed() || hasGivenUp)
                && pace.running() - heardAt >= member.options().timing().stallMillis();
    }

    private void renew(long repliedAt, int ageMillis) {
        failover.confirm(repliedAt - ageMillis);
        if (ageMillis < 2 * failover.timeoutMillis()) {
            confirmed();
        }
    }

    void voted(long from, Notification vote) {
        if (from == leader
                && vote.query()
                && vote.state() == PeerState.LEADING
                && vote.peerEpoch() == epoch) {
            // The leader cannot commit. Another leader helps only if this disk works.
            if (member.history().isDurable()) {
                agreedSince = isStuck() ? agreedSince : pace.running();
                stuckUntil = member.now() + reportMillis();
            }
            return;
        }
        boolean lost =
                vote.query()
                        || vote.state() == PeerState.LOOKING
                        || vote.leader() != leader
                        || vote.peerEpoch() > epoch;
        if (lost) {
            reports.add(from, vote);
        }
    }

    /** Queries the voters if that is due, and ends the calling phase if the leader is gone. */
    void check() {
        if (!failover.isOn() || suspectedAt() > member.now()) {
            return;
        }
        boolean agreed = reports.areQuorum(reportMillis());
        agreedSince = agreed ? agreedSince : pace.running();
        // A returning voter first gets the time to join a leader whose disk hangs.
        if (agreed && (!isStuck() || pace.running() - agreedSince >= failover.timeoutMillis())) {
            depose();
        } else if (nextQuery <= member.now()) {
            nextQuery = member.now() + failover.intervalMillis();
            member.voting().election().query();
        }
    }

    private long reportMillis() {
        return (long) REPORT_HEARTBEATS * failover.intervalMillis();
    }

    private boolean isStuck() {
        return member.now() < stuckUntil;
    }

    private void depose() {
        if (isStuck()) {
            failover.stallEndedRole();
            member.effects().leaderSilent();
            member.voting().election().markSilent(leader);
            member.look("the disk of leader " + leader + " hangs, and a quorum can do without it");
            return;
        }
        long timeout = failover.timeoutMillis();
        boolean silent = pace.running() - heardAt >= timeout;
        long since = silent ? heardAt : confirmedAt;
        failover.leaderFailedAfter(since - startedAt);
        member.effects().leaderSilent();
        failover.depose(leader, since);
        member.look(
                "leader "
                        + leader
                        + (silent ? " was silent for " : " has heard no quorum for ")
                        + (pace.running() - since)
                        + " ms, and a quorum agrees that it is gone");
    }

    private long suspectedAt() {
        if (isStuck()) {
            return member.now();
        }
        long timeout = failover.timeoutMillis();
        long aliveAt = Math.max(heardAt, busyAt);
        // Leases on the election connection do not excuse a link that carries nothing.
        long workedAt = Math.min(heardAt, confirmedAt);
        return pace.whenRunning(
                Math.min(aliveAt + timeout, workedAt + UNCONFIRMED_TIMEOUTS * timeout));
    }

    /**
     * A pause shows only as a late timer, so the timer is short. A punctual ping comes before it.
     */
    long nextMillis() {
        return failover.isOn()
                ? Math.min(
                        member.now() + failover.intervalMillis() * 3L / 2,
                        Math.max(suspectedAt(), nextQuery))
                : Learners.NEVER;
    }
}
