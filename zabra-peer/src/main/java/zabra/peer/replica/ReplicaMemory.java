package zabra.peer.replica;

import java.util.List;
import java.util.OptionalLong;
import zabra.peer.ensemble.EnsemblePort;
import zabra.peer.exchange.ClientHandle;
import zabra.peer.exchange.Mailbox;
import zabra.peer.exchange.SharedState;
import zabra.peer.exchange.TreeLock;
import zabra.peer.limits.Account;
import zabra.peer.limits.Limit;
import zabra.peer.limits.MemoryBudget;
import zabra.peer.limits.MemoryKind;
import zabra.peer.limits.MemoryLimits;
import zabra.peer.limits.Wait;
import zabra.peer.limits.WatchLimit;
import zabra.peer.port.AuditTrail;
import zabra.peer.port.PeerPorts;
import zabra.protocol.quorum.QuorumMessage;
import zabra.tree.DataTree;
import zabra.tree.prepare.Preparer;
import zabra.tree.watch.Watcher;
import zabra.tree.watch.Watches;

/**
 * Charges what the replica keeps to the memory budget, and decides when the replica has to wait.
 *
 * <p>Waiting passes from stage to stage, back to the clients. If watch events or a snapshot take
 * too much, no transaction is applied. If too many transactions wait to be applied or written, a
 * leader proposes none, and a learner reads none. Requests then stay in flight, and the lanes stop
 * reading sockets. docs/limits.md has the bound of each wait.
 *
 * <p>Replica thread only, unless a method says otherwise.
 */
public final class ReplicaMemory {
    /** How often the replica looks again while it waits. */
    private static final int RETRY_MILLIS = 2;

    /** How often lanes check their slow clients. */
    private static final int CHECK_MILLIS = 100;

    /** Watchers may delay all writes of the server for this long at a time. */
    public static final int EVENTS_WAIT_MILLIS = 1_000;

    /** A snapshot that keeps writes waiting is given up if it stands still for this long. */
    public static final int SNAPSHOT_IDLE_MILLIS = 2_000;

    /**
     * It is given up in any case when they have waited for this long. The next one then gets twice
     * the time, because a large tree would otherwise never reach a disk or a learner.
     */
    public static final int SNAPSHOT_WAIT_MILLIS = 10_000;

    private static final int SNAPSHOT_WAIT_MILLIS_MAX = 32 * SNAPSHOT_WAIT_MILLIS;

    /** In their time watchers must read events that take this much memory. */
    private static final int CATCH_UP_BYTES = 2 << 20;

    private static final int SESSION_BYTES = 192;

    /** A decoded transaction, and its places in queues. */
    private static final int DECODED_BYTES = 160;

    /** About a millisecond of work. */
    private static final int COMPACT_STEPS = 64;

    private final MemoryBudget budget;
    private final MemoryLimits limits;
    private final DataTree tree;
    private final TreeLock treeLock;
    private final LongWork longWork;
    private final WaitTimes waits;
    private final AuditTrail audit;
    private final Watches watches;
    private final WatchLimit watchLimit;
    private final TreeRoom treeRoom;
    private final Preparer preparer;
    private final Sessions sessions;
    private final PeerPorts ports;
    private final Account log;
    private final Account events;
    private final long proposedBytesMax;

    /** Null for a single server. */
    private final EnsemblePort links;

    private long unappliedBytes;
    private long windowBytes;
    private boolean primary;
    private boolean auditBehind;
    private boolean congested;

    /** Whether the last turn had no time for all committed transactions. */
    private boolean leftUnapplied;

    private boolean hasImage;
    private long snapshotWaitMillis = SNAPSHOT_WAIT_MILLIS;

    /** Whether the present wait for a snapshot has reached that bound. */
    private boolean snapshotOverdue;

    /** {@link DataTree#retiredBytes} when no image was in use. */
    private long retiredBefore;

    private long measuredChunkBytes;
    private long appliedSinceMeasured;
    private long measuredMillis = Long.MIN_VALUE;
    private long nextCheckMillis;
    private boolean checking;
    private boolean compacting;
    private boolean shrinkingWatches;
    private boolean removingWatches;
    private boolean snapshotTooLarge;

    /** Nothing is applied until events take no more than this; the largest number if they fit. */
    private long eventsTarget = Long.MAX_VALUE;

    private long eventsDeadlineMillis;
    private volatile boolean storeFull;
    private volatile boolean heapFull;

    ReplicaMemory(
            SharedState shared,
            Preparer preparer,
            Sessions sessions,
            PeerPorts ports,
            LongWork longWork,
            EnsemblePort links,
            int tickMillis) {
        this.budget = shared.budget();
        this.limits = budget.limits();
        this.tree = shared.tree();
        this.treeLock = shared.treeLock();
        this.watches = shared.watches();
        this.watchLimit = new WatchLimit(watches, budget);
        this.treeRoom = new TreeRoom(tickMillis);
        this.preparer = preparer;
        this.sessions = sessions;
        this.ports = ports;
        this.longWork = longWork;
        this.waits = new WaitTimes(ports.events());
        this.audit = ports.events().auditTrail();
        this.links = links;
        this.log = budget.of(MemoryKind.LOG);
        this.events = budget.of(MemoryKind.EVENTS);
        this.proposedBytesMax = limits.proposedBytesMax();
    }

