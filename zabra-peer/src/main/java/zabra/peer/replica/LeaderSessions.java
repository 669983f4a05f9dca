package zabra.peer.replica;

import java.util.List;
import java.util.function.LongConsumer;
import zabra.peer.exchange.ClientHandle;
import zabra.peer.exchange.ClientLease;
import zabra.peer.port.Clock;
import zabra.peer.port.PeerEvents;
import zabra.peer.port.PeerPorts;
import zabra.protocol.JuteReader;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.quorum.SessionTouch;
import zabra.tree.DataTree;
import zabra.tree.session.LongMap;
import zabra.tree.session.SessionReporter;
import zabra.tree.session.SessionTracker;

/**
 * What only a leader or a single server knows about sessions: which server has each one, and when
 * it expires. Replica thread only.
 */
final class LeaderSessions {
    private final SessionTracker tracker;
    private final DataTree tree;
    private final ClientLease lease;
    private final Clock clock;
    private final PeerEvents events;
    private final int tickMillis;

    /** Sessions that are marked as closing, but not closed by a transaction yet. */
    private final ExpiredSessions expired;

    /**
     * Sessions whose timeout has grown, and the move that commits this. Until then, the next leader
     * could expire a client that counts with the longer timeout.
     */
    private final LongMap<Long> timeoutRaised = new LongMap<>();

    /** The learners by their numbers. A learner keeps its sessions when it reconnects. */
    private final LongMap<SessionReporter> learners = new LongMap<>();

    private boolean leads;
    private long leaseRenewedMillis;

    LeaderSessions(
            SessionTracker tracker,
            DataTree tree,
            ClientLease lease,
            PeerPorts ports,
            int tickMillis) {
        this.tickMillis = tickMillis;
        this.tracker = tracker;
        this.tree = tree;
        this.expired = new ExpiredSessions(tree::ephemeralCount);
        this.lease = lease;
        this.clock = ports.clock();
        this.events = ports.events();
    }

    /**
     * This server leads from now on. Every session gets its full timeout, as its last move has
     * recorded it. Only the connection of that move can still write, so it is the first that does.
     */
    void begin() {
        long now = clock.monotonicMillis();
        tree.sessions().forEach((id, timeoutMillis) -> tracker.disown(id, timeoutMillis, now));
        tracker.restart(clock.monotonicMillis());
        leads = true;
    }

    /** This server does not lead any more. Only the history says what becomes of its decisions. */
    void end() {
        leads = false;
        timeoutRaised.clear();
        expired.clear();
        learners.clear();
        tracker.reopenAll();
    }

    /** The learner with that number, as the owner of its sessions. */
    SessionReporter learner(long sid) {
        SessionReporter learner = learners.get(sid);
        if (learner == null) {
            learner = new SessionReporter();
            learner.reported(Long.MIN_VALUE, clock.monotonicMillis());
            learners.put(sid, learner);
        }
        return learner;
    }

    /** A learner without a number gets another one each time that it connects. */
    void learnerLost(long sid) {
        if (sid < 0) {
            learners.remove(sid);
        }
    }

    /** A client of a learner asks for a new session. */
    void openedAt(SessionReporter learner, QuorumMessage.Request request) {
        int timeoutMillis =
                request.body().length() >= Integer.BYTES
                        ? new JuteReader(request.body().bytes()).readInt()
                        : 0;
        long now = clock.monotonicMillis();
        tracker.add(request.sessionId(), timeoutMillis, now);
        tracker.attach(request.sessionId(), learner, timeoutMillis, now);
    }

    /**
     * A client has connected to a learner with its session, which is alive.
     *
     * @return whether it must wait for the commit of the move
     */
    boolean movedTo(SessionReporter learner, long sessionId, int timeoutMillis) {
        boolean raised = raisesTimeout(sessionId, timeoutMillis);
        tracker.attach(sessionId, learner, timeoutMillis, clock.monotonicMillis());
        return raised;
    }

