package zabra.peer.replica;

import java.util.ArrayList;
import java.util.List;
import zabra.peer.ensemble.RareBranch;
import zabra.peer.exchange.ClientRequest;
import zabra.peer.exchange.Mailbox;
import zabra.peer.exchange.OutputBatch;
import zabra.peer.exchange.RefusalReply;
import zabra.peer.exchange.SharedState;
import zabra.peer.limits.Account;
import zabra.peer.limits.MemoryKind;
import zabra.peer.limits.MemoryLimits;
import zabra.peer.load.RequestClass;
import zabra.peer.output.ReplyFrames;
import zabra.peer.output.SharedPieces;
import zabra.peer.port.PeerEvents;
import zabra.peer.read.ReadBuffers;
import zabra.peer.read.ReadExecutor;
import zabra.peer.read.ReplySizes;
import zabra.peer.stats.ReplicaStats;
import zabra.protocol.ErrorCode;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.MarshallingException;
import zabra.protocol.OpCode;
import zabra.protocol.txn.Txn;
import zabra.tree.DataTree;

/**
 * Writes the answers to requests into the mailboxes of their lanes. The {@link Applier} decides
 * when. Replica thread only.
 */
final class Responder {
    /** A reply may stay in the batch if it is this much longer than the lane expected. */
    private static final int UNRESERVED_BYTES_MAX = 512;

    private final DataTree tree;
    private final ReadExecutor reads;
    private final ReplicaAccess access;
    private final PeerEvents events;
    private final ReplicaStats stats;
    private final Account replyBytes;
    private final Auditor audit;
    private final SlowRequests slow;
    private final ReadBuffers scratch;
    private final List<Mailbox> lanes = new ArrayList<>();
    private final ReplyWriter replies = new ReplyWriter();
    private final JuteReader bodyReader = new JuteReader();
    private boolean batchFull;
    private long nowMicros;
    private long wallMillis;

    Responder(
            SharedState shared,
            PeerEvents events,
            ReplicaStats stats,
            Auditor audit,
            SlowRequests slow) {
        this.tree = shared.tree();
        this.reads = new ReadExecutor(shared, events);
        this.access = new ReplicaAccess(shared.access());
        this.events = events;
        this.stats = stats;
        this.replyBytes = shared.budget().of(MemoryKind.REPLIES);
        this.audit = audit;
        this.slow = slow;
        this.scratch =
                new ReadBuffers(null, stats.namespaceReads(), shared.pieces(), shared.watches());
    }

    void addLane(Mailbox lane) {
        lanes.add(lane);
    }

    /** The mailboxes of the lanes whose connections are answered here. */
    List<Mailbox> lanes() {
        return lanes;
    }

    /** A turn under the write side of the tree lock begins. */
    void beginBatch(long monotonicMicros, long wallClockMillis) {
        nowMicros = monotonicMicros;
        wallMillis = wallClockMillis;
        batchFull = false;
    }

    /** Whether a lane should get its output before more is written. */
    boolean isBatchFull() {
        return batchFull;
    }

    /** Takes the stats of the znodes that the next write changes, for its answer. */
    JuteWriter stats() {
        return replies.stats();
    }

    /** Disconnects the client instead of answering. */
    void abort(ClientRequest request) {
        complete(request, OutputBatch.Kind.ABORT);
    }

    /** Answers a write whose transaction has just been applied. */
    void answer(ClientRequest request, Txn txn) {
        if (Applier.isRefusedAsMoved(txn)) {
            events.took(RareBranch.SESSION_MOVED);
            request.connection().abort();
            complete(request, OutputBatch.Kind.ABORT);
            return;
        }
        if (request.op() == OpCode.MULTI
                && txn instanceof Txn.Failed(int error)
                && error == ErrorCode.MARSHALLINGERROR.code()) {
            reportUndecodable(request);
        }
        JuteWriter out = request.connection().batch().frames;
        if (request.isKeeperWrite() && txn instanceof Txn.Multi multi && !multi.isFailed()) {
            if (!KeeperReplies.answer(request, multi, tree.lastZxid(), audit, replies, out)) {
                complete(request, OutputBatch.Kind.ABORT);
                return;
            }
        } else {
            audit.answered(request, txn);
            if (txn instanceof Txn.Failed(int error)
                    && RefusalReply.hasParts(request.op(), ErrorCode.of(error))) {
                writeRefusal(out, request, ErrorCode.of(error));
            } else {
                replies.write(out, request.xid(), tree.lastZxid(), txn);
            }
        }
        complete(
                request,
                request.op() == OpCode.CLOSE_SESSION
                        ? OutputBatch.Kind.CLOSE
                        : OutputBatch.Kind.REPLY);
        stats.answered(request.op(), true, nowMicros - request.receivedMicros());
    }

    /** A read behind writes of its session, a sync, or a refused request: it has no transaction. */
    void answerInOrder(ClientRequest request) {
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
        // A sync shows nothing of the tree, and the lanes send their own.
        if (refusal == null && request.op() != OpCode.SYNC && !access.allows(request)) {
            refusal = ErrorCode.NOAUTH;
        }
        if (refusal == ErrorCode.MARSHALLINGERROR) {
            reportUndecodable(request);
        }
        if (refusal != null) {
            audit.answered(request, null);
            writeRefusal(batch.frames, request, refusal);
            if (request.op() == OpCode.CLOSE_SESSION) {
                complete(request, OutputBatch.Kind.CLOSE);
                return;
            }
        } else if (request.op() == OpCode.SYNC) {
            answerSync(request, batch.frames);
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

    private void writeRefusal(JuteWriter out, ClientRequest request, ErrorCode error) {
        if (RefusalReply.hasParts(request.op(), error)) {
            RequestClass multi = RequestClass.of(request.op(), request.body().bytes());
            RefusalReply.write(out, request.xid(), tree.lastZxid(), error, multi, 0);
        } else {
            ReplyFrames.writeReply(out, request.xid(), tree.lastZxid(), error);
        }
    }

    private void answerSync(ClientRequest request, JuteWriter out) {
        try {
            String path = bodyReader.wrap(request.body().bytes()).readString();
            ReplyWriter.writeSync(out, request.xid(), tree.lastZxid(), path);
        } catch (MarshallingException e) {
            reportUndecodable(request);
            ReplyFrames.writeReply(out, request.xid(), tree.lastZxid(), ErrorCode.MARSHALLINGERROR);
        }
    }

    private void reportUndecodable(ClientRequest request) {
        events.undecodable(request.connection().remoteAddress(), request.op());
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
        } finally {
            scratch.watches.register();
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
     * Gives the lanes what was written so far, and wakes them. Returns whether there was anything.
     */
    boolean postOutput() {
        boolean any = false;
        for (Mailbox lane : lanes) {
            lane.post();
            any |= lane.wake();
        }
        return any;
    }
}
