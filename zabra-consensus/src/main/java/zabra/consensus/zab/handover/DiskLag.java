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

    /** A full queue is no reason to step down before the disk lags by this many. */
    private static final int LATE_TIMEOUTS = 2;

    private final Server.Log history;
    private final LongSupplier runningMillis;
    private final LongSupplier timeoutMillis;

    /** A committed transaction that is not on this disk; 0 for none. */
    private long sample;

    private long sampledAt;

    /** A transaction that a follower has logged, committed or not. */
    private long followerSample;

    private long followerSampledAt;

    /**
     * @param runningMillis a clock that stands still while this process does not run
     * @param timeoutMillis the failover timeout, as stalls have raised it; 0 for none
     */
    public DiskLag(Server.Log history, LongSupplier runningMillis, LongSupplier timeoutMillis) {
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
        if (history.durable() >= sample) {
            sample = 0;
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

    /** Whether the disks of a quorum are clearly faster. */
    boolean isLate() {
        return lagMillis() >= LATE_TIMEOUTS * timeoutMillis.getAsLong();
    }

    public boolean isHanging() {
        return isHanging(lagMillis());
    }

    /** Whether a disk hangs that lags for so long. */
    boolean isHanging(long millis) {
        long timeout = timeoutMillis.getAsLong();
        return timeout > 0 && millis >= HANGING_TIMEOUTS * timeout;
    }

    public String describe() {
        return "the disk of this server is " + lagMillis() + " ms behind those of the quorum";
    }
}