    /**
     * Notes the timeout of a client that returns, and says whether it is more than is committed.
     */
    boolean raisesTimeout(long sessionId, int timeoutMillis) {
        if (timeoutMillis > tracker.get(sessionId).timeoutMillis()) {
            timeoutRaised.put(sessionId, ClientHandle.NOT_YET);
        }
        return timeoutRaised.containsKey(sessionId);
    }

    void moveProposed(long sessionId, long zxid) {
        if (timeoutRaised.containsKey(sessionId)) {
            timeoutRaised.put(sessionId, zxid);
        }
    }

    void moveApplied(long sessionId, long zxid) {
        if (Long.valueOf(zxid).equals(timeoutRaised.get(sessionId))) {
            timeoutRaised.remove(sessionId);
        }
    }

    void closed(long sessionId) {
        timeoutRaised.remove(sessionId);
    }

    /** See {@link zabra.consensus.zab.EnsembleEffects#touched}. */
    void touched(long sid, List<SessionTouch> touches, long askedMillis) {
        SessionReporter learner = learner(sid);
        learner.reported(askedMillis, clock.monotonicMillis());
        for (SessionTouch touch : touches) {
            SessionTracker.Session session = tracker.get(touch.sessionId());
            if (session != null && touch.isUnanswered()) {
                session.extend(clock.monotonicMillis());
            } else if (session != null) {
                session.reportedBy(learner);
            }
        }
    }

    /**
     * The lease is about to be renewed, or to be switched on or off. The time since the last
     * renewal counts against the allowances, but at most {@code safeWaitMillis(0)} of it.
     *
     * @param mayPropose whether the leader has room for the move of a session
     */
    void beforeLeaseRenewal(boolean mayPropose) {
        long now = clock.monotonicMillis();
        extendSilenced(now);
        if (lease.isLimited()) {
            tracker.countWork(now, mayPropose ? safeWaitMillis(0) : 0);
        }
        leaseRenewedMillis = now;
    }

    /**
     * While the leader gets no new lease, no server answers clients. So the leader extends each
     * session whose client may have left.
     *
     * <p>The time since the last renewal decides, and not the age of the lease. On a slow network
     * every lease may be too old for a short session, which would then never expire.
     */
    private void extendSilenced(long nowMillis) {
        long waitedMillis = nowMillis - leaseRenewedMillis;
        if (leads && lease.isLimited() && waitedMillis > safeWaitMillis(0)) {
            tracker.forEach(session -> {
                if (waitedMillis > safeWaitMillis(session.timeoutMillis())) {
                    session.extend(nowMillis);
                }
            });
        }
    }

    /**
     * How long the lease may stay unrenewed before a client may leave. A client stays for at least
     * two lease lengths after the last confirmation, and its pings renew its session meanwhile. The
     * result is shorter, because a confirmation is already old when it arrives.
     */
    private long safeWaitMillis(int sessionTimeoutMillis) {
        return lease.lengthMillis(sessionTimeoutMillis) * 3 / 2;
    }

    /**
     * Marks the sessions whose timeout has passed.
     *
     * @param mayPropose as in {@link #beforeLeaseRenewal}
     */
    void expire(long nowMillis, boolean mayPropose) {
        extendSilenced(nowMillis);
        if (!lease.isLimited()) {
            tracker.countWork(nowMillis, mayPropose ? tickMillis : 0);
        }
        tracker.expire(nowMillis, expired::add);
    }

    /**
     * Closes a few of the expired sessions. Each one is logged only now, because thousands of lines
     * at once would delay the writes.
     */
    void closeExpired(long nowMillis, LongConsumer close) {
        expired.close(
                nowMillis,
                sessionId -> {
                    SessionTracker.Session session = tracker.get(sessionId);
                    events.sessionExpired(sessionId, session == null ? 0 : session.timeoutMillis());
                    close.accept(sessionId);
                });
    }

    /** The time at which {@link #closeExpired} has something to do. */
    long nextCloseMillis() {
        return expired.nextMillis();
    }
}
