package zabra.server.run;

import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import zabra.protocol.Acl;
import zabra.protocol.snapshot.StateVisitor;
import zabra.protocol.snapshot.ZnodeRecord;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.TxnHeap;
import zabra.storage.Recovery;

/**
 * Passes recovered data to another thread, which gives it to the real target in order and in
 * batches.
 *
 * <p>The target may refuse what it gets. That exception is thrown here, later: at the end of a
 * snapshot at the latest, so that {@link Recovery} can use an older one. Until then the other
 * thread skips what follows.
 */
final class RecoveryRelay implements Recovery.Target, StateVisitor {
    private static final int TXNS_MAX = 512;

    /** The most heap that a batch takes. */
    private static final int BYTES_MAX = 1 << 20;

    /** This thread waits if the batches that the other has not finished take more heap. */
    private static final int AHEAD_MAX = 4 << 20;

    private static final int SPARE_MAX = 8;

    private final Recovery.Target target;
    private final Consumer<Runnable> other;
    private final AtomicLong ahead = new AtomicLong();

    /** Batches to be used again. */
    private final BlockingQueue<ZnodeBatch> spare = new ArrayBlockingQueue<>(SPARE_MAX);

    private ZnodeBatch znodes = new ZnodeBatch();
    private LoggedTxn[] txns = new LoggedTxn[TXNS_MAX];
    private int txnCount;
    private long txnBytes;

    /** Takes the snapshot that is being loaded. Only the other thread uses it. */
    private StateVisitor state;

    /** What the target has thrown; set by the other thread. */
    private volatile Throwable failure;

    /**
     * @param other passes tasks to the other thread, which runs them in order; may block
     */
    RecoveryRelay(Recovery.Target target, Consumer<Runnable> other) {
        this.target = target;
        this.other = other;
    }

    /** Waits until the target has everything, and throws what it has thrown. */
    void settle() {
        handOverTxns();
        awaitOther();
    }

    private void awaitOther() {
        CompletableFuture<Throwable> settled = new CompletableFuture<>();
        other.accept(() -> {
            ahead.set(0);
            settled.complete(failure);
            failure = null;
        });
        try {
            switch (settled.get()) {
                case null -> {
                    // All is well.
                }
                case RuntimeException thrown -> throw thrown;
                case Error thrown -> throw thrown;
                case Throwable thrown -> throw new IllegalStateException("impossible", thrown);
            }
        } catch (InterruptedException | ExecutionException e) {
            throw new IllegalStateException("nobody waits for the recovery any more", e);
        }
    }

    /** Passes a batch, and waits if too many bytes are queued. */
    private void pass(long bytes, Runnable call) {
        ahead.addAndGet(bytes);
        pass(() -> {
            call.run();
            ahead.addAndGet(-bytes);
        });
        if (ahead.get() > AHEAD_MAX) {
            awaitOther();
        }
    }

    /** Calls the target on the other thread, unless it has already failed. */
    private void pass(Runnable call) {
        if (failure != null) {
            awaitOther();
        }
        other.accept(() -> {
            if (failure == null) {
                try {
                    call.run();
                } catch (RuntimeException | Error e) {
                    failure = e;
                }
            }
        });
    }

    @Override
    public StateVisitor snapshot(long zxid) {
        // Drops the rest of a damaged snapshot.
        znodes.clear();
        pass(() -> state = target.snapshot(zxid));
        return this;
    }

    @Override
    public void begin(int sessionCount, int aclCount) {
        pass(() -> state.begin(sessionCount, aclCount));
    }

    @Override
    public void session(long sessionId, int timeoutMillis) {
        pass(() -> state.session(sessionId, timeoutMillis));
    }

    @Override
    public void acl(long key, List<Acl> acl) {
        pass(() -> state.acl(key, acl));
    }

    @Override
    public void znode(ZnodeRecord record) {
        if (!znodes.add(record)) {
            handOverZnodes();
            znodes.add(record);
        }
    }

    private void handOverZnodes() {
        if (znodes.isEmpty()) {
            return;
        }
        ZnodeBatch full = znodes;
        pass(
                full.bytes(),
                () -> {
                    full.drain(state::znode);
                    spare.offer(full);
                });
        ZnodeBatch next = spare.poll();
        znodes = next == null ? new ZnodeBatch() : next;
    }

    @Override
    public void end() {
        handOverZnodes();
        pass(() -> state.end());
        awaitOther();
    }

    @Override
    public void snapshotDigest(long zxid, int version, long digest) {
        pass(() -> target.snapshotDigest(zxid, version, digest));
    }

    @Override
    public void txn(LoggedTxn txn) {
        txns[txnCount++] = txn;
        txnBytes += TxnHeap.bytes(txn.txn());
        if (txnCount == TXNS_MAX || txnBytes >= BYTES_MAX) {
            handOverTxns();
        }
    }

    private void handOverTxns() {
        if (txnCount == 0) {
            return;
        }
        LoggedTxn[] full = txns;
        int count = txnCount;
        long bytes = txnBytes;
        txns = new LoggedTxn[TXNS_MAX];
        txnCount = 0;
        txnBytes = 0;
        pass(
                bytes,
                () -> {
                    for (int i = 0; i < count; i++) {
                        target.txn(full[i]);
                    }
                });
    }

    @Override
    public void passedOver(String message) {
        handOverTxns();
        pass(() -> target.passedOver(message));
    }

    @Override
    public void removed(String message) {
        pass(() -> target.removed(message));
    }
}
