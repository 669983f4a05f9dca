package zabra.peer.replica;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import zabra.consensus.quorum.Membership;
import zabra.peer.access.AccessControl;
import zabra.peer.ensemble.RareBranch;
import zabra.peer.exchange.ClientHandle;
import zabra.peer.exchange.ClientRequest;
import zabra.peer.exchange.EventGate;
import zabra.peer.exchange.Mailbox;
import zabra.peer.exchange.SharedState;
import zabra.peer.exchange.TreeLock;
import zabra.peer.port.Clock;
import zabra.peer.port.PeerEvents;
import zabra.peer.port.PeerPorts;
import zabra.peer.stats.DigestHistory;
import zabra.peer.stats.ReplicaStats;
import zabra.peer.tenant.TenantLimits;
import zabra.protocol.ErrorCode;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.QuorumMessage.Proposal;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.tree.DataTree;
import zabra.tree.prepare.Preparer;
import zabra.tree.watch.Watches;

/**
 * Applies committed transactions in order, and answers each request as soon as nothing before it
 * has to wait. Replica thread only.
 *
 * <p>Invariants: {@code logged} has the transactions in {@code (applied, appended]}, in order.
 * {@code pending} has the accepted requests that are not answered yet, in the order in which they
 * were accepted. The transactions of the writes among them have the same order. This is also true
 * if a leader elsewhere makes them, because links keep order. So a session gets its answers in the
 * order of its requests.
 */
final class Applier {
    /**
     * Transactions that are applied in one turn under the write lock. Readers and replies wait that
     * long.
     */
    private static final int APPLY_BATCH_MAX = 256;

    private final DataTree tree;
    private final TreeLock treeLock;
    private final Watches watches;
    private final ServingState serving;
    private final Preparer preparer;
    private final Sessions sessions;
    private final PeerEvents events;
    private final Clock clock;
    private final ReplicaStats stats;
    private final ReplicaMemory memory;
    private final LongWork longWork;
    private final SnapshotSchedule snapshots;
    private final Auditor audit;
    private final SlowRequests slow;
    private final Responder responder;
    private final TenantLimits limits;
    private final AccessControl access;
    private final EventGate eventGate;
    private final DigestHistory digests = new DigestHistory();
    private final ArrayDeque<Proposal> logged = new ArrayDeque<>(4096);
    private final AppendTimes appendTimes = new AppendTimes();
    private final ArrayDeque<ClientRequest> pending = new ArrayDeque<>(4096);
    private long committed;

    /** After {@link #committed} while this server joins an epoch that is not established. */
    private long delivered;

    /** The last epoch before whose first transaction the moves of held clients were checked. */
    private long movesCheckedEpoch;

    private long comparableAfter = Long.MIN_VALUE;

    private long turnMillis;
    private long nowMicros;
    private long wallMillis;
    private volatile long lastZxid;

    Applier(
            SharedState shared,
            PeerPorts ports,
            ServingState serving,
            Preparer preparer,
            Sessions sessions,
            ReplicaStats stats,
            ReplicaMemory memory,
            LongWork longWork,
            SnapshotSchedule snapshots) {
        this.tree = shared.tree();
        this.treeLock = shared.treeLock();
        this.watches = shared.watches();
        this.serving = serving;
        this.preparer = preparer;
        this.sessions = sessions;
        this.events = ports.events();
        this.clock = ports.clock();
        this.stats = stats;
        this.memory = memory;
        this.longWork = longWork;
        this.snapshots = snapshots;
        this.audit = new Auditor(events.auditTrail());
        this.slow = new SlowRequests(shared.accounting().slow(), serving);
        this.responder = new Responder(shared, events, stats, audit, slow);
        this.limits = shared.limits();
        this.access = shared.access();
        this.eventGate = shared.eventGate();
        limits.reload(tree, clock.monotonicMillis());
        readAccess();
        this.committed = tree.lastZxid();
        this.delivered = tree.lastZxid();
        this.lastZxid = tree.lastZxid();
    }

    /** A turn of the replica begins at this monotonic time. */
    void time(long millis, long micros) {
        turnMillis = millis;
        slow.time(micros);
    }

    void addLane(Mailbox lane) {
        responder.addLane(lane);
    }

