package zabra.peer.replica;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import zabra.consensus.Consensus;
import zabra.consensus.zab.Link;
import zabra.peer.ensemble.MemberOptions;
import zabra.peer.ensemble.PeerLink;
import zabra.peer.ensemble.RareBranch;
import zabra.peer.exchange.ClientHandle;
import zabra.peer.exchange.ClientRequest;
import zabra.peer.exchange.ReplicaMessage;
import zabra.peer.exchange.Route;
import zabra.peer.limits.Limit;
import zabra.peer.limits.MemoryKind;
import zabra.peer.limits.MemoryLimits;
import zabra.peer.load.Accounting;
import zabra.peer.load.RequestClass;
import zabra.peer.port.Clock;
import zabra.peer.port.PeerEvents;
import zabra.peer.stats.ReplicaStats;
import zabra.peer.tenant.LimitText;
import zabra.protocol.ErrorCode;
import zabra.protocol.HeapBytes;
import zabra.protocol.Id;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.RequestRecord;
import zabra.protocol.txn.Txn;
import zabra.protocol.txn.TxnEncoder;
import zabra.tree.DataTree;
import zabra.tree.prepare.EphemeralWish;
import zabra.tree.prepare.Prepared;
import zabra.tree.prepare.Preparer;
import zabra.tree.prepare.WriteRequest;
import zabra.tree.session.SessionReporter;

/**
 * Accepts requests: makes transactions of them if this server is primary, or forwards them to the
 * leader. Replica thread only.
 */
final class RequestProcessor {
    private static final List<Id> SERVER_ITSELF = List.of(new Id("super", ""));
    private static final RequestRecord NO_BODY = RequestRecord.copyOf(new byte[0]);
    private static final int READ_ONLY_AFTER_MILLIS_MIN = 2000;

    private final DataTree tree;
    private final Preparer preparer;
    private final Consensus consensus;
    private final Sessions sessions;
    private final Applier applier;
    private final PendingSyncs barriers;
    private final LeaderLink uplink;
    private final MemberOptions clients;
    private final Clock clock;
    private final ReplicaOptions options;
    private final ReplicaStats stats;
    private final ReplicaMemory memory;
    private final LongWork longWork;
    private final PeerEvents events;

    private final WaitingRequests waiting;
    private final AskedSyncs askedSyncs = new AskedSyncs();
    private final TxnEncoder encoder = new TxnEncoder();

    /** Clients that connected while nobody was served. They wait a little for a leader. */
    private final ArrayDeque<ReplicaMessage.OpenSession> early = new ArrayDeque<>();

    private final ArrayDeque<Long> earlyUntil = new ArrayDeque<>();

    /** When clients may read though there is no quorum. */
    private long readOnlyAtMillis = Long.MAX_VALUE;

    /** A server that must copy its data first has nothing to show in read-only mode. */
    private boolean awaitsCopy;

    /** Changed by the replica thread, read by any. */
    private volatile ServingMode mode;

    private long nowMillis;
    private long nowMicros;

    /** The wait for a leader before this time is no reason to throttle a request. */
    private long resumedMicros = Long.MIN_VALUE;

    /**
     * @param uplink null for a single server
     * @param clients how a member of an ensemble treats clients
     */
    RequestProcessor(
            ReplicaParts parts,
            ReplicaOptions options,
            Consensus consensus,
            LeaderLink uplink,
            MemberOptions clients,
            LongWork longWork) {
        this.tree = parts.tree();
        this.preparer = parts.preparer();
        this.consensus = consensus;
        this.sessions = parts.sessions();
        this.applier = parts.applier();
        this.barriers = parts.barriers();
        this.uplink = uplink;
        this.clients = clients;
        this.clock = parts.ports().clock();
        this.options = options;
        this.stats = parts.stats();
        this.memory = parts.memory();
        this.longWork = longWork;
        this.events = parts.ports().events();
        this.waiting = new WaitingRequests(memory.budget().of(MemoryKind.FORWARDED));
        this.mode = uplink == null ? ServingMode.PRIMARY : ServingMode.IDLE;
    }

    ServingMode mode() {
        return mode;
    }

    AskedSyncs askedSyncs() {
        return askedSyncs;
    }

    /** Whether this server makes transactions. */
    boolean isPrimary() {
        return mode == ServingMode.PRIMARY && consensus.isPrimary();
    }

    /** Sets the monotonic time of the turn that begins. */
    void time(long now, long micros) {
        nowMillis = now;
        nowMicros = micros;
        if (mode == ServingMode.IDLE && now >= readOnlyAtMillis) {

            mode = ServingMode.READ_ONLY;
            admitEarly();
        }
        while (!early.isEmpty() && earlyUntil.getFirst() <= now) {
            earlyUntil.removeFirst();
            sessions.reject(early.removeFirst());
        }
    }

