package zabra.consensus.zab;

import zabra.consensus.quorum.Membership;

/**
 * The settings of a member.
 *
 * @param sid its number
 * @param membership the membership in force when it starts. If this server is not in it, the server
 *     follows without a vote
 * @param reconfiguration whether the membership may change while the ensemble runs
 * @param votersMin the least number of voters that a change may leave
 * @param multiAddress whether a change may give a server several addresses
 * @param tickMillis the unit of the limits
 * @param initLimit ticks of silence that are allowed in discovery, and again in synchronization
 * @param syncLimit ticks within which the other side must be heard
 * @param windowTxns the least number of recent transactions to keep in memory for learners
 * @param windowBytes more than {@code windowTxns} are kept up to this many bytes
 * @param windowHeapBytesMax fewer than {@code windowTxns} are kept if they would take more of the
 *     heap
 * @param alwaysSnapshot whether a learner that misses anything gets a snapshot
 * @param electionWaitMillis silence that ends an election in which not every voter has voted
 * @param lastCounter the last counter of an epoch that this server leads; then the next epoch
 *     begins
 */
public record ZabOptions(
        long sid,
        Membership membership,
        boolean reconfiguration,
        int votersMin,
        boolean multiAddress,
        int tickMillis,
        int initLimit,
        int syncLimit,
        int windowTxns,
        long windowBytes,
        long windowHeapBytesMax,
        boolean alwaysSnapshot,
        int electionWaitMillis,
        long lastCounter) {
    /** As in ZooKeeper, the very last counter is never used. */
    public static final long COUNTER_MAX = 0xffff_fffeL;

    /** A membership that does not change, with defaults for everything else. */
    public static ZabOptions of(
            long sid, Membership membership, int tickMillis, int initLimit, int syncLimit) {
        return new ZabOptions(
                sid,
                membership,
                false,
                2,
                false,
                tickMillis,
                initLimit,
                syncLimit,
                500,
                8L << 20,
                32L << 20,
                false,
                200,
                COUNTER_MAX);
    }

    /** The same with shorter epochs, for tests. */
    public ZabOptions withLastCounter(long counter) {
        return new ZabOptions(
                sid,
                membership,
                reconfiguration,
                votersMin,
                multiAddress,
                tickMillis,
                initLimit,
                syncLimit,
                windowTxns,
                windowBytes,
                windowHeapBytesMax,
                alwaysSnapshot,
                electionWaitMillis,
                counter);
    }

    /** The same with a membership that may change. */
    public ZabOptions withReconfiguration() {
        return new ZabOptions(
                sid,
                membership,
                true,
                votersMin,
                multiAddress,
                tickMillis,
                initLimit,
                syncLimit,
                windowTxns,
                windowBytes,
                windowHeapBytesMax,
                alwaysSnapshot,
                electionWaitMillis,
                lastCounter);
    }
}
