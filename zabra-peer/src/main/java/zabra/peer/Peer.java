package zabra.peer;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import zabra.consensus.zab.Census;
import zabra.peer.access.AccessControl;
import zabra.peer.connection.ConnectionContext;
import zabra.peer.connection.Lane;
import zabra.peer.ensemble.Ensemble;
import zabra.peer.ensemble.EnsembleInbox;
import zabra.peer.ensemble.MemberView;
import zabra.peer.exchange.ClientLease;
import zabra.peer.exchange.EventGate;
import zabra.peer.exchange.Extensions;
import zabra.peer.exchange.SharedState;
import zabra.peer.exchange.TreeLock;
import zabra.peer.limits.MemoryBudget;
import zabra.peer.limits.MemoryKind;
import zabra.peer.load.Accounting;
import zabra.peer.output.SharedPieces;
import zabra.peer.port.Clock;
import zabra.peer.port.PeerPorts;
import zabra.peer.replica.Replica;
import zabra.peer.replica.ServingMode;
import zabra.peer.stats.ReplicaStats;
import zabra.peer.tenant.TenantLimits;
import zabra.tree.DataTree;
import zabra.tree.acl.Acls;
import zabra.tree.prepare.PrepareOptions;
import zabra.tree.watch.Watches;

/**
 * One server, made of a recovered state and its ports: the replica, the parts that all connections
 * share, and the lock between them.
 */
public final class Peer {
    private final SharedState shared;
    private final Replica replica;
    private final ConnectionThrottle throttle;
    private final ConnectionContext connections;
    private final List<Lane> lanes = new CopyOnWriteArrayList<>();

    /**
     * @param tree as recovered from disk
     * @param serverId the high byte of session ids; 1 for a single server
     * @param ensemble null for a single server
     */
    public Peer(
            DataTree tree,
            TreeLock treeLock,
            Acls acls,
            PeerOptions options,
            PrepareOptions prepareOptions,
            int serverId,
            Ensemble ensemble,
            PeerPorts ports) {
        ReplicaStats stats = new ReplicaStats();
        MemoryBudget budget = new MemoryBudget(options.memory());
        SharedPieces pieces =
                new SharedPieces(
                        budget.of(MemoryKind.REPLIES), budget.limits().replyCacheBytesMax());
        AccessControl access = new AccessControl(acls, options.memory().budgetBytes());
        EventGate eventGate = new EventGate(access, options.memory().budgetBytes());
        Watches watches = new Watches(acls, stats::fired, eventGate::passes);
        Clock clock = ports.clock();
        ClientLease lease =
                new ClientLease(
                        ensemble == null ? 0 : ensemble.options().timing().leaseMinMillis());
        shared =
                new SharedState(
                        tree,
                        treeLock,
                        watches,
                        acls,
                        budget,
                        pieces,
                        lease,
                        Accounting.of(options.memory().budgetBytes(), clock.monotonicMillis()),
                        new SharedState.Restrictions(new TenantLimits(), access, eventGate),
                        new Extensions(options.extensions(), ensemble == null));
        replica =
                new Replica(
                        shared,
                        ports,
                        stats,
                        options.replica(),
                        prepareOptions,
                        serverId,
                        ensemble);
        throttle =
                new ConnectionThrottle(options.throttle(), ports.random(), clock.monotonicMillis());
        connections =
                new ConnectionContext(
                        shared,
                        ports,
                        replica,
                        options.requests(),
                        options.admission(),
                        request ->
                                throttle.admit(request.sessionId() != 0, clock.monotonicMillis()));
    }

    /**
     * Adds a lane whose connections this peer serves. Only before the replica thread runs.
     *
     * @param wakeUp makes the lane's thread call {@link Lane#onWakeUp} soon
     */
    public Lane newLane(Runnable wakeUp) {
        return newLane(wakeUp, null);
    }

    /** The same, with the timer that {@link Lane} uses for deferred work. */
    public Lane newLane(Runnable wakeUp, Lane.Timer timer) {
        Lane lane = new Lane(connections, wakeUp, timer);
        replica.addLane(lane.mailbox());
        lanes.add(lane);
        return lane;
    }

    /**
     * Applies other limits. The tick, the extensions and the size of the memory budget must stay.
     * Any thread.
     */
    public void change(PeerOptions options, int txnBytesMax) {
        replica.change(options.replica(), txnBytesMax);
        shared.budget().change(options.memory());
        connections.change(options.requests(), options.admission());
        throttle.change(options.throttle());
    }

    public List<Lane> lanes() {
        return List.copyOf(lanes);
    }

    public Accounting accounting() {
        return shared.accounting();
    }

    public TenantLimits limits() {
        return shared.limits();
    }

    public AccessControl access() {
        return shared.access();
    }

    public Extensions extensions() {
        return shared.extensions();
    }

    public DataTree tree() {
        return shared.tree();
    }

    public TreeLock treeLock() {
        return shared.treeLock();
    }

    public Acls acls() {
        return shared.acls();
    }

    public Watches watches() {
        return shared.watches();
    }

    public Replica replica() {
        return replica;
    }

    public ConnectionContext connections() {
        return connections;
    }

    public ConnectionThrottle throttle() {
        return throttle;
    }

    /** Asks the tree under the read side of its lock. Any thread. */
    public <T> T readTree(Function<DataTree, T> question) {
        return treeLock().read(() -> question.apply(tree()));
    }

    /** See {@link SharedState#listEphemerals}. Any thread. */
    public List<String> listEphemerals(long sessionId) {
        return shared.listEphemerals(sessionId);
    }

    /** Receives what the port to the other servers reports. Only in an ensemble. */
    public EnsembleInbox ensemble() {
        return replica.member().inbox();
    }

    public ClientLease lease() {
        return shared.lease();
    }

    public MemoryBudget budget() {
        return shared.budget();
    }

    /** The followers of this member. Only in an ensemble. Replica thread. */
    public Census census() {
        return replica.member().zab().census();
    }

    /** The role of this member at the moment. Only in an ensemble. Any thread. */
    public MemberView view() {
        return replica.member().view();
    }

    /** Whether it serves clients. Any thread. */
    public boolean isServing() {
        return replica.mode() != ServingMode.IDLE;
    }

    /** Whether its clients wait for the next leader. Any thread. */
    public boolean isHolding() {
        return replica.mode() == ServingMode.HOLDING;
    }

    /** Whether it has no quorum, and lets clients read. Any thread. */
    public boolean isReadOnly() {
        return replica.mode() == ServingMode.READ_ONLY;
    }

    /**
     * The first step of stopping: hands leadership over, if it has it, to an up-to-date follower,
     * and follows that one. Clients are still served. Any thread.
     *
     * @return completes when this is done or cannot be done; the replica thread must run. Completes
     *     at once for a single server
     */
    public CompletableFuture<Void> resign() {
        return replica.member() == null
                ? CompletableFuture.completedFuture(null)
                : replica.member().resign();
    }

    /**
     * The last step of stopping, when the clients are gone. Proposals are still answered, and
     * nothing else. If the server still leads, it leaves in favour of an up-to-date follower. Any
     * thread.
     *
     * @return completes when the server may stop; the replica thread must run. Completes at once
     *     for a single server
     */
    public CompletableFuture<Void> leave() {
        return replica.member() == null
                ? CompletableFuture.completedFuture(null)
                : replica.member().leave();
    }
}
