package zabra.consensus.zab;

import zabra.consensus.zab.handover.DiskLag;
import zabra.protocol.quorum.Notification;

/**
 * What a member remembers about the fast failover from one leader to the next: whether it is on,
 * the lease, and how long a leader may be silent.
 *
 * <p>An early end of a role that proves needless makes the next one later, up to syncLimit. After a
 * false alarm the timeout is twice the silence, and shrinks again. It also doubles with each leader
 * that fails right after its election, until one leader works.
 */
final class Failover {
    /** A single silence raises the timeout to this many configured timeouts at most. */
    private static final int FALSE_ALARM_TIMEOUTS = 4;

    private static final long HALF_LIFE_MILLIS = 60_000;

    /** A fault that comes again within this time is one that recurs. */
    private static final long MEMORY_MILLIS = 5 * HALF_LIFE_MILLIS;

    /** A time before every reading of the clock. */
    private static final long LONG_AGO = Long.MIN_VALUE / 2;

    private final PhaseContext member;
    private final ZabOptions.Timing timing;
    private int intervalMillis;
    private long confirmedMillis = LONG_AGO;
    private long raisedMillis;
    private long raisedAt;
    private long longSilenceAt = LONG_AGO;
    private long longSilenceMillis;
    private int stalls;
    private long stallAt = LONG_AGO;
    private int earlyFailures;
    private long servingSince;
    private long deposed = -1;
    private long deposedHeardAt;

    Failover(PhaseContext member) {
        this.member = member;
        timing = member.options().timing();
    }

    /** Whether this server's configuration allows it. */
    boolean isEnabled() {
        return timing.failoverMillis() > 0;
    }

    /** Whether the last leader and all its learners used it. */
    boolean isOn() {
        return intervalMillis > 0;
    }

    /** The time between that leader's pings; 0 if the fast failover is off. */
    int intervalMillis() {
        return intervalMillis;
    }

    void setInterval(int millis) {
        intervalMillis = millis;
        servingSince = member.now();
        publish();
    }

    /** The timeout by which a disk or a link is judged to hang; 0 if the fast failover is off. */
    long stallTimeoutMillis() {
        long raised = configuredMillis() << recentStalls();
        long most = Math.max(configuredMillis(), timing.syncMillis() / DiskLag.HANGING_TIMEOUTS);
        return isOn() ? Math.min(raised, most) : 0;
    }

    /** A disk or a link that stands still for so long hangs. */
    long hangingMillis() {
        return DiskLag.HANGING_TIMEOUTS * stallTimeoutMillis();
    }

    /** A disk or a link that seemed to hang has ended a role. It may only have been slow. */
    void stallEndedRole() {
        stalls = Math.min(recentStalls() + 1, Short.SIZE);
        stallAt = member.now();
    }

    private int recentStalls() {
        return member.now() - stallAt < MEMORY_MILLIS ? stalls : 0;
    }

    /** See {@link EnsembleEffects#leaseRenewed}. */
    void confirm(long millis) {
        if (millis > confirmedMillis) {
            confirmedMillis = millis;
            if (earlyFailures > 0 && millis - servingSince > 2 * configuredMillis()) {
                earlyFailures = 0;
            }
            publish();
        }
    }

    long confirmedMillis() {
        return confirmedMillis;
    }

    private void publish() {
        member.effects().leaseRenewed(isOn() ? confirmedMillis : EnsembleEffects.NO_LEASE_NEEDED);
    }

    /** How long a leader may be silent now. */
    long timeoutMillis() {
        long raised = Math.max(learnedMillis(), configuredMillis() << earlyFailures);
        return Math.max(configuredMillis(), Math.min(raised, timing.syncMillis()));
    }

    private long learnedMillis() {
        long halvings = Math.clamp((member.now() - raisedAt) / HALF_LIFE_MILLIS, 0, Long.SIZE - 1);
        return raisedMillis >> halvings;
    }

    /** The leader may be configured with a longer timeout than this server. */
    long configuredMillis() {
        return Math.max(
                timing.failoverMillis(),
                (long) intervalMillis * ZabOptions.Timing.HEARTBEATS_PER_TIMEOUT);
    }

    /** The leader was heard again after this much silence. */
    void silenceEnded(long millis) {
        if (millis <= FALSE_ALARM_TIMEOUTS * configuredMillis()) {
            raise(millis, FALSE_ALARM_TIMEOUTS * configuredMillis());
        }
        noteSilence(millis);
    }

    /**
     * Records a silence of the leader, or a pause of this server. After two long ones, the timeout
     * becomes twice the shorter. A pause counts because the leader's machine may pause, too.
     */
    void noteSilence(long millis) {
        if (!isOn()
                || 2 * millis <= FALSE_ALARM_TIMEOUTS * configuredMillis()
                || millis >= timing.syncMillis()) {
            return;
        }
        long restMillis = member.now() - millis - longSilenceAt;
        if (restMillis > 0 && restMillis < MEMORY_MILLIS) {
            raise(Math.min(millis, longSilenceMillis), timing.syncMillis());
        }
        longSilenceAt = member.now();
        longSilenceMillis = millis;
    }

    private void raise(long millis, long most) {
        long before = timeoutMillis();
        // Silences vary, so one of a third of the raised timeout already stops its halving.
        boolean keeps = learnedMillis() > configuredMillis() && 3 * millis > learnedMillis();
        if (2 * millis > before || keeps) {
            raisedMillis = Math.max(learnedMillis(), Math.min(2 * millis, most));
            raisedAt = member.now();
            reportRaise(before);
        }
    }

    /**
     * A leader has failed after it had worked for that long. If that was short, the cause may be a
     * slow request that is submitted again to each new leader.
     */
    void leaderFailedAfter(long millis) {
        if (millis < 2 * configuredMillis()) {
            long before = timeoutMillis();
            earlyFailures = Math.min(earlyFailures + 1, Short.SIZE);
            reportRaise(before);
        }
    }

    private void reportRaise(long beforeMillis) {
        if (timeoutMillis() > beforeMillis) {
            member.effects().failoverTimeoutRaised(timeoutMillis());
        }
    }

    /**
     * This server leaves a leader that it last heard at that {@linkplain Pace#running running
     * time}.
     */
    void depose(long leader, long heardAt) {
        deposed = leader;
        deposedHeardAt = heardAt;
        member.voting().election().markSilent(leader);
    }

    /** A vote came from that server. A leader that has restarted was no false alarm. */
    void voted(long from, Notification vote) {
        if (from == deposed) {
            deposed = -1;
            if (!vote.isFirstAfterStart()) {
                silenceEnded(member.pace().running() - deposedHeardAt);
            }
        }
    }
}
