package zabra.peer.durable;

import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.protocol.Zxid;
import zabra.protocol.snapshot.StateVisitor;
import zabra.protocol.txn.LoggedTxn;
import zabra.storage.Recovery;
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

    /** The number of digests that did not match. */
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
            compare("the snapshot", zxid, digest);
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
            compare("the snapshot", zxid, expectedDigest);
            compareTxns = true;
        } else if (compareTxns && txn.hasDigest()) {
            compare("the log", zxid, txn.digest());
        } else if (expectedZxid < 0 && txn.hasDigest()) {
            compareTxns = txn.digest() == tree.digest();
        }
    }

    private boolean isShortOfMemory() {
        return tree.garbageBytes() > Math.max(GARBAGE_BYTES_MIN, tree.liveBytes() / 16)
                && tree.heapBytes() > HEAP_BYTES / 2;
    }

    private void compare(String source, long zxid, long expected) {
        if (digests && expected != tree.digest()) {
            if (mismatches++ > 0) {
                // After one wrong znode every later digest is wrong.
                return;
            }
            alarm.accept(
                    "Digest mismatch at "
                            + Zxid.toString(zxid)
                            + ": "
                            + source
                            + " says "
                            + expected
                            + ", the tree has "
                            + tree.digest()
                            + ". Later ones are only counted. The state may be damaged: compare it"
                            + " with the other servers or a backup.");
        }
    }
}