    /** From now on this server is part of an established epoch, as leader or learner. */
    void serve(ServingMode serving) {
        if (mode == ServingMode.READ_ONLY) {
            events.took(RareBranch.READ_ONLY_UNTIL_ESTABLISHED);
            // These clients had read-only sessions of this server. They reconnect for real ones.
            stopServing();
        }
        boolean held = mode == ServingMode.HOLDING;
        mode = serving;
        applier.leaderFound();
        if (serving == ServingMode.PRIMARY) {
            preparer.reset();
            sessions.becomeLeader(uplink != null);
            closeOrphans();
        }
        readOnlyAtMillis = Long.MAX_VALUE;
        if (held) {
            resumeHeld();
        }
        admitEarly();
    }

    /** Processes the requests that were held, in their order, as if they came now. */
    private void resumeHeld() {
        resumedMicros = nowMicros;
        sessions.pending().creating().forEach(this::createInOrder);
        for (ClientRequest held : applier.takePending()) {

            if (held.refusal() != null) {
                inOrder(() -> applier.add(held));
            } else {
                request(held);
            }
        }
        // The writes of a session's older connection must precede its move.
        sessions.pending().takeRevalidating().forEach(this::open);
    }

    private void admitEarly() {
        earlyUntil.clear();
        for (int left = early.size(); left > 0; left--) {
            open(early.removeFirst());
        }
    }

    /**
     * The leader of that epoch is gone. Requests wait for the next one; see {@link HeldClients}.
     */
    void hold(long epoch) {
        mode = ServingMode.HOLDING;
        applier.leaderGone(epoch);
        processWaiting(Integer.MAX_VALUE);
        barriers.abandon();
        askedSyncs.clear();
    }

    /** Accepts no more requests. Accepted ones are still answered. */
    void leave() {
        mode = ServingMode.LEAVING;
    }

    /** Disconnects all clients. None learns what happened to its open requests. */
    void stopServing() {
        mode = ServingMode.IDLE;
        processWaiting(Integer.MAX_VALUE);
        preparer.reset();
        readOnlyAtMillis = Long.MAX_VALUE;
        barriers.abandon();
        askedSyncs.clear();
        applier.abandon();
        sessions.disconnectAll();
    }

    /**
     * As {@link #stopServing}, but the time without a leader still counts for the read-only mode.
     */
    void stopWaitingForLeader() {
        long at = readOnlyAtMillis;
        stopServing();
        readOnlyAtMillis = at;
    }

    /** There is no leader any more. After a while clients may read, if this is allowed. */
    void lookForLeader() {
        if (clients.readOnly() && !awaitsCopy) {
            readOnlyAtMillis =
                    nowMillis + Math.max(READ_ONLY_AFTER_MILLIS_MIN, options.tickMillis());
        }
    }

    // ---- waiting for memory, or for the replica thread

    private boolean isBlocked() {
        return isPrimary() && !memory.mayPropose();
    }

    private boolean mustWait() {
        return !waiting.isEmpty() || isBlocked();
    }

    private boolean mustWait(OpCode op, long sessionId, int bodyBytes, boolean keeper) {
        return mustWait() || (longWork.defers(op, sessionId, bodyBytes, keeper) && isPrimary());
    }

    private void inOrder(Runnable process) {
        if (mustWait()) {
            waiting.add(process);
        } else {
            process.run();
        }
    }

    /** Whether {@link #processWaiting} has something to do. */
    boolean canContinue() {
        return !waiting.isEmpty() && !isBlocked();
    }

    /** Processes requests that had to wait, while there is room, but no more than {@code max}. */
    void processWaiting(int max) {
        for (int i = 0; i < max && canContinue(); i++) {
            waiting.processFirst();
        }
    }

    // ---- clients

    void request(ClientRequest request) {
        if (mustWait(
                request.op(), request.sessionId(), request.bodyLength(), request.isKeeperWrite())) {
            waiting.add(() -> process(request));
        } else {
            process(request);
        }
    }

