package zabra.peer.replica;

import zabra.peer.exchange.ClientHandle;
import zabra.peer.exchange.ClientRequest;
import zabra.peer.exchange.SharedState;
import zabra.peer.exchange.TreeLock;
import zabra.peer.limits.Wait;
import zabra.peer.port.Clock;
import zabra.peer.port.PeerEvents;
import zabra.peer.port.PeerPorts;
import zabra.peer.read.ReplySizes;
import zabra.protocol.OpCode;
import zabra.protocol.Route;
import zabra.protocol.quorum.QuorumMessage.Proposal;
import zabra.protocol.txn.Txn;
import zabra.tree.DataTree;
import zabra.tree.watch.Watches;

/**
 * Decides which work of clients the replica leaves for a later turn. The replica asks before each
 * step. Each kind of work gets a few milliseconds of a turn, so that messages of other servers and
 * readers of the tree do not wait longer.
 *
 * <p>A {@linkplain Replica#help helping thread} also leaves each step that can be long to the
 * replica thread, and does not wait for the tree lock. The quorum loop could otherwise not tell the
 * learners that their leader is alive. Replica thread only.
 */
final class LongWork {
    private static final long SLICE_MICROS = 5_000;

    /** So many short steps need one reading of the clock. */
    private static final int SHORT_STEPS = 32;

    /** About 300 operations in a multi. */
    private static final int BYTES_MAX = 16 << 10;

    private static final int EPHEMERALS_MAX = 300;

    /** About 1,000 watches. */
    private static final int WATCH_BYTES_MAX = 128 << 10;

    private final DataTree tree;
    private final TreeLock treeLock;
    private final Watches watches;
    private final Clock clock;
    private final PeerEvents events;
    private boolean helping;
    private int steps;
    private long startMicros;
    private boolean afterLongStep;
    private boolean over;
    private boolean deferred;

    LongWork(SharedState shared, PeerPorts ports) {
        this.tree = shared.tree();
        this.treeLock = shared.treeLock();
        this.watches = shared.watches();
        this.clock = ports.clock();
        this.events = ports.events();
    }

    /** Whether another thread than the replica thread has the turn. */
    boolean isHelping() {
        return helping;
    }

    void setHelping(boolean is) {
        helping = is;
    }

    /** Another kind of work begins. Its time counts from its first step. */
    void beginSlice() {
        steps = 0;
        over = false;
        deferred = false;
    }

    /** Whether this slice has left work for later. */
    boolean hasDeferred() {
        return deferred;
    }

    /** Whether the next step must wait for a later turn. */
    boolean defersStep(boolean mayBeLong) {
        if (steps++ == 0) {
            startMicros = clock.monotonicMicros();
        } else if (!over && (afterLongStep || helping || steps % SHORT_STEPS == 0)) {
            over = clock.monotonicMicros() - startMicros >= SLICE_MICROS;
        }
        // Any request can meet a long ACL, and any watcher.
        afterLongStep = mayBeLong || tree.hasLongAcls();
        boolean defers = over || (helping && afterLongStep);
        deferred |= defers;
        return defers;
    }

    /**
     * Whether this request must be prepared later.
     *
     * @param keeper whether it may have ClickHouse Keeper's writes, which can remove a subtree
     */
    boolean defers(OpCode op, long sessionId, int bodyBytes, boolean keeper) {
        return defersStep(
                bodyBytes > BYTES_MAX
                        || (op == OpCode.CLOSE_SESSION && hasManyEphemerals(sessionId))
                        || (keeper && (op == OpCode.MULTI || op == OpCode.REMOVE_RECURSIVE)));
    }

    /** Whether this transaction must be applied later. */
    boolean defers(Proposal proposal) {
        return defersStep(
                proposal.txn().length() > BYTES_MAX
                        || (proposal.decoded().txn() instanceof Txn.CloseSession
                                && hasManyEphemerals(proposal.decoded().sessionId())));
    }

    /** Whether this is a read that must be answered later. False for null. */
    boolean defersRead(ClientRequest request) {
        return request != null
                && Route.of(request.op()) == Route.READ
                && defersStep(!ReplySizes.isAtMostOneZnode(request.op()));
    }

    /** Whether the watches of this closed connection must be removed later. */
    boolean defers(ClientHandle closed) {
        return defersStep(watches.weight(closed).bytes() > WATCH_BYTES_MAX);
    }

    private boolean hasManyEphemerals(long sessionId) {
        return tree.ephemeralCount(sessionId) > EPHEMERALS_MAX;
    }

    /**
     * Takes the write side of the tree lock.
     *
     * @param mayDefer whether the work can be done in a later turn
     * @return the stamp; 0 if a helping thread would have to wait
     */
    long lockTree(boolean mayDefer) {
        long stamp = treeLock.tryWriteLock();
        if (stamp != 0) {
            return stamp;
        }
        if (helping && mayDefer) {
            deferred = true;
            return 0;
        }
        long before = clock.monotonicMillis();
        stamp = treeLock.writeLock();
        long millis = clock.monotonicMillis() - before;
        events.waited(Wait.TREE_LOCK, millis, millis);
        return stamp;
    }
}
