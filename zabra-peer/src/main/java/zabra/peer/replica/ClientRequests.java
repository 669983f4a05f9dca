package zabra.peer.replica;

import zabra.peer.ensemble.RareBranch;
import zabra.peer.exchange.ClientRequest;
import zabra.peer.port.PeerEvents;
import zabra.peer.stats.ReplicaStats;
import zabra.protocol.ErrorCode;
import zabra.protocol.OpCode;
import zabra.protocol.Route;
import zabra.tree.DataTree;
import zabra.tree.prepare.EphemeralWish;
import zabra.tree.prepare.Prepared;

/**
 * Accepts the requests of this server's clients: refuses, proposes, forwards or holds each one. The
 * {@link Applier} then answers them in order. Replica thread only.
 */
final class ClientRequests {
    private final ServingState serving;
    private final Sessions sessions;
    private final Applier applier;
    private final Proposer proposer;
    private final WaitingRequests waiting;
    private final Handshakes handshakes;
    private final LeaderLink leader;
    private final DataTree tree;
    private final ReplicaStats stats;
    private final PeerEvents events;
    private long throttledMicros;
    private long nowMicros;

    /**
     * @param leader null for a single server
     */
    ClientRequests(
            ReplicaParts parts,
            ReplicaOptions options,
            Proposer proposer,
            WaitingRequests waiting,
            Handshakes handshakes,
            LeaderLink leader) {
        this.serving = parts.serving();
        this.sessions = parts.sessions();
        this.applier = parts.applier();
        this.proposer = proposer;
        this.waiting = waiting;
        this.handshakes = handshakes;
        this.leader = leader;
        this.tree = parts.tree();
        this.stats = parts.stats();
        this.events = parts.ports().events();
        change(options);
    }

    void change(ReplicaOptions options) {
        throttledMicros = options.throttledOpWaitMillis() * 1000L;
    }

    /** A turn of the replica begins at this monotonic time. */
    void time(long micros) {
        nowMicros = micros;
    }

    void accept(ClientRequest request) {
        if (waiting.mustWait(
                request.op(), request.sessionId(), request.bodyLength(), request.isKeeperWrite())) {
            waiting.add(() -> process(request));
        } else {
            process(request);
        }
    }

    /** Accepts the requests that were held, in their order, as if they came now. */
    void submitAgain() {
        for (ClientRequest held : applier.takePending()) {
            if (held.refusal() != null) {
                waiting.inOrder(() -> applier.add(held));
            } else {
                accept(held);
            }
        }
    }

    private void process(ClientRequest request) {
        ServingMode mode = serving.mode();
        Route route = Route.of(request.op());
        request.setProcessed(nowMicros);
        stats.waited(nowMicros - request.receivedMicros());
        if (mode == ServingMode.IDLE
                || mode == ServingMode.LEAVING
                || request.connection().isAborted()) {
            applier.add(request.refused(ErrorCode.SESSIONMOVED));
        } else if (route == Route.PING) {
            applier.add(request.refused(ErrorCode.OK));
        } else if (request.connection().isReplaced()
                && route == Route.ORDERED
                && request.op() != OpCode.SYNC) {
            events.took(RareBranch.SESSION_MOVED);
            applier.add(request.refused(ErrorCode.SESSIONMOVED));
        } else if (request.op() == OpCode.CLOSE_SESSION && sessions.isLocal(request.sessionId())) {
            sessions.closedLocal(request.sessionId(), request.xid() != 0);
            applier.add(request.refused(ErrorCode.OK));
        } else if (mode == ServingMode.READ_ONLY && route != Route.READ && route != Route.UNKNOWN) {
            applier.add(request.refused(ErrorCode.NOTREADONLY));
        } else if (hasWaitedTooLong(request)) {
            stats.throttled();
            applier.add(request.refused(ErrorCode.THROTTLEDOP));
        } else if (route == Route.UNKNOWN
                || (request.isKeeperWrite()
                        && mode == ServingMode.LEARNER
                        && !leader.acceptsKeeperWrites())) {
            applier.add(request.refused(ErrorCode.UNIMPLEMENTED));
        } else if (request.op() == OpCode.SYNC) {
            sync(request, mode);
        } else if (route == Route.READ) {
            applier.add(request.reading());
        } else if (isRefusedAsLocal(request)) {
            applier.add(request.refused(ErrorCode.EPHEMERALONLOCALSESSION));
        } else {
            write(request, mode);
        }
    }

    /** The wait for a leader does not count. */
    private boolean hasWaitedTooLong(ClientRequest request) {
        return throttledMicros > 0
                && request.op() != OpCode.CLOSE_SESSION
                && nowMicros - Math.max(request.receivedMicros(), serving.resumedMicros())
                        > throttledMicros;
    }

    /**
     * A local session cannot own an ephemeral, so it becomes a global one first.
     *
     * @return whether this is not allowed. A multi is left to the leader, which refuses its parts
     */
    private boolean isRefusedAsLocal(ClientRequest request) {
        if (!sessions.isLocal(request.sessionId())
                || !EphemeralWish.isIn(request.op(), request.body())) {
            return false;
        }
        if (!sessions.options().upgrading()) {
            return request.op() != OpCode.MULTI;
        }
        handshakes.create(
                request.sessionId(), sessions.upgrade(request.sessionId(), request.connection()));
        return false;
    }

    private void sync(ClientRequest request, ServingMode mode) {
        applier.add(request.synchronizing());
        if (mode == ServingMode.LEARNER) {
            leader.forward(request);
        } else if (proposer.isPrimary()) {
            proposer.sync(request, applier.appended());
        }
    }

    private void write(ClientRequest request, ServingMode mode) {
        stats.wrote(request, tree);
        if (proposer.isPrimary()) {
            propose(request);
            return;
        }
        // Between two leaders, the request is only held.
        applier.add(request.forwarded());
        if (mode == ServingMode.LEARNER) {
            leader.forward(request);
        }
    }

    private void propose(ClientRequest request) {
        Prepared made = proposer.prepare(request);
        if (made.txn() == null) {
            applier.add(request.refused(made.refusal()));
            return;
        }
        applier.add(request.proposed(made.txn().zxid()));
        if (applier.needsBody(request)) {
            proposer.propose(made.txn());
            return;
        }
        proposer.propose(made.txn(), request.body());
        // A leader keeps the body, because it may have to submit the write to its successor.
        if (leader == null) {
            request.forgetBody();
        }
    }
}
