package zabra.consensus.zab;

import zabra.consensus.quorum.Membership;
import zabra.protocol.quorum.LeaderPreference;

/**
 * The settings of a member.
 *
 * @param sid its number
 * @param membership the membership in force when it starts. If this server is not in it, the server
 *     follows without a vote
 * @param lastCounter the last counter of an epoch that this server leads; then the next epoch
 *     begins
 * @param preference how much this server is wanted as the leader
 */
public record ZabOptions(
        long sid,
        Membership membership,
        Reconfig reconfig,
        Timing timing,
        Sync sync,
        long lastCounter,
        LeaderPreference preference) {
    /** As in ZooKeeper, the very last counter is never used. */
    public static final long COUNTER_MAX = 0xffff_fffeL;

    /**
     * Changes of the membership while the ensemble runs.
     *
     * @param votersMin the least number of voters that a change may leave
     * @param multiAddress whether a change may give a server several addresses
     */
    public record Reconfig(boolean enabled, int votersMin, boolean multiAddress) {
        public static final Reconfig OFF = new Reconfig(false, 2, false);
    }

    /**
     * The timeouts.
     *
     * @param initLimit ticks of silence that are allowed in discovery, and again in synchronization
     * @param syncLimit ticks within which the other side must be heard
     * @param electionWaitMillis silence that ends an election in which not every voter has voted
     * @param failoverMillis silence after which followers ask each other whether the leader is
     *     gone; 0 to wait for {@code syncLimit}
     */
    public record Timing(
            int tickMillis,
            int initLimit,
            int syncLimit,
            int electionWaitMillis,
            int failoverMillis) {
        /** A leader may miss this many heartbeats. */
        static final int HEARTBEATS_PER_TIMEOUT = 5;

        /**
         * Shorter than the longest session timeout, and as long as the usual syncLimit or longer.
         */
        private static final int STALL_TICKS = 10;

        /** With a short tick, TCP still gets this long to repeat lost packets. */
        private static final int STALL_MILLIS_MIN = 4_000;

        /**
         * How long a server waits while no data flows. A higher syncLimit is meant for large
         * transfers.
         */
        long stallMillis() {
            return Math.max((long) STALL_TICKS * tickMillis, STALL_MILLIS_MIN);
        }

        /** The time between a leader's pings. The shortest session, of two ticks, needs several. */
        int heartbeatMillis() {
            return Math.max(1, Math.min(failoverMillis, tickMillis) / HEARTBEATS_PER_TIMEOUT);
        }

        /** The shortest lease that these heartbeats renew in time. */
        public long leaseMinMillis() {
            return Math.min(failoverMillis, tickMillis * 2L / 3);
        }

        /** The length of {@code syncLimit}. */
        public long syncMillis() {
            return (long) tickMillis * syncLimit;
        }
    }

    /**
     * How a leader brings learners up to date.
     *
     * @param windowTxns the least number of recent transactions to keep in memory for learners
     * @param windowBytes more than {@code windowTxns} are kept up to this many bytes
     * @param windowHeapBytesMax fewer than {@code windowTxns} are kept if they take more heap
     * @param alwaysSnapshot whether a learner that misses anything gets a snapshot
     */
    public record Sync(
            int windowTxns, long windowBytes, long windowHeapBytesMax, boolean alwaysSnapshot) {}

    /** With the normal preference. */
    public ZabOptions(
            long sid,
            Membership membership,
            Reconfig reconfig,
            Timing timing,
            Sync sync,
            long lastCounter) {
        this(sid, membership, reconfig, timing, sync, lastCounter, LeaderPreference.NORMAL);
    }

    /** A membership that does not change, with defaults for everything else. */
    public static ZabOptions of(
            long sid, Membership membership, int tickMillis, int initLimit, int syncLimit) {
        Timing timing = new Timing(tickMillis, initLimit, syncLimit, 200, 0);
        Sync sync = new Sync(500, 8L << 20, 32L << 20, false);
        return new ZabOptions(sid, membership, Reconfig.OFF, timing, sync, COUNTER_MAX);
    }

    /** The same with shorter epochs, for tests. */
    public ZabOptions withLastCounter(long counter) {
        return new ZabOptions(sid, membership, reconfig, timing, sync, counter, preference);
    }

    /** The same with another {@link Timing#failoverMillis}. */
    public ZabOptions withFailover(int millis) {
        Timing other =
                new Timing(
                        timing.tickMillis,
                        timing.initLimit,
                        timing.syncLimit,
                        timing.electionWaitMillis,
                        millis);
        return new ZabOptions(sid, membership, reconfig, other, sync, lastCounter, preference);
    }

    /** The same with a membership that may change. */
    public ZabOptions withReconfiguration() {
        Reconfig on = new Reconfig(true, reconfig.votersMin, reconfig.multiAddress);
        return new ZabOptions(sid, membership, on, timing, sync, lastCounter, preference);
    }
}
