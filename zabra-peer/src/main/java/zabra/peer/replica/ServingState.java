package zabra.peer.replica;

import zabra.consensus.zab.Role;
import zabra.peer.ensemble.Ensemble;
import zabra.peer.ensemble.RareBranch;
import zabra.peer.exchange.ClientLease;
import zabra.peer.port.Clock;
import zabra.peer.port.PeerEvents;
import zabra.peer.port.PeerPorts;

/**
 * Decides whether and how this server serves clients. Only this class changes the {@link
 * ServingMode}, by the table in {@link ServingEvent}, and only it disconnects all clients. Replica
 * thread only, except for {@link #mode}.
 *
 * <p>Clients are <i>held</i> from one leader to the next: they stay connected and may read. When
 * this server serves in a new epoch, it has every earlier transaction that will ever be committed.
 * Applying them answers their requests. The other requests are submitted again.
 */
final class ServingState {
    /**
     * The shortest wait for a leader, before held clients are disconnected or reads are allowed.
     */
    private static final int ELECTION_MILLIS_MIN = 2_000;

    /**
     * The longest usual session timeout. Under a higher syncLimit, nothing else would end the wait
     * of a local session, which needs no lease.
     */
    private static final int HOLD_TICKS_MAX = 20;

    private static final long NEVER = Long.MAX_VALUE;

    private final Clock clock;
    private final PeerEvents events;
    private final ClientLease lease;
    private final boolean readOnlyAllowed;
    private final long electionMillis;
    private final long holdMillisMax;
    private ReplicaParts parts;
    private Requests requests;

    private volatile ServingMode mode;
    private boolean looking;

    /** A server that must copy its data first has nothing to show in read-only mode. */
    private boolean awaitsCopy;

    private long readOnlyAtMillis = NEVER;

    /** The last epoch in which this server submitted requests. */
    private long epoch;

    private long heldSinceMillis;

    /** Whether ZooKeeper would keep its clients until syncLimit, because it would not elect. */
    private boolean longWait;

    private long resumedMicros = Long.MIN_VALUE;
    private long nowMillis;
    private long nowMicros;

    /**
     * @param ensemble null for a single server
     */
    ServingState(PeerPorts ports, ClientLease lease, int tickMillis, Ensemble ensemble) {
        this.clock = ports.clock();
        this.events = ports.events();
        this.lease = lease;
        boolean alone = ensemble == null;
        mode = alone ? ServingMode.PRIMARY : ServingMode.IDLE;
        readOnlyAllowed = !alone && ensemble.clients().readOnly();
        awaitsCopy = !alone && ensemble.state().abstention().isPresent();
        electionMillis = Math.max(ELECTION_MILLIS_MIN, tickMillis);
        long syncMillis = alone ? 0 : ensemble.options().timing().syncMillis();
        holdMillisMax =
                Math.max(electionMillis, Math.min(syncMillis, (long) HOLD_TICKS_MAX * tickMillis));
    }

    /** Once, before the first event. The parts are made later, because they read the mode. */
    void connect(ReplicaParts replicaParts, Requests replicaRequests) {
        parts = replicaParts;
        requests = replicaRequests;
    }

    /** Any thread. */
    ServingMode mode() {
        return mode;
    }

    boolean isHolding() {
        return mode == ServingMode.HOLDING;
    }

    /** The last epoch in which this server submitted requests. */
    long epoch() {
        return epoch;
    }

    /** When held requests were last submitted again. Until then they waited for a leader. */
    long resumedMicros() {
        return resumedMicros;
    }

    // ---- transitions

    /** Makes the transition that the table has for this event, if there is one. */
    void on(ServingEvent event) {
        event.after(mode).ifPresent(this::enter);
    }

    private void enter(ServingMode next) {
        readOnlyAtMillis = NEVER;
        switch (next) {
            case PRIMARY, LEARNER -> serve(next);
            case HOLDING -> hold();
            case READ_ONLY -> {
                mode = next;
                requests.handshakes().admitWaiting();
            }
            case LEAVING -> mode = next;
            case IDLE -> disconnectAll();
        }
    }

