package zabra.server.run;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import zabra.peer.stats.Distribution;

/** Disk timings and counters. Thread-safe. */
public final class DiskStats {
    private final Durations syncs = new Durations();
    private final Durations snapshots = new Durations();
    private final Durations recoveries = new Durations();
    private final Distribution queued = new Distribution();
    private final Distribution flushed = new Distribution();
    private final Distribution batches = new Distribution();
    private final LongAdder loggedTxns = new LongAdder();
    private final Distribution recoveredTxns = new Distribution();
    private final Durations snapshotLoads = new Durations();
    private final Durations logLoads = new Durations();
    private final LongAdder slowSyncs = new LongAdder();
    private volatile long lastSyncMillis = -1;
    private volatile long lastSyncEndNanos;
    private final LongAdder failedSnapshots = new LongAdder();
    private final LongAdder damagedSnapshots = new LongAdder();
    private final DamageStats damage = new DamageStats();

    private volatile Runnable afterChange = () -> {};
    private volatile boolean mayHaveNewLog = true;

    /**
     * Sets the action that runs after a snapshot, a purge, and the first sync of a new log. The
     * action must not wait. Other syncs rarely change a size, because the log is preallocated.
     */
    public void whenFilesChange(Runnable action) {
        afterChange = action;
    }

    public void filesChanged() {
        mayHaveNewLog = true;
        afterChange.run();
    }

    public DamageStats damage() {
        return damage;
    }

    /** Syncs of the transaction log. */
    public Durations syncs() {
        return syncs;
    }

    /** Snapshots that were written. */
    public Durations snapshots() {
        return snapshots;
    }

    /** The duration of the recovery at the start. */
    public Durations recoveries() {
        return recoveries;
    }

    /** Records the durations and the transaction count of a recovery. */
    public void recovered(long snapshotNanos, long logNanos, long txns) {
        recoveries.add(snapshotNanos + logNanos);
        snapshotLoads.add(snapshotNanos);
        logLoads.add(logNanos);
        recoveredTxns.add(txns);
    }

    /** How long the snapshot took to load at the start. */
    public Durations snapshotLoads() {
        return snapshotLoads;
    }

    /** How long the log took to replay. */
    public Durations logLoads() {
        return logLoads;
    }

    /** Transactions read from the log at the start. */
    public Distribution recoveredTxns() {
        return recoveredTxns;
    }

    /** How long batches waited for the journal thread, µs. */
    public Distribution queued() {
        return queued;
    }

    /** Syncs of the transaction log, µs. */
    public Distribution flushed() {
        return flushed;
    }

    /** Transactions per sync. */
    public Distribution batches() {
        return batches;
    }

    /** Transactions logged since the start. */
    public long loggedTxns() {
        return loggedTxns.sum();
    }

    void synced(long nanos, int txns) {
        lastSyncEndNanos = System.nanoTime();
        lastSyncMillis = nanos / 1_000_000;
        syncs.add(nanos);
        flushed.add(nanos / 1000);
        batches.add(txns);
        loggedTxns.add(txns);
        if (mayHaveNewLog) {
            mayHaveNewLog = false;
            afterChange.run();
        }
    }

    /** How long the last sync took; -1 before the first. */
    public long lastSyncMillis() {
        return lastSyncMillis;
    }

    /** The same; -1 if that sync has ended more than five seconds ago. */
    public long recentSyncMillis() {
        return System.nanoTime() - lastSyncEndNanos < TimeUnit.SECONDS.toNanos(5)
                ? lastSyncMillis
                : -1;
    }

    void syncWasSlow() {
        slowSyncs.increment();
    }

    /** Syncs above the warning threshold. */
    public long slowSyncs() {
        return slowSyncs.sum();
    }

    void snapshotFailed() {
        failedSnapshots.increment();
    }

    /** Snapshots that could not be written. */
    public long failedSnapshots() {
        return failedSnapshots.sum();
    }

    public void snapshotsDamaged(int count) {
        damagedSnapshots.add(count);
    }

    /** How often a snapshot file was found damaged; one that stays is found again. */
    public long damagedSnapshots() {
        return damagedSnapshots.sum();
    }

    /** For {@code srst}: resets the durations and keeps the counts of failures. */
    public void reset() {
        syncs.reset();
        queued.requestReset();
        flushed.requestReset();
        batches.requestReset();
        snapshots.reset();
        recoveries.reset();
        recoveredTxns.requestReset();
        snapshotLoads.reset();
        logLoads.reset();
    }
}