    /** See {@link Responder#lanes}. */
    List<Mailbox> lanes() {
        return responder.lanes();
    }

    /** The last applied transaction. Any thread. */
    long lastZxid() {
        return lastZxid;
    }

    SlowRequests slowRequests() {
        return slow;
    }

    DigestHistory digests() {
        return digests;
    }

    /** Whether the request's body is read once more when it is answered. */
    boolean needsBody(ClientRequest request) {
        return audit.needs(request) || request.isKeeperWrite();
    }

    void add(ClientRequest accepted) {
        pending.add(accepted);
    }

    void append(Proposal proposal, long micros) {
        logged.add(proposal);
        memory.add(proposal);
        appendTimes.add(proposal.zxid(), micros);
        if (LoggedTxn.hasCxidOfMove(proposal.txn()) && proposal.decoded().isMove()) {
            sessions.countMove(proposal.decoded().sessionId());
        }
    }

    /** All transactions up to {@code zxid} are committed. */
    void deliver(long zxid) {
        committed = zxid;
        delivered = zxid;
        slow.committed(zxid);
    }

    /** The transactions up to {@code zxid} may be applied, but may still be removed. */
    void deliverEarly(long zxid) {
        delivered = zxid;
    }

    /** All transactions that were delivered early are committed. */
    void commitDelivered() {
        if (delivered > committed) {
            deliver(delivered);
        }
    }

    /** Whether a transaction was delivered early, and is not applied. */
    boolean hasUncommittedToApply() {
        return delivered > Math.max(committed, tree.lastZxid());
    }

    /** Held clients read the tree, so they must not find in it what may still be removed. */
    private long applicable() {
        return serving.isHolding() ? committed : delivered;
    }

    /** The last transaction of the log, applied or not. */
    long appended() {
        return logged.isEmpty() ? tree.lastZxid() : logged.peekLast().zxid();
    }

    /** The writes of the log, applied or not. */
    LoggedWrites loggedWrites() {
        return LoggedWrites.of(tree, logged);
    }

    /** The last transaction that is committed, applied or not. */
    long committed() {
        return committed;
    }

    /** Transactions after {@code zxid} are removed, and will never be committed. */
    void truncate(long zxid) {
        while (!logged.isEmpty() && logged.peekLast().zxid() > zxid) {
            memory.remove(logged.pollLast());
        }
        appendTimes.truncate(zxid);
        delivered = Math.min(delivered, Math.max(zxid, tree.lastZxid()));
        committed = Math.min(committed, delivered);
    }

    /** Replaces the tree by another one. The transactions in the log do not continue it. */
    void replace(DataTree other) {
        changeTree(() -> {
            tree.become(other);
            eventGate.clear();
            readAccess();
        });
        limits.reload(tree, clock.monotonicMillis());
        logged.forEach(memory::remove);
        logged.clear();
        appendTimes.clear();
        committed = tree.lastZxid();
        delivered = tree.lastZxid();
        lastZxid = tree.lastZxid();
    }

    private void readAccess() {
        access.update(tree, clock.wallMillis(), clock.monotonicMillis());
    }

    /** See {@link DataTree#unload}. */
    void unload() {
        changeTree(tree::unload);
        limits.reload(tree, clock.monotonicMillis());
    }

    /** Puts the membership in force into the tree. */
    void describeEnsemble(Membership membership) {
        changeTree(() ->
                tree.describeEnsemble(membership.text(), membership.version(), clock.wallMillis()));
    }

    /**
     * Makes a change that is no transaction. The lanes first learn which clients are disconnected,
     * so that none of those can read the change.
     */
    private void changeTree(Runnable change) {
        postOutput();
        treeLock.write(change);
    }

    /** See {@link zabra.consensus.zab.EnsembleEffects#comparableAfter}. */
    void comparableAfter(long zxid) {
        comparableAfter = zxid;
    }

    /** The latest value; before the first, less than any zxid. */
    long comparableAfter() {
        return comparableAfter;
    }

    /**
     * Drops all requests without an answer, because it is not known what happened to the writes.
     * Only for {@link ServingState}.
     */
    void abandon() {
        pending.forEach(responder::abort);
        pending.clear();
    }

