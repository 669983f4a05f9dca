package zabra.peer.replica;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import zabra.consensus.quorum.Membership;
import zabra.peer.ensemble.RareBranch;
import zabra.peer.exchange.ClientHandle;
import zabra.peer.exchange.ClientRequest;
import zabra.peer.exchange.Mailbox;
import zabra.peer.exchange.OutputBatch;
import zabra.peer.exchange.SharedState;
import zabra.peer.exchange.TreeLock;
import zabra.peer.limits.Account;
import zabra.peer.limits.MemoryKind;
import zabra.peer.limits.MemoryLimits;
import zabra.peer.output.ReplyFrames;
import zabra.peer.output.SharedPieces;
import zabra.peer.port.Clock;
import zabra.peer.port.PeerEvents;
import zabra.peer.port.PeerPorts;
import zabra.peer.read.ReadBuffers;
import zabra.peer.read.ReadExecutor;
import zabra.peer.read.ReplySizes;
import zabra.peer.stats.DigestHistory;
import zabra.peer.stats.ReplicaStats;
import zabra.peer.tenant.TenantLimits;
import zabra.protocol.ErrorCode;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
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

    /** A reply may stay in the batch if it is this much longer than the lane expected. */
    private static final int UNRESERVED_BYTES_MAX = 512;

    private final DataTree tree;
    private final TreeLock treeLock;
    private final Watches watches;
    private final Preparer preparer;
    private final Sessions sessions;
    private final ReadExecutor reads;
    private final PeerEvents events;
    private final Clock clock;
    private final ReplicaStats stats;
    private final ReplicaMemory memory;
    private final LongWork longWork;
    private final Account replyBytes;
    private final Auditor audit;
    private final SlowRequests slow;
    private final TenantLimits limits;
    private final DigestHistory digests = new DigestHistory();
    private final ArrayDeque<Proposal> logged = new ArrayDeque<>(4096);
    private final AppendTimes appendTimes = new AppendTimes();
    private final ArrayDeque<ClientRequest> pending = new ArrayDeque<>(4096);
    private final List<Mailbox> lanes = new ArrayList<>();
    private final ReadBuffers scratch;
    private final ReplyWriter replies = new ReplyWriter();
    private final JuteReader bodyReader = new JuteReader();
    private long deliverable;
    private boolean batchFull;
    private boolean leaderGone;

    /** While the leader is gone: a transaction of a later epoch ends the history before it. */
    private long movesCheckedEpoch;

    private long comparableAfter = Long.MIN_VALUE;

    private long nowMicros;
    private long wallMillis;
    private volatile long lastZxid;

    Applier(
            SharedState shared,
            PeerPorts ports,
            Preparer preparer,
            Sessions sessions,
            ReplicaStats stats,
            ReplicaMemory memory,
            LongWork longWork) {
        this.tree = shared.tree();
        this.treeLock = shared.treeLock();
        this.watches = shared.watches();
        this.preparer = preparer;
        this.sessions = sessions;
        this.reads = new ReadExecutor(shared, ports.events());
        this.events = ports.events();
        this.clock = ports.clock();
        this.stats = stats;
        this.scratch = new ReadBuffers(null, stats.namespaceReads(), shared.pieces());
        this.memory = memory;
        this.longWork = longWork;
        this.replyBytes = memory.budget().of(MemoryKind.REPLIES);
        this.audit = new Auditor(events.auditTrail());
        this.slow = new SlowRequests(shared.accounting().slow());
        this.limits = shared.limits();
        limits.reload(tree, clock.monotonicMillis());
        this.deliverable = tree.lastZxid();
        this.lastZxid = tree.lastZxid();
    }

    /** Adds a lane whose connections are answered here. */
    void addLane(Mailbox lane) {
        lanes.add(lane);
    }

    List<Mailbox> lanes() {
        return lanes;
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
    }

    /** All transactions up to {@code zxid} are committed. */
    void deliver(long zxid) {
        deliverable = zxid;
        slow.committed(zxid);
    }

    /** The last transaction of the log, applied or not. */
    long appended() {
        return logged.isEmpty() ? tree.lastZxid() : logged.peekLast().zxid();
    }

    /** The last transaction that is committed, applied or not. */
    long delivered() {
        return deliverable;
    }

    /** Transactions after {@code zxid} are removed, and will never be committed. */
    void truncate(long zxid) {
        while (!logged.isEmpty() && logged.peekLast().zxid() > zxid) {
            memory.remove(logged.pollLast());
        }
        appendTimes.truncate(zxid);
        deliverable = Math.min(deliverable, Math.max(zxid, tree.lastZxid()));
    }

    /** Replaces the tree by another one. The transactions in the log do not continue it. */
    void replace(DataTree other) {
        treeLock.write(() -> tree.become(other));
        limits.reload(tree, clock.monotonicMillis());
        logged.forEach(memory::remove);
        logged.clear();
        appendTimes.clear();
        deliverable = tree.lastZxid();
        lastZxid = tree.lastZxid();
    }

    /** See {@link DataTree#unload}. */
    void unload() {
        treeLock.write(tree::unload);
        limits.reload(tree, clock.monotonicMillis());
    }

    /** Puts the membership in force into the tree. */
    void describeEnsemble(Membership membership) {
        treeLock.write(() ->
                tree.describeEnsemble(membership.text(), membership.version(), clock.wallMillis()));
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
     */
    void abandon() {
        for (ClientRequest waiting : pending) {
            complete(waiting, OutputBatch.Kind.ABORT);
        }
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

    /** The leader of that epoch is gone, and answers no more syncs. */
    void leaderGone(long epoch) {
        movesCheckedEpoch = epoch;
        setLeaderGone(true);
    }

    /** This server has a leader again. */
    void leaderFound() {
        setLeaderGone(false);
    }

    private void setLeaderGone(boolean gone) {
        leaderGone = gone;
        slow.setLeaderGone(gone);
    }

    /**
     * Applies and answers everything that is due.
     *
     * @param now the monotonic clock, read once per turn
     * @param mayWait whether to stop while memory is short, and before {@link LongWork}
     */
    void run(long now, boolean mayWait) {
        boolean progress = true;
        while (progress && isSomethingDue() && (!mayWait || memory.mayApply())) {
            progress = false;
            batchFull = false;
            nowMicros = clock.monotonicMicros();
            wallMillis = clock.wallMillis();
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
                    if (batchFull || memory.isStale()) {
                        break;
                    }
                }
                lastZxid = tree.lastZxid();
                if (!tree.isUnloaded()) {
                    limits.update(tree, now);
                }
                // Before the lock is released: see TreeLock.
                lanes.forEach(Mailbox::post);
            } finally {
                treeLock.unlockWrite(stamp);
            }
            // The lanes send these while the next transactions are applied.
            postOutput();
            preparer.applied(tree.lastZxid());
            memory.measure(now);
            progress &= !(mayWait && longWork.hasDeferred());
        }
    }

    private boolean isSomethingDue() {
        ClientRequest head = pending.peekFirst();
        if (head != null && head.isReady(tree.lastZxid())) {
            return true;
        }
        Proposal next = logged.peekFirst();
        return next != null && next.zxid() <= deliverable;
    }

    private boolean step(boolean mayWait) {
        ClientRequest head = pending.peekFirst();
        if (head != null && head.isReady(tree.lastZxid())) {
            answerInOrder(pending.pollFirst());
            return true;
        }
        Proposal next = logged.peekFirst();
        if (next == null || next.zxid() > deliverable || (mayWait && longWork.defers(next))) {
            return false;
        }
        LoggedTxn txn = next.decoded();
        if (leaderGone && Zxid.epoch(txn.zxid()) > movesCheckedEpoch) {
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
            answerInOrder(pending.pollFirst());
        } else if (!isOfLaterWrite(txn)) {
            apply(txn, null);
        } else if (!head.isSync()) {
            // The leader has skipped the request in front. It is not known what happened to it.
            abort(head);
        } else if (head.isReached() || leaderGone) {
            // The leader received the sync before this write, so all that it waited for is applied.
            answerInOrder(pending.pollFirst());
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

    /** Avoids a search for most transactions. A refusal for a move may be anybody's. */
    private boolean mayHaveWriteHere(LoggedTxn txn) {
        return !isRefusedAsMoved(txn.txn()) && sessions.connection(txn.sessionId()) != null;
    }

    private static boolean isRefusedAsMoved(Txn txn) {
        return txn instanceof Txn.Failed(int error) && error == ErrorCode.SESSIONMOVED.code();
    }

    private void apply(LoggedTxn txn, ClientRequest asked) {
        Proposal next = logged.pollFirst();
        memory.remove(next);
        next.forgetDecoded();
        long appendedMicros = appendTimes.take(next.zxid());
        stats.applied(nowMicros - appendedMicros, (wallMillis - txn.timeMillis()) * 1000);
        audit.applying(txn, tree);
        tree.apply(txn, watches, asked == null ? null : replies.stats());
        if (txn.zxid() > comparableAfter) {
            if (txn.hasDigest() && txn.digest() != tree.digest()) {
                events.digestMismatch(txn.zxid(), txn.digest(), tree.digest());
            }
            digests.record(tree);
        }
        if (asked != null) {
            answer(asked, txn.txn());
            slow.answered(asked, txn, appendedMicros, nowMicros, wallMillis);
        } else if (showsMove(txn)) {
            replaceOlderConnections(txn);
        }
        if (txn.txn() instanceof Txn.CreateSession(int timeoutMillis)) {
            sessions.created(txn.sessionId(), timeoutMillis);
            sessions.moveApplied(txn.sessionId(), txn.zxid());
        }
        if (txn.txn() instanceof Txn.CloseSession) {
            sessions.recordEnd(txn.timeMillis(), txn.sessionId(), txn.cxid() != 0);
            sessions.closed(txn.sessionId(), asked == null);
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

    private void answer(ClientRequest request, Txn txn) {
        if (isRefusedAsMoved(txn)) {
            events.took(RareBranch.SESSION_MOVED);
            request.connection().abort();
            complete(request, OutputBatch.Kind.ABORT);
            return;
        }
        JuteWriter out = request.connection().batch().frames;
        if (request.isKeeperWrite() && txn instanceof Txn.Multi multi && !multi.isFailed()) {
            if (!KeeperReplies.answer(request, multi, tree.lastZxid(), audit, replies, out)) {
                complete(request, OutputBatch.Kind.ABORT);
                return;
            }
        } else {
            audit.answered(request, txn);
            replies.write(out, request.xid(), tree.lastZxid(), txn);
        }
        complete(
                request,
                request.op() == OpCode.CLOSE_SESSION
                        ? OutputBatch.Kind.CLOSE
                        : OutputBatch.Kind.REPLY);
        stats.answered(request.op(), true, nowMicros - request.receivedMicros());
    }

    /** A read behind writes of its session, a sync, or a refused request: it has no transaction. */
    private void answerInOrder(ClientRequest request) {
        ErrorCode refusal = request.refusal();
        OutputBatch batch = request.connection().batch();
        if (refusal == ErrorCode.SESSIONMOVED || request.connection().isGone()) {
            // The client is gone, so nothing is read: a watch that was set now would never be
            // removed.
            complete(request, OutputBatch.Kind.ABORT);
            return;
        }
        if (refusal == ErrorCode.UNIMPLEMENTED) {
            ReplyFrames.writeReply(batch.frames, request.xid(), -1, refusal);
            complete(request, OutputBatch.Kind.CLOSE);
            return;
        }
        if (refusal != null) {
            audit.answered(request, null);
            ReplyFrames.writeReply(batch.frames, request.xid(), tree.lastZxid(), refusal);
            if (request.op() == OpCode.CLOSE_SESSION) {
                complete(request, OutputBatch.Kind.CLOSE);
                return;
            }
        } else if (request.op() == OpCode.SYNC) {
            ReplyWriter.writeSync(
                    batch.frames, request.xid(), tree.lastZxid(), request.body().bytes());
        } else if (!read(request, batch.frames)) {
            complete(request, OutputBatch.Kind.ABORT);
            return;
        }
        complete(request, OutputBatch.Kind.REPLY);
        stats.answered(request.op(), false, nowMicros - request.receivedMicros());
        if (refusal == null) {
            slow.answered(request, null, 0, nowMicros, wallMillis);
        }
    }

    /**
     * A read changes no state, so if it fails, only the connection of its client is closed, not the
     * server.
     */
    private boolean read(ClientRequest request, JuteWriter out) {
        int mark = out.position();
        try {
            JuteReader in = bodyReader.wrap(request.body().bytes());
            int reserved = request.reservedBytes();
            // The tree may have changed since the lane reserved room.
            if (!ReplySizes.isAtMostOneZnode(request.op()) || replyBytes.isFull()) {
                long size =
                        reads.sizes()
                                .ofRead(
                                        request.sessionId(),
                                        request.op(),
                                        in,
                                        request.identities(),
                                        scratch);
                if (size - reserved
                        > Math.max(
                                MemoryLimits.SMALL_BYTES,
                                reads.replyBytesMax() - replyBytes.used())) {
                    return reads.refuse(
                            request.connection(), request.xid(), request.op(), size, out);
                }
            }
            scratch.pieces.setInlineMax(
                    Math.min(reserved + UNRESERVED_BYTES_MAX, SharedPieces.PIECE_BYTES));
            return reads.execute(
                    request.connection(),
                    request.xid(),
                    request.op(),
                    in,
                    request.identities(),
                    scratch,
                    out);
        } catch (RuntimeException | Error e) {
            scratch.pieces.discard();
            out.truncate(mark);
            events.connectionFailed(request.connection().remoteAddress(), e);
            return false;
        }
    }

    private void complete(ClientRequest request, OutputBatch.Kind kind) {
        OutputBatch batch = request.connection().batch();
        batch.mark(
                request.connection(),
                kind,
                request.bodyLength(),
                (int) ((nowMicros - request.receivedMicros()) / 1000),
                scratch.pieces.take());
        // The lanes read lastZxid for each reply. A write here would take it from their cores.
        if (batch.isFull()) {
            batchFull = true;
        }
    }

    /**
     * Gives the lanes what was written so far, also outside of {@link #run}. Returns whether there
     * was anything.
     */
    boolean postOutput() {
        boolean any = false;
        for (Mailbox lane : lanes) {
            lane.post();
            any |= lane.wake();
        }
        return any;
    }

    @Override
    public String toString() {
        return "applied "
                + Zxid.toString(tree.lastZxid())
                + ", history up to "
                + Zxid.toString(deliverable)
                + ", logged after it "
                + logged.size()
                + ", pending "
                + pending.size();
    }
}
