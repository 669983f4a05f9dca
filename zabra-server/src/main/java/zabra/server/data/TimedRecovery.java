package zabra.server.data;

import zabra.protocol.snapshot.StateVisitor;
import zabra.protocol.txn.LoggedTxn;
import zabra.storage.Recovery;

/**
 * Measures how long recovery takes to load the snapshot and to replay the log. One use, one thread.
 */
final class TimedRecovery implements Recovery.Target {
    private final Recovery.Target target;
    private final long beginNanos = System.nanoTime();
    private boolean replays;
    private long loadedNanos;

    TimedRecovery(Recovery.Target target) {
        this.target = target;
    }

    /** How long the snapshot took; after the end. */
    long snapshotNanos() {
        return (replays ? loadedNanos : System.nanoTime()) - beginNanos;
    }

    /** How long the log has taken so far; 0 if there was none to read. */
    long logNanos() {
        return replays ? System.nanoTime() - loadedNanos : 0;
    }

    @Override
    public StateVisitor snapshot(long zxid) {
        return target.snapshot(zxid);
    }

    @Override
    public void snapshotDigest(long zxid, int version, long digest) {
        target.snapshotDigest(zxid, version, digest);
    }

    @Override
    public void txn(LoggedTxn txn) {
        if (!replays) {
            replays = true;
            loadedNanos = System.nanoTime();
        }
        target.txn(txn);
    }

    @Override
    public void passedOver(String message) {
        target.passedOver(message);
    }

    @Override
    public void removed(String message) {
        target.removed(message);
    }
}