    /**
     * An epoch has ended, and all of its history is applied. Closes the connections whose moves are
     * not in that history, because an older connection may still own their sessions.
     */
    void closeUnrecordedMoves() {
        long last = tree.lastZxid();
        sessions.forEachConnection(connection -> {
            if (connection.ownerSince() > last) {
                connection.abort();
            }
        });
        abortAllButSyncs(request -> request.connection().ownerSince() > last);
    }

    /** Disconnects the clients of such requests. No transaction answers their writes any more. */
    private void abortAllButSyncs(Predicate<ClientRequest> which) {
        for (ClientRequest request : pending) {
            if (!request.isSync() && which.test(request)) {
                abort(request);
            }
        }
    }

    private static void abort(ClientRequest request) {
        request.connection().abort();
        request.refused(ErrorCode.SESSIONMOVED);
    }

    /** Removes and returns all requests that wait for an answer, in order. */
    List<ClientRequest> takePending() {
        List<ClientRequest> taken = new ArrayList<>(pending);
        pending.clear();
        return taken;
    }

    /** Applies and answers everything that is due, whatever it costs. */
    void applyAll() {
        run(false);
    }

    /**
     * Applies and answers what is due.
     *
     * @param mayWait whether to stop while memory is short, and before {@link LongWork}
     */
    void run(boolean mayWait) {
        boolean progress = true;
        while (progress && isSomethingDue() && (!mayWait || memory.mayApply())) {
            progress = false;
            nowMicros = clock.monotonicMicros();
            wallMillis = clock.wallMillis();
            responder.beginBatch(nowMicros, wallMillis);
            long stamp = longWork.lockTree(mayWait);
            if (stamp == 0) {
                return;
            }
            try {
                for (int i = 0; i < APPLY_BATCH_MAX; i++) {
                    if ((mayWait && longWork.defersRead(pending.peekFirst())) || !step(mayWait)) {
                        break;
                    }
                    progress = true;
                    if (responder.isBatchFull() || memory.isStale()) {
                        break;
                    }
                }
                lastZxid = tree.lastZxid();
                if (!tree.isUnloaded()) {
                    limits.update(tree, turnMillis);
                }
                // Before the lock is released: see TreeLock.
                lanes().forEach(Mailbox::post);
            } finally {
                treeLock.unlockWrite(stamp);
            }
            // The lanes send these while the next transactions are applied.
            postOutput();
            preparer.applied(tree.lastZxid());
            memory.measure(turnMillis);
            progress &= !(mayWait && longWork.hasDeferred());
        }
    }

    private boolean isSomethingDue() {
        ClientRequest head = pending.peekFirst();
        if (head != null && head.isReady(tree.lastZxid())) {
            return true;
        }
        Proposal next = logged.peekFirst();
        return next != null && next.zxid() <= applicable();
    }

    private boolean step(boolean mayWait) {
        ClientRequest head = pending.peekFirst();
        if (head != null && head.isReady(tree.lastZxid())) {
            responder.answerInOrder(pending.pollFirst());
            return true;
        }
        Proposal next = logged.peekFirst();
        if (next == null || next.zxid() > applicable() || (mayWait && longWork.defers(next))) {
            return false;
        }
        LoggedTxn txn = next.decoded();
        boolean leaderGone = serving.isHolding();
        if (leaderGone && Zxid.epoch(txn.zxid()) > Math.max(serving.epoch(), movesCheckedEpoch)) {
            // After this transaction, the zxid of a lost move would seem to be applied.
            movesCheckedEpoch = Zxid.epoch(txn.zxid());
            closeUnrecordedMoves();
            return true;
        }
        if (head == null) {
            apply(txn, null);
        } else if (head.became(txn)) {
            apply(txn, pending.pollFirst());
        } else if (leaderGone && head.isSync() && isOfFirstWrite(txn)) {
            // All that was committed before the sync precedes this write.
            events.took(RareBranch.SYNC_ANSWERED_BY_LATER_WRITE);
            responder.answerInOrder(pending.pollFirst());
        } else if (!isOfLaterWrite(txn)) {
            apply(txn, null);
        } else if (!head.isSync()) {
            // The leader has skipped the request in front. It is not known what happened to it.
            abort(head);
        } else if (head.isReached() || leaderGone) {
            // The leader received the sync before this write, so all that it waited for is applied.
            responder.answerInOrder(pending.pollFirst());
        } else {
            // Its answer is on the way.
            return false;
        }
        return true;
    }

