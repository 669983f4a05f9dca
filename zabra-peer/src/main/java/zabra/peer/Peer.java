package zabra.peer;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;
import zabra.consensus.quorum.MembershipRequest;
import zabra.consensus.zab.Census;
import zabra.peer.ensemble.Ensemble;
import zabra.peer.ensemble.EnsembleInbox;
import zabra.peer.ensemble.MemberOptions;
import zabra.peer.ensemble.MemberView;
import zabra.peer.memory.MemoryBudget;
import zabra.peer.memory.MemoryKind;
import zabra.peer.memory.SharedLimit;
import zabra.peer.output.SharedPieces;
import zabra.tree.DataTree;
import zabra.tree.acl.Acls;
import zabra.tree.prepare.MembershipChanges;
import zabra.tree.prepare.PrepareOptions;
import zabra.tree.prepare.Preparer;
import zabra.tree.session.SessionIds;
import zabra.tree.session.SessionTracker;
import zabra.tree.watch.EventType;
import zabra.tree.watch.Watches;

/**
 * One server, made of a recovered state and its ports: the replica, the parts that all connections
 * share, and the lock between them.
 */
public final class Peer {
    private final DataTree tree;
    private final TreeLock treeLock;
    private final Watches watches;
    private final Replica replica;
    private final Serving serving;
    private final SnapshotSchedule snapshots;
    private final SharedLimit outstanding;
    private final SharedLimit outstandingBytes;
    private final MemoryBudget budget;
    private final SharedPieces pieces;

    /**
     * The ports of a peer.
     *
     * @param clock the time
     * @param journal where transactions are logged
     * @param snapshots where images are saved
     * @param random chooses the times of snapshots
     * @param events gets reports
     */
    public record Ports(
            Clock clock,
            Journal journal,
            SnapshotPort snapshots,
            RandomGenerator random,
            PeerEvents events) {}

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
            Ports ports) {
        this.tree = tree;
        this.treeLock = treeLock;
        this.watches = new Watches(acls, this::fired);
        this.outstanding = new SharedLimit(options.outstandingMax());
        this.outstandingBytes = new SharedLimit(options.outstandingBytesMax());
        this.snapshots = new SnapshotSchedule(ports.snapshots(), options, ports.random());
        this.budget = new MemoryBudget(options.memory());
        this.pieces = new SharedPieces(budget.of(MemoryKind.REPLIES));
        ReadExecutor reads = new ReadExecutor(tree, watches, acls, budget, ports.events());
        Sessions sessions =
                new Sessions(
                        tree,
                        new SessionTracker(options.tickMillis()),
                        new SessionTracker(options.tickMillis()),
                        ensemble == null ? MemberOptions.DEFAULT : ensemble.clients(),
                        new SessionIds(serverId, ports.clock().wallMillis()),
                        ports.clock(),
                        ports.events());
        Preparer preparer =
                new Preparer(
                        tree,
                        sessions,
                        acls,
                        prepareOptions,
                        ports.events()::sequenceNearEnd,
                        ensemble == null ? MembershipChanges.NONE : this::changeMembership);
        this.replica =
                new Replica(
                        tree, treeLock, watches, preparer, ports, options, budget, pieces, reads,
                        sessions, snapshots, ensemble);
        this.serving =
                new Serving(
                        options,
                        ports.clock(),
                        replica,
                        reads,
                        acls,
                        ports.events(),
                        ports.random());
    }

    private MembershipChanges.Decision changeMembership(
            String joining, String leaving, String members, long version, long zxid) {
        return replica.member()
                .changeMembership(new MembershipRequest(joining, leaving, members), version, zxid);
    }

    private void fired(EventType type, int watches) {
        replica.stats().fired(type, watches);
    }

    /**
     * Adds a lane whose connections this peer serves. Only before the replica thread runs.
     *
     * @param wakeUp makes the lane's thread call {@link Lane#onWakeUp} soon
     */
    public Lane newLane(Runnable wakeUp) {
        return newLane(wakeUp, null);
    }

    /**
     * As the other.
     *
     * @param later runs a task on the lane's thread after that has looked at its sockets
     */
    public Lane newLane(Runnable wakeUp, Executor later) {
        Lane lane =
                new Lane(
                        serving.clock(),
                        treeLock,
                        outstanding,
                        outstandingBytes,
                        new LaneMemory(budget, pieces),
                        wakeUp,
                        later,
                        replica::help);
        replica.addLane(lane);
        return lane;
    }

    public DataTree tree() {
        return tree;
    }

    public TreeLock treeLock() {
        return treeLock;
    }

    public Watches watches() {
        return watches;
    }

    public Replica replica() {
        return replica;
    }

    public Serving serving() {
        return serving;
    }

    public SnapshotSchedule snapshots() {
        return snapshots;
    }

    /** Receives what the port to the other servers reports. Only in an ensemble. */
    public EnsembleInbox ensemble() {
        return replica.member().inbox();
    }

    public MemoryBudget budget() {
        return budget;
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
        return replica.mode() != Mode.IDLE;
    }

    /** Whether its clients wait while one leader hands over to another. Any thread. */
    public boolean isHolding() {
        return replica.mode() == Mode.HOLDING;
    }

    /** Whether it has no quorum, and lets clients read. Any thread. */
    public boolean isReadOnly() {
        return replica.mode() == Mode.READ_ONLY;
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
