package zabra.consensus.zab;

import zabra.consensus.zab.handover.DiskLag;

/**
 * What a member remembers about the fast failover from one leader to the next: whether it is on,
 * the lease, and how long a leader may be silent.
 *
 * <p>Two things raise the timeout, and both compare with the configured one, so that neither feeds
 * itself. After a false alarm it is twice the silence, and shrinks again. It also doubles with each
 * leader that fails right after its election, until one leader works.
 */
final class Failover {
    /** A silence of more than this many configured timeouts was a real failure. */
    private static final int FALSE_ALARM_TIMEOUTS = 4;

    private static final long HALF_LIFE_MILLIS = 60_000;

    /** A time before every reading of the clock. */
    private static final long LONG_AGO = Long.MIN_VALUE / 2;

    private final PhaseContext member;
    private final ZabOptions.Timing timing;
    private int intervalMillis;
    private int startTimeouts;
    private long confirmedMillis = LONG_AGO;
    private long raisedMillis;
    private long raisedAt;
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
        startTimeouts = 0;
        servingSince = member.now();
        publish();
    }

    /**
     * The timeout while an epoch begins. It doubles after each attempt, because all disks may be
     * slow, or the leader may answer no queries.
     */
    long startTimeoutMillis() {
        return timeoutMillis() << startTimeouts;
    }

    /**
     * A disk or a transfer that stands still for so long hangs. It doubles like {@link
     * #startTimeoutMillis}.
     */
    long hangingMillis() {
        return (DiskLag.HANGING_TIMEOUTS * configuredMillis()) << startTimeouts;
    }

    void startTimedOut() {
        startTimeouts = Math.min(startTimeouts + 1, Short.SIZE);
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
        long halvings = Math.clamp((member.now() - raisedAt) / HALF_LIFE_MILLIS, 0, Long.SIZE - 1);
        long raised = Math.max(raisedMillis >> halvings, configuredMillis() << earlyFailures);
        return Math.max(configuredMillis(), Math.min(raised, timing.syncMillis()));
    }

    /** The leader may be configured with a longer timeout than this server. */
    private long configuredMillis() {
        return Math.max(
                timing.failoverMillis(),
                (long) intervalMillis * ZabOptions.Timing.HEARTBEATS_PER_TIMEOUT);
    }

    /** The leader was heard again after this much silence. */
    void silenceEnded(long millis) {
        long most = FALSE_ALARM_TIMEOUTS * configuredMillis();
        long before = timeoutMillis();
        if (millis <= most && 2 * millis > before) {
            raisedMillis = Math.min(2 * millis, most);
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

    /** A vote came from that server. */
    void voted(long from) {
        if (from == deposed) {
            deposed = -1;
            silenceEnded(member.pace().running() - deposedHeardAt);
        }
    }
}
