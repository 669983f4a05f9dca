package zabra.consensus.zab.handover;

import java.util.function.LongSupplier;

/**
 * Measures how long this server's disk lags behind the commits. A transaction that is committed
 * without this disk proves that the disks of a quorum are faster. So a leader never steps down when
 * all disks are slow.
 */
public final class DiskLag {
    /** A disk hangs if it lags by this many failover timeouts. */
    public static final int HANGING_TIMEOUTS = 6;

    /** A disk is slow if it lags by half a timeout in every sample, for this many timeouts. */
    private static final int SLOW_TIMEOUTS = 10;

    private static final int SLOW_SAMPLES_MIN = 4;

    /** The queued batches, the two epochs with their directory, and the missed transactions. */
    private static final int SYNCS_TO_JOIN = 8;

    private final Server.Log history;
    private final LongSupplier runningMillis;
    private final long timeoutMillis;

    /** A committed transaction that is not on this disk; 0 for none. */
    private long sample;

    private long sampledAt;
    private long lastLagMillis;
    private int slowSamples;
    private long slowSince;

    /** A transaction that a follower has logged, committed or not. */
    private long followerSample;

    private long followerSampledAt;

    /**
     * @param runningMillis a clock that stands still while this process does not run
     * @param timeoutMillis the failover timeout; 0 for none
     */
    public DiskLag(Server.Log history, LongSupplier runningMillis, long timeoutMillis) {
        this.history = history;
        this.runningMillis = runningMillis;
        this.timeoutMillis = timeoutMillis;
    }

    /** More may be committed. */
    public void committed() {
        if (sample == 0 && history.durable() < history.delivered()) {
            sample = history.delivered();
            sampledAt = runningMillis.getAsLong();
        }
    }

    /** More is on this disk. */
    public void durable() {
        if (history.durable() < sample) {
            return;
        }
        lastLagMillis = lagMillis();
        sample = 0;
        if (lastLagMillis <= timeoutMillis / 2) {
            slowSamples = 0;
        } else if (slowSamples++ == 0) {
            slowSince = sampledAt;
        }
    }

    /** For how long a committed transaction has been waiting for this disk. */
    long lagMillis() {
        return sample == 0 ? 0 : runningMillis.getAsLong() - sampledAt;
    }

    /**
     * For how long this disk has lacked a transaction that a follower has on its own. Call it
     * regularly.
     *
     * @param acked the last transaction that any follower has logged
     */
    long behindFollowerMillis(long acked) {
        long now = runningMillis.getAsLong();
        if (history.durable() >= followerSample) {
            followerSample = acked;
            followerSampledAt = now;
        }
        return now - followerSampledAt;
    }

    /** Whether the disk hangs or stays slow. Never without a failover timeout. */
    boolean isTooSlow() {
        boolean slow =
                slowSamples >= SLOW_SAMPLES_MIN
                        && sampledAt - slowSince >= SLOW_TIMEOUTS * timeoutMillis;
        return timeoutMillis > 0 && (slow || isHanging());
    }

    /**
     * How long this server may need to join another leader.
     *
     * @param limitMillis the longest sync that must not disconnect a client
     */
    long catchUpMillis(long limitMillis) {
        return Math.max(
                isHanging() ? limitMillis - lagMillis() : 0,
                slowSamples == 0 ? 0 : SYNCS_TO_JOIN * lastLagMillis);
    }

    public boolean isHanging() {
        return timeoutMillis > 0 && lagMillis() >= HANGING_TIMEOUTS * timeoutMillis;
    }

    public String describe() {
        return "the disk of this server is "
                + Math.max(lagMillis(), lastLagMillis)
                + " ms behind those of the quorum";
    }
}
