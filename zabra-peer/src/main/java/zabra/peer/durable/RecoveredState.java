package zabra.peer.durable;

import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.protocol.Zxid;
import zabra.protocol.snapshot.StateVisitor;
import zabra.protocol.txn.LoggedTxn;
import zabra.storage.Recovery;
import zabra.storage.StorageException;
import zabra.tree.DataTree;
import zabra.tree.TreeListener;

/**
 * Loads a tree from disk, and compares digests. Every tree is loaded by this class. For one use, by
 * one thread.
 */
public final class RecoveredState implements Recovery.Target {
    private static final Logger LOG = LoggerFactory.getLogger(RecoveredState.class);

    private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();
    private static final long GARBAGE_BYTES_MIN = 8L << 20;

    private final DataTree tree;
    private final boolean digests;
    private final Consumer<String> alarm;
    private long expectedZxid = -1;
    private long expectedDigest;
    private boolean compareTxns = true;
    private long mismatches;

    /**
     * A snapshot's digest that did not match; otherwise null. ZooKeeper changes its tree before it
     * notes the digest, so its snapshot may have a part of the next transaction. That one decides.
     */
    private String suspicion;

    private int damagedSnapshots;

    /**
     * @param tree is filled
     * @param digests whether to compare them
     */
    public RecoveredState(DataTree tree, boolean digests) {
        this(tree, digests, LOG::error);
    }

    /**
     * @param tree is filled
     * @param digests whether they are compared
     * @param alarm is told of the first digest that differs, in the place of the log
     */
    public RecoveredState(DataTree tree, boolean digests, Consumer<String> alarm) {
        this.tree = tree;
        this.digests = digests;
        this.alarm = alarm;
    }

    /** The tree that is filled. */
    public DataTree tree() {
        return tree;
    }

    /** The recovery has ended. Returns the number of digests that did not match. */
    public long finish() {
        confirmSuspicion();
        tree.setDigestMatches(mismatches == 0);
        return mismatches;
    }

    /**
     * The same for files that may lack their recorded log.
     *
     * @throws StorageException if the snapshot and the log are of two histories
     */
    void finish(Optional<StorageException> lostLog) {
        if (finish() > 0 && lostLog.isPresent()) {
            // That tree has never existed.
            throw lostLog.get();
        }
    }

    /** The number of digests that did not match. It is complete when the start has ended. */
    public long mismatches() {
        return mismatches;
    }

    /** The number of damaged snapshots that were skipped. */
    public int damagedSnapshots() {
        return damagedSnapshots;
    }

    @Override
    public void passedOver(String message) {
        damagedSnapshots++;
        LOG.warn(message);
    }

    @Override
    public void removed(String message) {
        LOG.warn(message);
    }

    @Override
    public StateVisitor snapshot(long zxid) {
        expectedZxid = -1;
        suspicion = null;
        // A state that another server sent may have no digest, because it has parts of later
        // transactions.
        compareTxns = false;
        return tree.load(zxid);
    }

    @Override
    public void snapshotDigest(long zxid, int version, long digest) {
        if (version != 2 || zxid == 0 || zxid < tree.lastZxid()) {
            return;
        }
        compareTxns = true;
        if (zxid == tree.lastZxid()) {
            suspicion = difference("the snapshot", zxid, digest);
        } else {
            // A fuzzy snapshot has later changes than its name says. It is consistent again at this
            // zxid.
            expectedZxid = zxid;
            expectedDigest = digest;
            compareTxns = false;
        }
    }

    @Override
    public void txn(LoggedTxn txn) {
        tree.apply(txn, TreeListener.NONE);
        while (isShortOfMemory() && tree.compact()) {
            // The server did the same between these transactions.
        }
        long zxid = txn.zxid();
        if (zxid == expectedZxid) {
            suspicion = difference("the snapshot", zxid, expectedDigest);
            compareTxns = true;
        } else if (compareTxns && txn.hasDigest()) {
            String difference = difference("the log", zxid, txn.digest());
            if (difference != null) {
                confirmSuspicion();
                count(difference);
            }
            suspicion = null;
        } else if (expectedZxid < 0 && txn.hasDigest()) {
            compareTxns = txn.digest() == tree.digest();
        }
    }

    private boolean isShortOfMemory() {
        return tree.garbageBytes() > Math.max(GARBAGE_BYTES_MIN, tree.liveBytes() / 16)
                && tree.heapBytes() > HEAP_BYTES / 2;
    }

    /** Null if the tree has this digest. */
    private String difference(String source, long zxid, long expected) {
        if (!digests || expected == tree.digest()) {
            return null;
        }
        return Zxid.toString(zxid)
                + ": "
                + source
                + " says "
                + expected
                + ", the tree has "
                + tree.digest();
    }

    private void confirmSuspicion() {
        if (suspicion != null) {
            count(suspicion);
            suspicion = null;
        }
    }

    private void count(String difference) {
        // After one wrong znode every later digest is wrong.
        if (mismatches++ == 0) {
            alarm.accept(
                    "Digest mismatch at "
                            + difference
                            + ". Later ones are only counted. The state may be damaged: compare it"
                            + " with the other servers or a backup.");
        }
    }
}