    private boolean isOfFirstWrite(LoggedTxn txn) {
        for (ClientRequest request : pending) {
            if (request.isWrite()) {
                return request.became(txn);
            }
        }
        return false;
    }

    /** Whether it belongs to the oldest write of its session, and other requests are in front. */
    private boolean isOfLaterWrite(LoggedTxn txn) {
        if (!mayHaveWriteHere(txn)) {
            return false;
        }
        for (ClientRequest later : pending) {
            if (later.isWrite() && later.sessionId() == txn.sessionId()) {
                return later.became(txn);
            }
        }
        return false;
    }

    /**
     * Avoids a search for most transactions. A refusal for a move may be anybody's. A held write
     * that is not matched is submitted again, so it must be found also if its client has left.
     */
    private boolean mayHaveWriteHere(LoggedTxn txn) {
        return !isRefusedAsMoved(txn.txn())
                && (serving.isHolding() || sessions.connection(txn.sessionId()) != null);
    }

    static boolean isRefusedAsMoved(Txn txn) {
        return txn instanceof Txn.Failed(int error) && error == ErrorCode.SESSIONMOVED.code();
    }

    private void apply(LoggedTxn txn, ClientRequest asked) {
        Proposal next = logged.pollFirst();
        memory.remove(next);
        snapshots.applied(next.txn().length(), txn.txn().isFailed());
        next.forgetDecoded();
        long appendedMicros = appendTimes.take(next.zxid());
        stats.applied(nowMicros - appendedMicros, (wallMillis - txn.timeMillis()) * 1000);
        stats.lastTxnAt(txn.timeMillis());
        audit.applying(txn, tree);
        tree.apply(txn, watches, asked == null ? null : responder.stats());
        if (AccessControl.isChangedBy(txn.txn()) && !txn.txn().isFailed()) {
            readAccess();
            eventGate.release(txn.zxid());
        }
        if (txn.zxid() > comparableAfter) {
            if (txn.hasDigest()) {
                tree.setDigestMatches(txn.digest() == tree.digest());
                if (tree.differs()) {
                    events.digestMismatch(txn.zxid(), txn.digest(), tree.digest());
                }
            }
            digests.record(tree);
        }
        if (asked != null) {
            responder.answer(asked, txn.txn());
            slow.answered(asked, txn, appendedMicros, nowMicros, wallMillis);
        } else if (showsMove(txn)) {
            replaceOlderConnections(txn);
        }
        if (txn.txn() instanceof Txn.CreateSession(int timeoutMillis)) {
            sessions.created(txn, timeoutMillis);
        } else if (txn.txn() instanceof Txn.CloseSession) {
            sessions.closed(txn, asked != null);
        }
    }

    /**
     * Whether a transaction that no request here became shows that its session has a newer
     * connection: it records the move, or it is a successful write of that connection.
     */
    private boolean showsMove(LoggedTxn txn) {
        if (txn.txn() instanceof Txn.CreateSession) {
            return txn.isMove();
        }
        ClientHandle connection = sessions.connection(txn.sessionId());
        return connection != null
                && !connection.isReplaced()
                && connection.ownerSince() < txn.zxid()
                && !(txn.txn() instanceof Txn.CloseSession)
                && !txn.txn().isFailed();
    }

    private void replaceOlderConnections(LoggedTxn txn) {
        ClientHandle connection = sessions.connection(txn.sessionId());
        if (connection != null && connection.ownerSince() < txn.zxid()) {
            connection.setReplaced();
        }
        abortAllButSyncs(request ->
                request.sessionId() == txn.sessionId()
                        && request.isWrite()
                        && request.connection().ownerSince() < txn.zxid());
    }

    /** See {@link Responder#postOutput}. */
    boolean postOutput() {
        return responder.postOutput();
    }

    @Override
    public String toString() {
        return "applied "
                + Zxid.toString(tree.lastZxid())
                + ", history up to "
                + Zxid.toString(applicable())
                + ", logged after it "
                + logged.size()
                + ", pending "
                + pending.size();
    }
}