    MemoryBudget budget() {
        return budget;
    }

    /** A transaction waits to be applied. */
    void add(QuorumMessage.Proposal proposal) {
        unappliedBytes += DECODED_BYTES + proposal.heapBytes();
    }

    /** It is applied, or will never be. */
    void remove(QuorumMessage.Proposal proposal) {
        long bytes = DECODED_BYTES + proposal.heapBytes();
        unappliedBytes -= bytes;
        appliedSinceMeasured += bytes;
    }

    /** The transactions that consensus keeps, whether they wait for something or not. */
    void setWindowBytes(long bytes) {
        windowBytes = bytes;
    }

    /** The heap is full of something that the budget does not know. Any thread. */
    void setHeapFull(boolean full) {
        heapFull = full;
    }

    /** Whether the tree must not grow. Any thread. */
    boolean isFull() {
        return storeFull || heapFull;
    }

    /** Whether a tree of the largest size fits beside this one. */
    boolean hasRoomForAnotherTree() {
        return tree.heapBytes() <= limits.workingBytes() / 2;
    }

    /** Whether this server makes transactions. */
    void setPrimary(boolean is) {
        primary = is;
    }

    /** Whether closed connections still have watches, whose memory will be free soon. */
    void setRemovingWatches(boolean is) {
        removingWatches = is;
    }

    boolean mayPropose() {
        return !awaitsCommits() && !isDiskBehind() && !congested;
    }

    private boolean awaitsCommits() {
        long proposed = unappliedBytes + preparer.heapBytes();
        return (proposed > 0 && proposed >= proposedBytesMax) || preparer.isBlocked();
    }

    /** Whether too many logged transactions are not applied. */
    boolean isTreeBehind() {
        return unappliedBytes >= log.max() + proposedBytesMax;
    }

    boolean isDiskBehind() {
        return ports.journal().queuedBytes() >= log.max();
    }

    /**
     * Whether a learner may read more from its leader. Transactions that wait for their commits are
     * no reason to stop, because the commits have to be read.
     */
    boolean mayReceive() {
        return !isDiskBehind() && ((mayApply() && !leftUnapplied) || unappliedBytes < log.max());
    }

    boolean mayApply() {
        return !snapshotTooLarge && !auditBehind && eventsTarget == Long.MAX_VALUE;
    }

    /** Whether so much was applied that {@link #measure} must come before more. */
    boolean isStale() {
        return appliedSinceMeasured > limits.workingBytes() / 64
                || (hasImage && tree.chunkBytes() != measuredChunkBytes);
    }

    /** Updates the accounts and the decisions, if time has passed or much has happened. */
    void measure(long nowMillis) {
        if (nowMillis < measuredMillis + RETRY_MILLIS && !isStale()) {
            return;
        }
        measuredMillis = nowMillis;
        measuredChunkBytes = tree.chunkBytes();
        appliedSinceMeasured = 0;
        long waiting = Math.max(unappliedBytes, ports.journal().queuedBytes());
        log.set(waiting + preparer.heapBytes());
        budget.of(MemoryKind.WINDOW).set(Math.max(0, windowBytes - waiting));
        budget.of(MemoryKind.TREE).set(tree.heapBytes());
        budget.of(MemoryKind.WATCHES).set(watches.heapBytes());
        budget.of(MemoryKind.SESSIONS)
                .set((long) SESSION_BYTES * (sessions.tracker().count() + sessions.localCount()));
        if (links != null) {
            budget.of(MemoryKind.LINKS).set(links.queuedBytes());
            congested = links.isCongested();
        }
        hasImage = ports.snapshots().holdsImage() || (links != null && links.isSendingState());
        if (!hasImage || tree.retiredBytes() < retiredBefore) {
            retiredBefore = tree.retiredBytes();
        }
        Account snapshot = budget.of(MemoryKind.SNAPSHOT);
        snapshot.set(tree.retiredBytes() - retiredBefore);
        budget.divide();

        // Requests, replies and the log still grow to their limits after this.
        boolean exceeded = budget.freeBytes() < limits.workingBytes() / 4;
        snapshotTooLarge = exceeded && snapshot.isFull();
        decideOnEvents(exceeded, nowMillis);
        auditBehind = audit.isBehind();
        boundWaits(nowMillis);
        if (!tree.isUnloaded()) {
            decideOnGrowth(nowMillis);
        }
    }