    private void process(ClientRequest request) {
        Route route = Route.of(request.op());
        request.setProcessed(nowMicros);
        stats.waited(nowMicros - request.receivedMicros());
        if (mode == ServingMode.IDLE
                || mode == ServingMode.LEAVING
                || request.connection().isAborted()) {
            applier.add(request.refused(ErrorCode.SESSIONMOVED));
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
        } else if (options.throttledOpWaitMillis() > 0
                && request.op() != OpCode.CLOSE_SESSION
                && nowMicros - Math.max(request.receivedMicros(), resumedMicros)
                        > options.throttledOpWaitMillis() * 1000L) {
            stats.throttled();
            applier.add(request.refused(ErrorCode.THROTTLEDOP));
        } else if (route == Route.UNKNOWN
                || (request.isKeeperWrite()
                        && mode == ServingMode.LEARNER
                        && !uplink.acceptsKeeperWrites())) {
            applier.add(request.refused(ErrorCode.UNIMPLEMENTED));
        } else if (request.op() == OpCode.SYNC) {
            sync(request);
        } else if (route == Route.READ) {
            applier.add(request.reading());
        } else if (isRefusedLocal(request)) {
            applier.add(request.refused(ErrorCode.EPHEMERALONLOCALSESSION));
        } else if (isPrimary()) {
            stats.wrote(request, tree);
            write(request);
        } else {
            stats.wrote(request, tree);
            // Between two leaders, the request is only held.
            applier.add(request.forwarded());
            if (mode == ServingMode.LEARNER) {
                forward(request);
            }
        }
    }

    /**
     * A local session cannot own an ephemeral, so it must become a global one first.
     *
     * @return whether this is not allowed. A multi is left to the leader, which refuses its parts
     */
    private boolean isRefusedLocal(ClientRequest request) {
        if (!sessions.isLocal(request.sessionId())
                || !EphemeralWish.isIn(request.op(), request.body())) {
            return false;
        }
        if (!clients.upgrading()) {
            return request.op() != OpCode.MULTI;
        }
        create(request.sessionId(), sessions.upgrade(request.sessionId(), request.connection()));
        return false;
    }

    private void sync(ClientRequest request) {
        applier.add(request.synchronizing());
        if (mode == ServingMode.LEARNER) {
            askedSyncs.add(request);
            forward(request);
        } else if (isPrimary()) {
            barriers.add(request, applier.appended(), consensus);
        }
    }

    private void forward(ClientRequest request) {
        request.body().share();
        uplink.toLeader(
                new QuorumMessage.Request(
                        request.sessionId(),
                        request.xid(),
                        request.op().code(),
                        request.body(),
                        request.identities()));
    }

    private void write(ClientRequest request) {
        preparer.setKeeper(request.isKeeperWrite());
        Prepared made = prepare(request);
        if (made.txn() == null) {
            applier.add(request.refused(made.refusal()));
            return;
        }
        Slice encoded;
        if (applier.needsBody(request)) {
            encoded = encoder.encode(made.txn());
        } else {
            encoded = encoder.encode(made.txn(), request.body());
            // A leader may have to submit the write to its successor.
            if (uplink == null) {
                request.forgetBody();
            }
        }
        applier.add(request.proposed(made.txn().zxid()));
        consensus.propose(new QuorumMessage.Proposal(made.txn(), encoded));
    }

    private Prepared prepare(WriteRequest request) {
        // Any other transaction could be taken for the answer to the newer connection.
        if (sessions.check(request.sessionId(), request.attachment()) == ErrorCode.SESSIONMOVED) {
            return new Prepared(null, ErrorCode.SESSIONMOVED);
        }
        preparer.setFull(memory.isFull() && !changesLimits(request));
        Prepared made = preparer.prepare(request, consensus.nextZxid(), clock.wallMillis());
        if (made.txn() != null
                && made.txn().txn() instanceof Txn.Failed(int error)
                && error == ErrorCode.QUOTAEXCEEDED.code()) {
            stats.exceededQuota(request, tree);
        }
        return made;
    }

    /** An administrator must be able to limit the client that has filled the memory. */
    private static boolean changesLimits(WriteRequest request) {
        RequestClass write = RequestClass.of(request.op(), request.body().bytes());
        return write.parts() == 1 && write.path(0, Accounting.TEXT_MAX).equals(LimitText.PATH);
    }

    private void propose(LoggedTxn txn) {
        consensus.propose(new QuorumMessage.Proposal(txn, encoder.encode(txn)));
    }

    void open(ReplicaMessage.OpenSession open) {
        if (open.sessionId() != 0 && uplink != null && mustWait()) {
            // The owner must change with the transaction that records it.
            sessions.renew(open);
            waiting.add(() -> admit(open));
        } else {
            admit(open);
        }
    }