    private void serve(ServingMode next) {
        if (mode == ServingMode.READ_ONLY) {
            events.took(RareBranch.READ_ONLY_UNTIL_ESTABLISHED);
            // These clients had read-only sessions of this server. They reconnect for real ones.
            disconnectAll();
        }
        boolean held = isHolding();
        longWait = false;
        if (held) {
            parts.applier().closeUnrecordedMoves();
        }
        mode = next;
        if (next == ServingMode.PRIMARY) {
            parts.sessions().matchTree();
            parts.leaderSessions().begin();
            requests.own().closeOrphans();
            requests.own().lookForProposedId();
        }
        if (held) {
            resumedMicros = nowMicros;
            requests.handshakes().createAgain();
            requests.clients().submitAgain();
            // The writes of a session's older connection must precede its move.
            requests.handshakes().revalidateAgain();
        }
        requests.handshakes().admitWaiting();
    }

    private void hold() {
        mode = ServingMode.HOLDING;
        heldSinceMillis = clock.monotonicMillis();
        requests.waiting().processAll();
        parts.barriers().abandon();
        parts.applier().applyAll();
        forgetProposals();
    }

    /** No client learns what happened to its open requests. */
    private void disconnectAll() {
        mode = ServingMode.IDLE;
        requests.waiting().processAll();
        parts.barriers().abandon();
        parts.applier().abandon();
        parts.sessions().disconnectAll();
        forgetProposals();
    }

    /** The role has ended. The next leader may drop what this server has proposed or asked for. */
    private void forgetProposals() {
        requests.proposer().reset();
        parts.leaderSessions().end();
        parts.sessions().forgetUncreated();
    }

    // ---- what leads to an event

    /** Disconnects the clients if they are held, and logs why. */
    void stopHolding(String why) {
        if (!isHolding()) {
            return;
        }
        events.clientsDisconnected(why);
        // The time of the running election counts for read-only mode.
        long readOnlyAt = looking ? readOnlyAtMillis : NEVER;
        on(ServingEvent.STOP_HOLDING);
        readOnlyAtMillis = readOnlyAt;
    }

    /**
     * Consensus has begun this role. That disconnects all clients that are not held. Without a
     * lease, clients are held only in a handover.
     */
    void roleChanged(Role role) {
        looking = role == Role.LOOKING;
        if (looking && lease.isLimited()) {
            on(ServingEvent.LOSE_LEADER);
        } else if (looking) {
            stopHolding("the handover has failed");
        }
        on(ServingEvent.CHANGE_ROLE);
        if (looking && !parts.tree().isUnloaded()) {
            startReadOnlyTimer();
        }
    }

    /** This server is part of an established epoch, and all that was delivered is committed. */
    void established(long newEpoch, boolean leads) {
        parts.applier().commitDelivered();
        // A leader checks new requests against its tree, which must have all transactions.
        parts.applier().applyAll();
        if (isHolding() && newEpoch == epoch) {
            // This leader may have proposed held requests. It commits them before it answers a
            // sync.
            events.took(RareBranch.SAME_EPOCH_REJOINED);
            requests.leader()
                    .sync(
                            0,
                            _ -> {
                                parts.applier().applyAll();
                                requests.handshakes().abortReturning();
                                on(ServingEvent.FOLLOW);
                            });
        } else {
            epoch = newEpoch;
            on(leads ? ServingEvent.LEAD : ServingEvent.FOLLOW);
        }
    }

    /** The role ends because of a pause or a slow disk, so clients are held for longer. */
    void expectLongWait() {
        longWait = true;
    }

    /** This server has a tree and no leader. After a while clients may read, if this is allowed. */
    void startReadOnlyTimer() {
        if (readOnlyAllowed && !awaitsCopy) {
            readOnlyAtMillis = nowMillis + electionMillis;
        }
    }

    /** This server has dropped its data. */
    void awaitCopy() {
        awaitsCopy = true;
        readOnlyAtMillis = NEVER;
    }

    /** This server may vote with the data that it has. */
    void admitted() {
        awaitsCopy = false;
        startReadOnlyTimer();
    }

    /** A turn of the replica begins at this monotonic time. */
    void time(long millis, long micros) {
        nowMillis = millis;
        nowMicros = micros;
        if (millis >= nextMillis()) {
            stopHolding("no leader for " + (millis - heldSinceMillis) + " ms");
        } else if (millis >= readOnlyAtMillis) {
            on(ServingEvent.ALLOW_READS);
        }
    }

    /** When held clients are disconnected, because they are better off at another server. */
    long nextMillis() {
        return isHolding()
                ? heldSinceMillis + (looking && !longWait ? electionMillis : holdMillisMax)
                : NEVER;
    }
}
