package zabra.consensus.zab;

/**
 * Measures how long this server's disk lags behind the commits. A transaction that is committed
 * without this disk proves that the disks of a quorum are faster. So a leader never steps down when
 * all disks are slow.
 */
final class DiskLag {
    /** A disk hangs if it lags by this many failover timeouts. */
    static final int HANGING_TIMEOUTS = 6;

    /** A disk is slow if it lags by half a timeout in every sample, for this many timeouts. */
    private static final int SLOW_TIMEOUTS = 10;

    private static final int SLOW_SAMPLES_MIN = 4;

    /** The queued batches, the two epochs with their directory, and the missed transactions. */
    private static final int SYNCS_TO_JOIN = 8;

    private final History history;
    private final Pace pace;
    private final long timeoutMillis;

    /** A committed transaction that is not on this disk; 0 for none. */
    private long sample;

    private long sampledAt;
    private long lastLagMillis;
    private int slowSamples;
    private long slowSince;

    DiskLag(PhaseContext member) {
        history = member.history();
        pace = member.pace();
        timeoutMillis = member.options().timing().failoverMillis();
    }

    /** More may be committed. */
    void committed() {
        if (sample == 0 && history.durable() < history.delivered()) {
            sample = history.delivered();
            sampledAt = pace.running();
        }
    }

    /** More is on this disk. */
    void durable() {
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
        return sample == 0 ? 0 : pace.running() - sampledAt;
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

    boolean isHanging() {
        return timeoutMillis > 0 && lagMillis() >= HANGING_TIMEOUTS * timeoutMillis;
    }

    String describe() {
        return "the disk of this server is "
                + Math.max(lagMillis(), lastLagMillis)
                + " ms behind those of the quorum";
    }
}