    private void admit(ReplicaMessage.OpenSession open) {
        if (mode == ServingMode.IDLE
                || mode == ServingMode.LEAVING
                || mode == ServingMode.HOLDING
                || (mode == ServingMode.PRIMARY && !consensus.isPrimary())) {
            early.add(open);
            earlyUntil.add(nowMillis + options.tickMillis());
            return;
        }
        if (open.sessionId() != 0
                && (open.connection().isGone() || open.connection().isAborted())) {
            // It must not take the session from a connection that the client has made since.
            return;
        }
        if (open.sessionId() == 0 && memory.budget().of(MemoryKind.SESSIONS).isFull()) {
            events.limitReached(Limit.SESSIONS, open.connection().remoteAddress());
            sessions.reject(open);
            return;
        }
        switch (sessions.open(open, mode)) {
            case CREATE -> createInOrder(open.connection().sessionId(), open.timeoutMillis());
            case VALIDATE ->
                    uplink.toLeader(
                            new QuorumMessage.Revalidate(open.sessionId(), open.timeoutMillis()));
            case MOVED -> moved(open.connection());
            case ANSWERED -> {}
        }
    }

    private void createInOrder(long sessionId, int timeoutMillis) {
        inOrder(() -> create(sessionId, timeoutMillis));
    }

    private void create(long sessionId, int timeoutMillis) {
        // If another leader takes over before the session is created, it is requested again.
        sessions.pending().creating(sessionId, timeoutMillis);
        RequestRecord body = createSessionBody(timeoutMillis);
        if (mode == ServingMode.LEARNER) {
            uplink.toLeader(
                    new QuorumMessage.Request(
                            sessionId, 0, OpCode.CREATE_SESSION.code(), body, null));
        } else if (mode == ServingMode.PRIMARY) {
            proposeOwn(sessionId, OpCode.CREATE_SESSION, body);
        }
    }

    private static RequestRecord createSessionBody(int timeoutMillis) {
        return record(new JuteWriter(4).writeInt(timeoutMillis));
    }

    // ---- sessions that move: see "A session has one connection" in docs/zab.md

    /** A client has returned to its session here, and no leader has named a transaction for it. */
    private void moved(ClientHandle connection) {
        if (mode == ServingMode.LEARNER) {
            askedSyncs.ask(
                    uplink, connection.sessionId(), zxid -> connection.setOwnerSince(zxid, false));
        } else if (uplink == null || connection.isLocal()) {
            connection.setOwnerSince(applier.appended(), false);
        } else {
            connection.setOwnerSince(
                    recordMove(connection.sessionId(), connection.session().timeoutMillis()), true);
        }
    }

    /** Returns the zxid of the transaction. */
    private long recordMove(long sessionId, int timeoutMillis) {
        long zxid = consensus.nextZxid();
        sessions.moveProposed(sessionId, zxid);
        proposeOwn(
                sessionId,
                LoggedTxn.MOVE_CXID,
                OpCode.CREATE_SESSION,
                createSessionBody(timeoutMillis));
        return zxid;
    }

    /**
     * A client has connected to a learner with its session. A leader that is handing over does not
     * answer: the learner asks the next one.
     *
     * @param zabra whether the learner is told the transaction of the move
     */
    void revalidate(Link learner, long sid, QuorumMessage.Revalidate ask, boolean zabra) {
        if (mustWait()) {
            sessions.renew(ask.sessionId());
            waiting.add(learner, ClientRequest.cost(0, 0), () -> moveTo(learner, sid, ask, zabra));
        } else {
            moveTo(learner, sid, ask, zabra);
        }
    }

    private void moveTo(Link learner, long sid, QuorumMessage.Revalidate ask, boolean zabra) {
        if (!isPrimary()) {
            return;
        }
        long sessionId = ask.sessionId();
        if (!sessions.renew(sessionId)) {
            learner.send(new QuorumMessage.Revalidated(sessionId, false));
            return;
        }
        boolean awaitsCommit = sessions.movedTo(sessions.learner(sid), ask);
        long zxid = recordMove(sessionId, ask.timeoutMillis());
        learner.send(
                zabra
                        ? new QuorumMessage.Revalidated(sessionId, true, zxid, awaitsCommit)
                        : new QuorumMessage.Revalidated(sessionId, true));
    }

    /** The leader has answered for the oldest client that has returned to this learner. */
    void revalidated(QuorumMessage.Revalidated answer) {
        ClientHandle connection = sessions.revalidated(answer);
        if (connection == null) {
            return;
        }
        if (answer.zxid() == QuorumMessage.Revalidated.NO_ZXID) {
            moved(connection);
        } else {
            connection.setOwnerSince(answer.zxid(), true);
        }
    }

    // ---- learners

