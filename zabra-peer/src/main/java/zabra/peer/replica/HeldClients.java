package zabra.peer.replica;

import zabra.consensus.zab.Role;
import zabra.consensus.zab.ZabOptions;
import zabra.peer.ensemble.RareBranch;

/**
 * Keeps clients connected from one leader to the next, in a handover or an election. Replica thread
 * only.
 *
 * <p>When this server serves in a new epoch, it has every transaction of earlier epochs that will
 * ever be committed. Applying them answers their requests. The other requests are submitted again.
 * Clients keep reading meanwhile, so nothing is applied before it is known to be committed.
 */
final class HeldClients {
    /**
     * Clients are better off at another server if this one finds no leader for so long, or for a
     * tick.
     */
    private static final int ELECTION_MILLIS_MIN = 2_000;

    private static final long NOTHING = -1;

    private final RequestProcessor requests;
    private final ReplicaParts parts;
    private final Applier applier;
    private final LeaderLink leader;
    private final Runnable settle;
    private final long electionMillis;
    private final long totalMillis;

    private long sinceMillis;
    private boolean looking;

    /** Whether ZooKeeper would keep its clients until syncLimit, because it would not elect. */
    private boolean longWait;

    /** The last epoch in which requests were submitted. */
    private long epoch;

    /** The end of the history that is delivered, but may still be removed. */
    private long uncommitted = NOTHING;

    /** Whether the leader of that epoch made a transaction of each move of a session. */
    private boolean movesRecorded;

    /**
     * @param settle applies and answers everything that is due
     */
    HeldClients(
            RequestProcessor requests,
            ReplicaParts parts,
            LeaderLink leader,
            Runnable settle,
            ZabOptions.Timing timing) {
        this.requests = requests;
        this.parts = parts;
        this.leader = leader;
        this.settle = settle;
        applier = parts.applier();
        electionMillis = Math.max(ELECTION_MILLIS_MIN, timing.tickMillis());
        totalMillis = Math.max(electionMillis, timing.syncMillis());
    }

    private boolean isHolding() {
        return requests.mode() == ServingMode.HOLDING;
    }

    /** The leader is gone, or has handed over. */
    void hold() {
        if (requests.mode() == ServingMode.PRIMARY || requests.mode() == ServingMode.LEARNER) {
            sinceMillis = parts.ports().clock().monotonicMillis();
            requests.hold(epoch);
            settle.run();
            if (!movesRecorded) {
                release(
                        "the last leader ran an older release, which does not say whether a session"
                                + " has moved");
            }
        }
    }

    /** The role ends because of a pause or a slow disk. */
    void expectLongWait() {
        longWait = true;
    }

    /** See {@link zabra.consensus.zab.ReplicaQuestions#clientsCanWaitMillis}. */
    long canWaitMillis() {
        long[] least = {Long.MAX_VALUE};
        if (!parts.memory().isDiskBehind()) {
            // A client gives up its connection after two thirds of its timeout.
            parts.sessions()
                    .forEachConnection(connection -> {
                        long millis =
                                Math.min(
                                        totalMillis, connection.session().timeoutMillis() * 2L / 3);
                        least[0] = Math.min(least[0], millis);
                    });
        }
        return least[0];
    }

    void setLeaderRecordsMoves(boolean records) {
        movesRecorded = records;
    }

    /** Without a lease, clients are kept only through a handover. */
    void roleChanged(Role role) {
        looking = role == Role.LOOKING;
        if (looking && parts.lease().isLimited()) {
            hold();
        }
        requests.askedSyncs().clear();
        if (isHolding()) {
            if (looking && !parts.lease().isLimited()) {
                release("the handover has failed");
            }
        } else if (requests.mode() != ServingMode.IDLE) {
            requests.stopServing();
            deliverUncommitted();
        }
    }

    /** This server is part of an established epoch. */
    void serve(ServingMode mode, long newEpoch) {
        longWait = false;
        deliverUncommitted();
        // The leader checks new requests against the tree, so the tree must have all its
        // transactions.
        settle.run();
        if (isHolding() && newEpoch == epoch) {
            // This leader may have proposed held requests. It commits them before it answers a
            // sync.
            parts.ports().events().took(RareBranch.SAME_EPOCH_REJOINED);
            requests.askedSyncs()
                    .ask(
                            leader,
                            0,
                            _ -> {
                                settle.run();
                                if (requests.mode() != ServingMode.LEAVING) {
                                    resume(ServingMode.LEARNER);
                                }
                            });
        } else {
            epoch = newEpoch;
            resume(mode);
        }
    }

    private void resume(ServingMode mode) {
        applier.closeUnrecordedMoves();
        requests.serve(mode);
    }

    // ---- the history of the next leader

    void deliver(long zxid) {
        uncommitted = NOTHING;
        applier.deliver(zxid);
    }

    void deliverEarly(long zxid) {
        uncommitted = zxid;
        if (requests.mode() == ServingMode.IDLE || requests.mode() == ServingMode.READ_ONLY) {
            deliverUncommitted();
        } else if (parts.memory().isTreeBehind()) {
            release("this server has missed too many transactions");
        }
    }

    void truncated(long zxid) {
        uncommitted = Math.min(uncommitted, zxid);
        applier.truncate(zxid);
    }

    /** Applies all that is delivered. Clients must not see it if it may still be removed. */
    void applyDelivered() {
        if (uncommitted > parts.tree().lastZxid()) {
            release("the synchronization needs uncommitted transactions in the tree");
        }
        settle.run();
    }

    /** Watches would miss the changes between the two states. */
    void expectState() {
        if (isHolding()) {
            parts.ports().events().took(RareBranch.TREE_REPLACED_WHILE_HOLDING);
        }
        release("this server gets a snapshot from the leader");
    }

    private void deliverUncommitted() {
        if (uncommitted != NOTHING) {
            deliver(uncommitted);
        }
    }

    // ---- giving up

    /** Disconnects the clients, if they are held. */
    void release(String why) {
        if (isHolding()) {
            parts.ports().events().clientsDisconnected(why);
            if (looking) {
                requests.stopWaitingForLeader();
            } else {
                requests.stopServing();
            }
        }
        deliverUncommitted();
    }

    void time(long nowMillis) {
        if (nowMillis >= nextMillis()) {
            release("no leader for " + (nowMillis - sinceMillis) + " ms");
        }
    }

    long nextMillis() {
        return isHolding()
                ? sinceMillis + (looking && !longWait ? electionMillis : totalMillis)
                : Long.MAX_VALUE;
    }
}
