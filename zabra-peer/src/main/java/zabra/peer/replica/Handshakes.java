package zabra.peer.replica;

import java.util.ArrayDeque;
import zabra.peer.access.AccessControl;
import zabra.peer.exchange.ClientHandle;
import zabra.peer.exchange.OpenStep;
import zabra.peer.exchange.ReplicaMessage;
import zabra.peer.limits.Account;
import zabra.peer.limits.Limit;
import zabra.peer.limits.MemoryKind;
import zabra.peer.port.PeerEvents;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.QuorumMessage;
import zabra.tree.DataTree;
import zabra.tree.session.SessionPassword;

/**
 * Decides what becomes of a client's ConnectRequest: it gets a new session, returns to its session,
 * waits for a leader, or is refused. For a return, see "A session has one connection" in
 * docs/internals/zab.md. Replica thread only.
 */
final class Handshakes {
    private static final String UNKNOWN = "it is unknown, expired or closed";

    /** A client that connected while nobody was served. It waits a tick for a leader. */
    private record Early(ReplicaMessage.OpenSession open, long untilMillis) {}

    private final ServingState serving;
    private final Sessions sessions;
    private final PendingSessions pending;
    private final Applier applier;
    private final Proposer proposer;
    private final WaitingRequests waiting;
    private final OwnWrites own;
    private final LeaderLink leader;
    private final DataTree tree;
    private final AccessControl access;
    private final Account sessionBytes;
    private final PeerEvents events;
    private final int tickMillis;
    private final ArrayDeque<Early> early = new ArrayDeque<>();
    private long nowMillis;

    /**
     * @param leader null for a single server
     */
    Handshakes(
            ReplicaParts parts,
            ReplicaOptions options,
            Proposer proposer,
            WaitingRequests waiting,
            OwnWrites own,
            LeaderLink leader) {
        this.serving = parts.serving();
        this.sessions = parts.sessions();
        this.pending = sessions.pending();
        this.applier = parts.applier();
        this.proposer = proposer;
        this.waiting = waiting;
        this.own = own;
        this.leader = leader;
        this.tree = parts.tree();
        this.access = parts.shared().access();
        this.sessionBytes = parts.memory().budget().of(MemoryKind.SESSIONS);
        this.events = parts.ports().events();
        this.tickMillis = options.tickMillis();
    }

    /** A turn of the replica begins at this monotonic time. */
    void time(long millis) {
        nowMillis = millis;
        while (!early.isEmpty() && early.getFirst().untilMillis() <= millis) {
            early.removeFirst().open().connection().abort();
        }
        if (serving.mode() == ServingMode.LEARNER) {
            pending.takeCaughtUp(tree.lastZxid(), this::answerBeforeLogin);
        }
    }

    void open(ReplicaMessage.OpenSession asked) {
        ReplicaMessage.OpenSession open = withAllowedTimeout(asked);
        if (open.sessionId() != 0
                && leader != null
                && leader.isDelayed()
                && isPasswordRight(open)) {
            // Until this server has caught up, it may have to turn the client away.
            sessions.reports().addUnanswered(open.sessionId(), open.timeoutMillis());
        }
        if (open.sessionId() != 0 && leader != null && waiting.mustWait()) {
            // The owner must change with the transaction that records it. Meanwhile the session
            // must not expire.
            if (isPasswordRight(open)) {
                sessions.extend(open.sessionId());
            }
            waiting.add(() -> admit(withAllowedTimeout(open)));
        } else {
            admit(open);
        }
    }

    private ReplicaMessage.OpenSession withAllowedTimeout(ReplicaMessage.OpenSession open) {
        // After its login, a client counts on the timeout in its ConnectResponse.
        int askedMillis =
                open.step() == OpenStep.AFTER_LOGIN
                        ? open.connection().timeoutBeforeLoginMillis()
                        : open.timeoutMillis();
        return open.withTimeout(proposer.timeoutMillis(open.sessionId(), askedMillis));
    }

    /** The server has begun to serve. */
    void admitWaiting() {
        for (int left = early.size(); left > 0; left--) {
            open(early.removeFirst().open());
        }
    }

    /** Whether a client that connects now gets a decision, and need not wait for a leader. */
    boolean admitsClients() {
        ServingMode mode = serving.mode();
        return mode == ServingMode.LEARNER || mode == ServingMode.READ_ONLY || proposer.isPrimary();
    }

