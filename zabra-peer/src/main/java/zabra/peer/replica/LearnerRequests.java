package zabra.peer.replica;

import java.util.List;
import zabra.consensus.zab.Link;
import zabra.peer.ensemble.PeerLink;
import zabra.peer.exchange.ClientRequest;
import zabra.peer.limits.Limit;
import zabra.peer.limits.MemoryLimits;
import zabra.peer.port.PeerEvents;
import zabra.protocol.ErrorCode;
import zabra.protocol.HeapBytes;
import zabra.protocol.Id;
import zabra.protocol.OpCode;
import zabra.protocol.Route;
import zabra.protocol.quorum.QuorumMessage;
import zabra.tree.prepare.Prepared;
import zabra.tree.prepare.WriteRequest;
import zabra.tree.session.SessionReporter;

/**
 * On the leader: accepts what learners send for their clients. A leader that is handing over
 * answers nothing, and the learner asks the next one. Replica thread only.
 */
final class LearnerRequests {
    private final Sessions sessions;
    private final LeaderSessions leaderSessions;
    private final Proposer proposer;
    private final WaitingRequests waiting;
    private final OwnWrites own;
    private final PeerEvents events;

    LearnerRequests(ReplicaParts parts, Requests requests) {
        this.sessions = parts.sessions();
        this.leaderSessions = parts.leaderSessions();
        this.proposer = requests.proposer();
        this.waiting = requests.waiting();
        this.own = requests.own();
        this.events = parts.ports().events();
    }

    /**
     * A learner has forwarded a request. Each one except a sync becomes a transaction.
     *
     * @param keeper whether it may have ClickHouse Keeper's writes
     */
    void accept(PeerLink learner, long sid, QuorumMessage.Request request, boolean keeper) {
        if (!waiting.mustWait(
                OpCode.of(request.opCode()),
                request.sessionId(),
                request.body().length(),
                keeper)) {
            process(learner, sid, request, keeper);
            return;
        }
        long cost =
                ClientRequest.cost(
                        request.body().length(),
                        request.authInfo() == null
                                ? 0
                                : HeapBytes.ofIdentities(request.authInfo()));
        if (cost <= MemoryLimits.SMALL_BYTES || !waiting.isFull()) {
            waiting.add(learner, cost, () -> process(learner, sid, request, keeper));
            return;
        }
        long sessionId = request.sessionId();
        int xid = request.cxid();
        int op = request.opCode();
        if (op == OpCode.SYNC.code() || op == OpCode.CLOSE_SESSION.code()) {
            // These cannot fail, and need neither a body nor identities.
            QuorumMessage.Request bare =
                    new QuorumMessage.Request(sessionId, xid, op, OwnWrites.NO_BODY, List.of());
            waiting.add(
                    learner, ClientRequest.cost(0, 0), () -> process(learner, sid, bare, false));
        } else {
            events.limitReached(Limit.FORWARDED, learner.remoteAddress());
            waiting.add(
                    learner,
                    ClientRequest.cost(0, 0),
                    () -> refuse(sid, sessionId, xid, ErrorCode.SYSTEMERROR));
        }
    }

    private void process(Link learner, long sid, QuorumMessage.Request request, boolean keeper) {
        if (!proposer.isPrimary()) {
            return;
        }
        OpCode op = OpCode.of(request.opCode());
        if (op == OpCode.SYNC) {
            proposer.sync(learner, sid);
            return;
        }
        SessionReporter owner = leaderSessions.learner(sid);
        if (op == OpCode.CREATE_SESSION) {
            leaderSessions.openedAt(owner, request);
        } else if (Route.of(op) != Route.ORDERED) {
            refuse(sid, request.sessionId(), request.cxid(), ErrorCode.UNIMPLEMENTED);
            return;
        }
        List<Id> identities =
                request.authInfo() == null ? OwnWrites.SERVER_ITSELF : request.authInfo();
        Prepared made =
                proposer.prepare(
                        new WriteRequest.Indirect(
                                request.sessionId(),
                                owner,
                                request.cxid(),
                                op,
                                request.body(),
                                identities,
                                keeper));
        if (made.txn() == null) {
            refuse(sid, request.sessionId(), request.cxid(), made.refusal());
        } else {
            proposer.propose(made.txn(), request.body());
        }
    }

    private void refuse(long sid, long sessionId, int xid, ErrorCode error) {
        if (proposer.isPrimary()) {
            boolean moved =
                    sessions.check(sessionId, leaderSessions.learner(sid))
                            == ErrorCode.SESSIONMOVED;
            proposer.proposeError(sessionId, xid, moved ? ErrorCode.SESSIONMOVED : error);
        }
    }

    /**
     * A client has connected to a learner with its session.
     *
     * @param zabra whether the learner is told the transaction of the move
     */
    void revalidate(Link learner, long sid, QuorumMessage.Revalidate ask, boolean zabra) {
        if (waiting.mustWait()) {
            sessions.extend(ask.sessionId());
            waiting.add(learner, ClientRequest.cost(0, 0), () -> moveTo(learner, sid, ask, zabra));
        } else {
            moveTo(learner, sid, ask, zabra);
        }
    }

    private void moveTo(Link learner, long sid, QuorumMessage.Revalidate ask, boolean zabra) {
        if (!proposer.isPrimary()) {
            return;
        }
        long sessionId = ask.sessionId();
        if (!sessions.isAlive(sessionId)) {
            learner.send(new QuorumMessage.Revalidated(sessionId, false));
            return;
        }
        // The learner may be a ZooKeeper, or may not have applied the newest ephemerals.
        int timeoutMillis = proposer.timeoutMillis(sessionId, ask.timeoutMillis());
        boolean awaitsCommit =
                leaderSessions.movedTo(leaderSessions.learner(sid), sessionId, timeoutMillis);
        long zxid = own.moveSession(sessionId, timeoutMillis);
        learner.send(
                zabra
                        ? new QuorumMessage.Revalidated(sessionId, true, zxid, awaitsCommit)
                        : new QuorumMessage.Revalidated(sessionId, true));
    }

    /** The sessions of this learner live until another learner reports them, or they expire. */
    void learnerLost(Link learner, long sid) {
        waiting.removeAll(learner);
        leaderSessions.learnerLost(sid);
    }
}