    /**
     * A request that a learner forwarded. Each one except a sync becomes a transaction.
     *
     * @param keeper whether it may have ClickHouse Keeper's writes
     */
    void forwarded(PeerLink learner, long sid, QuorumMessage.Request request, boolean keeper) {
        if (!mustWait(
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
                    new QuorumMessage.Request(sessionId, xid, op, NO_BODY, List.of());
            waiting.add(
                    learner, ClientRequest.cost(0, 0), () -> process(learner, sid, bare, false));
        } else {
            events.limitReached(Limit.FORWARDED, learner.remoteAddress());
            waiting.add(
                    learner,
                    ClientRequest.cost(0, 0),
                    () -> fail(sid, sessionId, xid, ErrorCode.SYSTEMERROR));
        }
    }

    void learnerLost(Link learner) {
        waiting.removeAll(learner);
    }

    private void process(Link learner, long sid, QuorumMessage.Request request, boolean keeper) {
        OpCode op = OpCode.of(request.opCode());
        if (!isPrimary()) {
            return;
        }
        if (op == OpCode.SYNC) {
            barriers.add(learner, sid, consensus);
            return;
        }
        SessionReporter owner = sessions.learner(sid);
        if (op == OpCode.CREATE_SESSION) {
            sessions.openedElsewhere(request, owner);
        }
        preparer.setKeeper(keeper);
        ErrorCode refusal = ErrorCode.UNIMPLEMENTED;
        if (Route.of(op) == Route.ORDERED || op == OpCode.CREATE_SESSION) {
            Prepared made =
                    prepare(
                            new WriteRequest.Indirect(
                                    request.sessionId(),
                                    owner,
                                    request.cxid(),
                                    op,
                                    request.body(),
                                    request.authInfo() == null
                                            ? SERVER_ITSELF
                                            : request.authInfo()));
            if (made.txn() != null) {
                consensus.propose(
                        new QuorumMessage.Proposal(
                                made.txn(), encoder.encode(made.txn(), request.body())));
                return;
            }
            refusal = made.refusal();
        }
        fail(sid, request.sessionId(), request.cxid(), refusal);
    }

    private void fail(long sid, long sessionId, int xid, ErrorCode error) {
        if (isPrimary()) {
            boolean moved =
                    sessions.check(sessionId, sessions.learner(sid)) == ErrorCode.SESSIONMOVED;
            propose(
                    new LoggedTxn(
                            sessionId,
                            xid,
                            consensus.nextZxid(),
                            clock.wallMillis(),
                            Txn.Failed.of(moved ? ErrorCode.SESSIONMOVED : error)));
        }
    }

    // ---- the server's own

    void closeSession(long sessionId) {
        if (mustWait(OpCode.CLOSE_SESSION, sessionId, 0, false)) {
            waiting.add(() -> proposeOwn(sessionId, OpCode.CLOSE_SESSION, NO_BODY));
        } else {
            proposeOwn(sessionId, OpCode.CLOSE_SESSION, NO_BODY);
        }
    }

    void deleteContainer(String path) {
        inOrder(() ->
                proposeOwn(0, OpCode.DELETE_CONTAINER, record(new JuteWriter().writeString(path))));
    }

    void changeMembers(String joining, String leaving, long version) {
        JuteWriter body =
                new JuteWriter()
                        .writeString(joining)
                        .writeString(leaving)
                        .writeString(null)
                        .writeLong(version);
        inOrder(() -> proposeOwn(0, OpCode.RECONFIG, record(body)));
    }

    private static RequestRecord record(JuteWriter body) {
        return RequestRecord.copyOf(body.array(), 0, body.position());
    }

    private void proposeOwn(long sessionId, OpCode op, RequestRecord body) {
        proposeOwn(sessionId, 0, op, body);
    }

    private void proposeOwn(long sessionId, int cxid, OpCode op, RequestRecord body) {
        if (!isPrimary()) {
            return;
        }
        Prepared made =
                prepare(new WriteRequest.Indirect(sessionId, null, cxid, op, body, SERVER_ITSELF));
        if (made.txn() != null) {
            propose(made.txn());
        }
    }

    /**
     * Deletes ephemerals without a session, which some snapshots of other servers have. It uses
     * ordinary transactions, and never edits the tree directly.
     */
    void closeOrphans() {
        List<Long> orphans = new ArrayList<>();
        tree.forEachEphemeralOwner((sessionId, _) -> {
            if (!tree.sessions().containsKey(sessionId)) {
                orphans.add(sessionId);
            }
        });
        orphans.sort(null);
        orphans.forEach(this::closeSession);
    }

    void setAwaitsCopy(boolean awaits) {
        awaitsCopy = awaits;
    }
}