    private void admit(ReplicaMessage.OpenSession open) {
        ServingMode mode = serving.mode();
        ClientHandle connection = open.connection();
        boolean isNew = open.sessionId() == 0;
        if (!admitsClients()) {
            early.add(new Early(open, nowMillis + tickMillis));
        } else if (!isNew && (connection.isGone() || connection.isAborted())) {
            // It must not take the session from a connection that the client has made since.
            return;
        } else if (!isNew
                && open.step() != OpenStep.BEFORE_LOGIN
                && !access.mayResumeSession(connection.identities())) {
            // The lane has decided under older rules.
            connection.abort();
        } else if (open.step() == OpenStep.AFTER_LOGIN
                && connection.wasReadOnlyBeforeLogin() != (mode == ServingMode.READ_ONLY)) {
            // The mode has changed during the login. Only a new ConnectResponse can say so.
            connection.abort();
        } else if (isNew && sessionBytes.isFull()) {
            events.limitReached(Limit.SESSIONS, connection.remoteAddress());
            connection.abort();
        } else if (!hasApplied(open.lastZxidSeen())) {
            events.clientAhead(connection.remoteAddress(), open.lastZxidSeen(), tree.lastZxid());
            connection.abort();
        } else if (mode == ServingMode.READ_ONLY) {
            openForReading(open);
        } else if (isNew) {
            openNew(open);
        } else {
            reopen(open, mode);
        }
    }

    /**
     * Whether the tree has all that a client has seen. A ZooKeeper leader also shows the start of
     * its epoch, which is no transaction, and stands for all transactions of the earlier epochs.
     * This server has applied those when it has served in that epoch or a later one. The epoch on
     * its disk would not prove that, because the log may be lost.
     */
    private boolean hasApplied(long seen) {
        return seen <= tree.lastZxid()
                || (Zxid.counter(seen) == 0 && Zxid.epoch(seen) <= serving.epoch());
    }

    private static boolean isPasswordRight(ReplicaMessage.OpenSession open) {
        return SessionPassword.matches(open.sessionId(), open.password());
    }

    /** Only local sessions: a global one could expire without this server knowing. */
    private void openForReading(ReplicaMessage.OpenSession open) {
        sessions.endIfExpiredLocal(open.sessionId());
        boolean isNew = open.sessionId() == 0;
        if (open.readOnly()
                && (isNew || (sessions.isLocal(open.sessionId()) && isPasswordRight(open)))) {
            long sessionId = isNew ? sessions.nextId() : open.sessionId();
            if (open.step() == OpenStep.BEFORE_LOGIN) {
                sessions.awaitLogin(open, true);
            } else {
                sessions.attach(sessionId, true, open);
            }
            pending.answer(open, sessionId, true);
        } else {
            open.connection().abort();
        }
    }

    // ---- new sessions

    private void openNew(ReplicaMessage.OpenSession open) {
        long sessionId = sessions.nextId();
        boolean local = sessions.options().localSessions();
        sessions.attach(sessionId, local, open);
        if (local) {
            pending.answer(open, sessionId, false);
        } else {
            pending.awaitCreation(sessionId, open);
            createInOrder(sessionId, open.timeoutMillis());
        }
    }

    private void createInOrder(long sessionId, int timeoutMillis) {
        waiting.inOrder(() -> create(sessionId, timeoutMillis));
    }

    /** Asks for the transaction that makes a session global. */
    void create(long sessionId, int timeoutMillis) {
        pending.creating(sessionId, timeoutMillis);
        if (serving.mode() == ServingMode.LEARNER) {
            leader.createSession(sessionId, timeoutMillis);
        } else {
            own.createSession(sessionId, timeoutMillis);
        }
    }

    /** Asks the new leader for the sessions that the old one has not created. */
    void createAgain() {
        pending.creating().forEach(this::createInOrder);
    }

    // ---- clients that return