    private void boundWaits(long nowMillis) {
        waits.sample(Wait.EVENTS, eventsTarget != Long.MAX_VALUE, nowMillis);
        waits.sample(Wait.AUDIT, auditBehind, nowMillis);
        waits.sample(Wait.LOG, isDiskBehind(), nowMillis);
        waits.sample(Wait.LEARNER, primary && congested, nowMillis);
        waits.sample(Wait.COMMIT, primary && mayApply() && awaitsCommits(), nowMillis);
        long millis = waits.sample(Wait.SNAPSHOT, snapshotTooLarge, nowMillis);
        if (!snapshotTooLarge && snapshotOverdue) {
            snapshotWaitMillis = Math.min(2 * snapshotWaitMillis, SNAPSHOT_WAIT_MILLIS_MAX);
        }
        snapshotOverdue = snapshotTooLarge && millis >= snapshotWaitMillis;
        if (snapshotTooLarge) {
            long idleMillis = snapshotOverdue ? 0 : SNAPSHOT_IDLE_MILLIS;
            if (ports.snapshots().giveUp(idleMillis)) {
                ports.events().snapshotGivenUp(null);
            }
            if (links != null) {
                links.giveUpStates(idleMillis, ports.events()::snapshotGivenUp);
            }
        }
    }

    /**
     * Watchers must catch up by a real amount, or the slowest would set the pace for all clients.
     */
    private void decideOnEvents(boolean exceeded, long nowMillis) {
        if (events.used() <= eventsTarget) {
            eventsTarget = Long.MAX_VALUE;
        }
        if (eventsTarget == Long.MAX_VALUE && exceeded && events.isFull()) {
            eventsTarget = events.used() - Math.min(limits.workingBytes() / 16, CATCH_UP_BYTES);
            eventsDeadlineMillis = nowMillis + EVENTS_WAIT_MILLIS;
        }
    }

    private void decideOnGrowth(long nowMillis) {
        long stored = budget.storedBytes();
        long watchBytes = budget.of(MemoryKind.WATCHES).used();
        long max = limits.storedBytesMax();
        long fullBytes = storeFull ? limits.storedBytesLow() : max;
        if (stored >= fullBytes && stored - watchBytes < fullBytes) {
            // The watches fill the stored part, so a leak must go before creates fail.
            disconnect(watchLimit.leaking());
        }
        // Only a tree near its limit needs the exact number, for which all watchers are visited.
        long kept = stored + watchBytes < fullBytes ? 0 : watchLimit.keptBytes();
        long reserved = max - treeRoom.add(max - kept, nowMillis);
        long needed =
                Math.max(stored - watchBytes + reserved, stored - watchLimit.borrowedBytesMax());
        boolean full = needed >= fullBytes;
        if (full != storeFull) {
            storeFull = full;
            ports.events().storeFull(full, needed, max);
        }
    }

    /**
     * On a learner: the room that its watches leave in the stored part. Empty if the watches fit
     * beside any tree that the leader allows.
     */
    OptionalLong roomBesideWatches() {
        long min = limits.watchBytesMin();
        long kept = watches.heapBytes() > min ? watchLimit.keptBytes() : 0;
        return kept > min ? OptionalLong.of(limits.storedBytesMax() - kept) : OptionalLong.empty();
    }

    /** On a leader: a learner has reported its {@link #roomBesideWatches}. */
    void learnerHasRoom(long bytes) {
        treeRoom.add(bytes, ports.clock().monotonicMillis());
    }

    /**
     * Frees what can be freed: the space of deleted znodes, and what stalled or leaking clients
     * keep.
     */
    void reclaim(long nowMillis, List<Mailbox> lanes) {
        leftUnapplied = longWork.hasDeferred();
        if (!longWork.isHelping()) {
            compacting = storeFull && !hasImage && compact();
        }
        if (shrinkingWatches || nowMillis >= nextCheckMillis) {
            shrinkingWatches = watches.shrink();
        }
        if (nowMillis < nextCheckMillis) {
            return;
        }
        nextCheckMillis = nowMillis + CHECK_MILLIS;
        disconnect(watchLimit.toDisconnect());
        long eventBytesMax = nowMillis >= eventsDeadlineMillis ? eventsTarget : Long.MAX_VALUE;
        checking = false;
        for (Mailbox lane : lanes) {
            checking |= lane.checkSlowClients(eventBytesMax, lanes.size());
        }
    }

    /** Does nothing for null, or while the removal of other watches may free enough memory. */
    private void disconnect(Watcher watcher) {
        if (!removingWatches && watcher instanceof ClientHandle connection) {
            connection.disconnect(Limit.WATCHER);
        }
    }

    private boolean compact() {
        long stamp = longWork.lockTree(false);
        try {
            boolean more = true;
            for (int i = 0; more && i < COMPACT_STEPS; i++) {
                more = tree.compact();
            }
            return more;
        } finally {
            treeLock.unlockWrite(stamp);
        }
    }

    /** When the replica must look again although no message has come. */
    long nextMillis() {
        if (compacting || shrinkingWatches || congested || !mayApply()) {
            return measuredMillis + RETRY_MILLIS;
        }
        return checking || storeFull ? nextCheckMillis : Long.MAX_VALUE;
    }
}