    private void reopen(ReplicaMessage.OpenSession open, ServingMode mode) {
        long sessionId = open.sessionId();
        sessions.endIfExpiredLocal(sessionId);
        boolean local = sessions.isLocal(sessionId);
        boolean known = isOpen(sessionId);
        if (!isPasswordRight(open)) {
            // The present connection stays, because a wrong password must not disconnect it.
            pending.refuse(open, known ? "the password is wrong" : UNKNOWN);
        } else if (open.step() == OpenStep.BEFORE_LOGIN) {
            if (local || mode != ServingMode.LEARNER || (known && !leader.isDelayed())) {
                answerBeforeLogin(open);
            } else {
                // The link may still hold the creation or the end of the session. REVALIDATE would
                // move it.
                leader.sync(0, pending.awaitCatchUp(open));
            }
        } else if (open.connection().isOvertaken(sessions.find(sessionId), 0)) {
            open.connection().abort();
        } else if (local) {
            move(open, /* local= */ true, /* awaitsCommit= */ false);
            findOwnerSince(open.connection());
        } else if (mode == ServingMode.LEARNER) {
            // Only the leader knows, because this server's state may be behind.
            sessions.disconnect(sessionId);
            pending.revalidate(open);
            leader.revalidate(sessionId, open.timeoutMillis());
        } else if (known) {
            // A single server records no moves: its clients reconnect after a restart.
            move(
                    open,
                    false,
                    leader != null
                            && sessions.leader().raisesTimeout(sessionId, open.timeoutMillis()));
            findOwnerSince(open.connection());
        } else {
            refuseWhenConfirmed(open);
        }
    }

    /**
     * A leader that has been replaced does not know what its successor has created or renewed. A
     * refusal ends the session for its client, so a quorum must first confirm the leader.
     */
    private void refuseWhenConfirmed(ReplicaMessage.OpenSession open) {
        if (leader == null) {
            pending.refuse(open, UNKNOWN);
            return;
        }
        if (!pending.awaitRefusal(open)) {
            open.connection().abort();
            return;
        }
        Runnable confirmed = () -> pending.refusalConfirmed(open, UNKNOWN);
        if (proposer.isPrimary()) {
            proposer.sync(confirmed);
        } else {
            leader.sync(0, _ -> confirmed.run());
        }
    }

    private boolean isOpen(long sessionId) {
        return sessions.isAlive(sessionId) && !pending.isOpening(sessionId);
    }

    /** Tells the client whether its session is alive, and leaves the session with its owner. */
    private void answerBeforeLogin(ReplicaMessage.OpenSession open) {
        long sessionId = open.sessionId();
        boolean local = sessions.isLocal(sessionId);
        if (!local && !isOpen(sessionId)) {
            refuseWhenConfirmed(open);
            return;
        }
        sessions.awaitLogin(open, false);
        pending.answer(open, sessionId, false);
    }

    /** The leader has answered for the oldest client that has returned to this learner. */
    void revalidated(QuorumMessage.Revalidated answer) {
        ReplicaMessage.OpenSession open = pending.revalidated(answer.sessionId());
        if (open.connection().isAborted()) {
            return;
        }
        if (!answer.valid()) {
            refuseWhenConfirmed(open);
            return;
        }
        boolean recorded = answer.zxid() != QuorumMessage.Revalidated.NO_ZXID;
        // The moves before this one are counted only when this one is logged.
        boolean awaitsCount =
                open.step() == OpenStep.AFTER_LOGIN
                        && recorded
                        && answer.zxid() > applier.appended();
        move(open, false, answer.awaitsCommit() || awaitsCount);
        if (!recorded) {
            findOwnerSince(open.connection());
        } else {
            open.connection().setOwnerSince(answer.zxid(), true);
        }
    }

    /** Asks the new leader about the clients for which the old one has not answered. */
    void revalidateAgain() {
        pending.takeRevalidating().forEach(this::open);
    }

    /**
     * This server has rejoined the same leader. Closes the connections of the clients for which the
     * leader has not answered, because asking again would renew their sessions at each rejoin. A
     * live client tries again.
     */
    void abortReturning() {
        pending.takeRevalidating().forEach(open -> open.connection().abort());
    }

    private void move(ReplicaMessage.OpenSession open, boolean local, boolean awaitsCommit) {
        sessions.disconnect(open.sessionId());
        open.connection().setOwnerSince(ClientHandle.NOT_YET, false);
        sessions.attach(open.sessionId(), local, open);
        if (awaitsCommit) {
            pending.awaitMove(open);
        } else {
            pending.answerMoved(open);
        }
    }

    /** Finds out where the writes of the session's older connections end. */
    private void findOwnerSince(ClientHandle connection) {
        if (serving.mode() == ServingMode.LEARNER) {
            sessions.countMove(connection.sessionId());
            leader.sync(connection.sessionId(), zxid -> connection.setOwnerSince(zxid, false));
        } else if (leader == null || connection.isLocal()) {
            sessions.countMove(connection.sessionId());
            connection.setOwnerSince(applier.appended(), false);
        } else {
            connection.setOwnerSince(
                    own.moveSession(connection.sessionId(), connection.session().timeoutMillis()),
                    true);
        }
    }
}
