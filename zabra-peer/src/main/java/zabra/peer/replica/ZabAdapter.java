package zabra.peer.replica;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import zabra.consensus.quorum.InvalidMembershipException;
import zabra.consensus.quorum.Membership;
import zabra.consensus.quorum.MembershipRequest;
import zabra.consensus.quorum.Memberships;
import zabra.consensus.zab.EnsembleEffects;
import zabra.consensus.zab.Link;
import zabra.consensus.zab.LostLearner;
import zabra.consensus.zab.MembershipRefusedException;
import zabra.consensus.zab.ReplicaQuestions;
import zabra.consensus.zab.Role;
import zabra.consensus.zab.Zab;
import zabra.consensus.zab.ZabOptions;
import zabra.peer.durable.DurableStep;
import zabra.peer.durable.Journal;
import zabra.peer.durable.StepResult;
import zabra.peer.ensemble.Ensemble;
import zabra.peer.ensemble.EnsembleInbox;
import zabra.peer.ensemble.EnsemblePort;
import zabra.peer.ensemble.MemberView;
import zabra.peer.ensemble.PeerLink;
import zabra.peer.ensemble.RareBranch;
import zabra.peer.exchange.ClientLease;
import zabra.peer.port.PeerEvents;
import zabra.protocol.ErrorCode;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.quorum.SessionTouch;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.tree.DataTree;
import zabra.tree.prepare.DigestForecast;
import zabra.tree.prepare.MembershipChanges;

/**
 * Connects the Zab machine with the rest of a server: it passes on what comes from the other
 * servers and from the disk, and does what the machine asks for. Replica thread only, except for
 * {@link #inbox} and {@link #view}.
 */
public final class ZabAdapter implements EnsembleEffects, ReplicaQuestions, LeaderLink {
    private final Replica replica;
    private final KeeperMembers keeper;
    private final DataTree tree;
    private final Journal journal;
    private final Sessions sessions;
    private final Applier applier;
    private final PendingSyncs barriers;
    private final EnsemblePort port;
    private final PeerEvents events;
    private final Zab zab;
    private final long sid;
    private final boolean localSessions;

    private final ReplicaMemory memory;
    private final LeaderInput input;
    private final LeaseWatch leaseWatch;
    private final ClientLease lease;
    private final ZabOptions.Timing timing;

    /** States that were received on links and are not installed yet. */
    private final Map<Link, DataTree> received = new LinkedHashMap<>();

    private final CompletableFuture<Void> resigned = new CompletableFuture<>();
    private final CompletableFuture<Void> left = new CompletableFuture<>();
    private RequestProcessor requests;
    private HeldClients clients;
    private Membership inForce;

    /** Of the last epoch in which this server served. */
    private long leader = -1;

    private boolean started;

    private volatile long failoverTimeoutMillis;
    private volatile MemberView view = MemberView.LOOKING;

    ZabAdapter(Replica replica, ReplicaParts parts, Ensemble ensemble) {
        ZabOptions options = ensemble.options();

        this.replica = replica;
        this.tree = parts.tree();
        this.journal = parts.ports().journal();
        this.sessions = parts.sessions();
        this.applier = parts.applier();
        this.barriers = parts.barriers();
        this.port = ensemble.port();
        this.memory = parts.memory();
        this.lease = parts.lease();
        this.leaseWatch = new LeaseWatch(parts);
        this.timing = options.timing();
        this.events = parts.ports().events();
        this.sid = options.sid();
        this.localSessions = ensemble.clients().localSessions();
        this.inForce = options.membership();
        this.keeper = new KeeperMembers(parts.extensions(), sid, inForce);

        this.zab = new Zab(options, ensemble.state(), this, this);
        this.input = new LeaderInput(zab, memory);
    }

    public Zab zab() {
        return zab;
    }

    void connect(RequestProcessor to, ReplicaParts parts) {
        requests = to;
        clients = new HeldClients(to, parts, this, replica::settle, timing);
    }

    /** See {@link Zab#failoverTimeoutMillis}. Any thread. */
    public long failoverTimeoutMillis() {
        return failoverTimeoutMillis;
    }

    /** The role of this member at the moment. Any thread. */
    public MemberView view() {
        return view;
    }

    // ---- the replica's turn

    void time(long nowMillis) {
        zab.time(nowMillis);
        if (!started) {
            started = true;
            requests.lookForLeader();
            zab.start();
        }
        memory.setWindowBytes(zab.windowBytes());
        clients.time(nowMillis);
        leaseWatch.time(nowMillis);
    }

    /** See {@link LeaderInput#readOn}. */
    void readOn() {
        input.readOn();
    }

    long nextMillis() {
        return Math.min(zab.nextMillis(), clients.nextMillis());
    }

    /** The turn is over. */
    void flush() {
        port.flush();
    }

    /** Completes when leadership is handed over, or if it cannot be. Any thread. */
    public CompletableFuture<Void> resign() {
        replica.execute(zab::resign);
        return resigned;
    }

    /** Completes when this server may stop. Any thread. */
    public CompletableFuture<Void> leave() {
        replica.execute(() -> {
            if (requests.mode() != ServingMode.IDLE) {
                requests.leave();
            }
            zab.leave();
        });
        return left;
    }

    @Override
    public void toLeader(QuorumMessage message) {
        zab.toLeader(message);
    }

    void performed(DurableStep step, StepResult outcome) {
        switch (step) {
            case DurableStep.AcceptedEpoch(long epoch) -> zab.onAcceptedEpochStored(epoch);
            case DurableStep.CurrentEpoch(long epoch) -> zab.onCurrentEpochStored(epoch);
            case DurableStep.Truncate(long zxid, _, _) -> {
                if (outcome.done()) {
                    clients.truncated(zxid);
                }
                if (outcome.reloaded() != null) {
                    replaceTree(outcome.reloaded());
                }
                zab.onTruncated(outcome.done());
            }
            case DurableStep.Install(long zxid, DataTree installed, _, _) -> {
                replaceTree(installed);
                zab.onSnapshotInstalled(zxid);
            }
            case DurableStep.Reload _ -> {
                replaceTree(outcome.reloaded());
                requests.lookForLeader();
                zab.onReloaded();
            }
            case DurableStep.Admit _ -> {
                requests.setAwaitsCopy(false);
                requests.lookForLeader();
                zab.onAdmitted();
            }
            case DurableStep.Belongs _ -> {
                // Nothing waits for it.
            }
        }
    }

    private void replaceTree(DataTree other) {
        if (requests.mode() == ServingMode.READ_ONLY) {
            // Its clients would miss events, or see an older state.
            requests.stopServing();
            applier.postOutput();
        }
        applier.replace(other);
        sessions.matchState();
    }

    // ---- what the machine asks for

    @Override
    public void admit() {
        journal.perform(new DurableStep.Admit());
    }

    @Override
    public void membershipChanged(Memberships now) {
        journal.perform(new DurableStep.Belongs(now));
        if (now.current().version() != inForce.version()) {
            inForce = now.current();
            // The transaction that made the change has to be applied first.
            clients.release("the members have changed");
            replica.settle();
            applier.describeEnsemble(inForce);
        }
        keeper.changed(now.current());
        if (view.serving()) {
            keeper.unheard().forEach(zab::tellVote);
        }
        events.membershipChanged(now);
    }

    /** Decides on a client's request, if this server leads. */
    MembershipChanges.Decision changeMembership(
            MembershipRequest request, long version, long zxid) {
        if (version == MembershipRequest.PROBE_VERSION) {
            return MembershipChanges.Decision.refused(probe(request, zxid));
        }
        try {
            return MembershipChanges.Decision.accepted(zab.change(request, version, zxid).text());
        } catch (MembershipRefusedException e) {
            events.membershipRefused(e.getMessage());
            return MembershipChanges.Decision.refused(
                    switch (e.reason()) {
                        case IN_PROGRESS -> ErrorCode.RECONFIGINPROGRESS;
                        case OTHER_VERSION -> ErrorCode.BADVERSION;
                        case INVALID -> ErrorCode.BADARGUMENTS;
                        case NO_QUORUM -> ErrorCode.NEWCONFIGNOQUORUM;
                    });
        }
    }

    /** See {@link MembershipRequest#PROBE_VERSION}. */
    private ErrorCode probe(MembershipRequest request, long zxid) {
        Membership next;
        try {
            next = request.apply(inForce, zxid);
        } catch (InvalidMembershipException e) {
            return ErrorCode.BADVERSION;
        }
        for (long voter : next.voters()) {
            Optional<String> problem =
                    inForce.isVoter(voter)
                            ? Optional.empty()
                            : port.probe(next.members().get(voter));
            if (problem.isPresent()) {
                problem.filter(why -> !why.equals(EnsemblePort.PROBING))
                        .ifPresent(why ->
                                events.membershipRefused(
                                        "this leader cannot connect to server "
                                                + voter
                                                + " at "
                                                + why));
                return ErrorCode.NEWCONFIGNOQUORUM;
            }
        }
        return ErrorCode.BADVERSION;
    }

    @Override
    public void append(QuorumMessage.Proposal proposal) {
        replica.append(proposal);
        if (requests.mode() == ServingMode.PRIMARY) {
            events.proposed(proposal.txn().length());
        }
    }

    @Override
    public void deliver(long zxid) {
        clients.deliver(zxid);
    }

    @Override
    public void deliverEarly(long zxid) {
        clients.deliverEarly(zxid);
    }

    @Override
    public void reached(long token) {
        barriers.reached(token);
    }

    @Override
    public void vote(long to, Notification notification) {
        port.sendVote(to, keeper.announce(notification));
    }

    @Override
    public void dialVoters() {
        port.dialVoters();
    }

    @Override
    public void dialLeader(long leader) {
        port.dialLeader(leader);
    }

    @Override
    public long sendSnapshot(Link link) {
        replica.stats().sentState();
        ((PeerLink) link).sendSnapshot(tree.image());
        return tree.lastZxid();
    }

    @Override
    public void historySent() {
        replica.stats().sentHistory();
    }

    @Override
    public void nextEpochReserved() {
        events.took(RareBranch.NEXT_EPOCH_RESERVED);
    }

    @Override
    public void locate(Link link, long zxid) {
        port.locate((PeerLink) link, zxid);
    }

    @Override
    public void applyDelivered() {
        clients.applyDelivered();
    }

    @Override
    public boolean dependsOnTree(QuorumMessage.Proposal next) {
        return !(next.decoded().txn() instanceof Txn.Failed);
    }

    @Override
    public boolean fits(QuorumMessage.Proposal next) {
        LoggedTxn txn = next.decoded();
        boolean comparable =
                txn.hasDigest() && tree.digest() != 0 && txn.zxid() > applier.comparableAfter();
        return !comparable || DigestForecast.matches(tree, txn);
    }

    @Override
    public Comparison compareSnapshot(Link link, long committed, long lastLogged, boolean exact) {
        StateComparison comparison =
                new StateComparison(
                        tree, received.get(link), committed, lastLogged, exact, localSessions);
        return new Comparison(comparison.difference(), comparison.containsOwn());
    }

    @Override
    public void leaderRefused(long leader, String why) {
        events.leaderRefused(leader, why);
    }

    @Override
    public void storeAcceptedEpoch(long epoch) {
        journal.perform(new DurableStep.AcceptedEpoch(epoch));
    }

    @Override
    public void storeCurrentEpoch(long epoch) {
        journal.perform(new DurableStep.CurrentEpoch(epoch));
    }

    @Override
    public void truncate(long zxid, boolean savesCopy) {
        boolean reload = tree.lastZxid() > zxid || tree.isUnloaded();
        if (reload) {
            expectState();
        }
        journal.perform(new DurableStep.Truncate(zxid, reload, savesCopy));
    }

    @Override
    public void expectState() {
        clients.expectState();
        if (memory.hasRoomForAnotherTree() || tree.isUnloaded() || tree.lastZxid() <= 0) {
            return;
        }
        requests.stopServing();
        replica.settle();
        applier.unload();
    }

    @Override
    public boolean isUnloaded() {
        return tree.isUnloaded();
    }

    @Override
    public void reload(long lastLogged) {
        journal.perform(new DurableStep.Reload(lastLogged));
    }

    @Override
    public void installSnapshot(Link link, long zxid, boolean containsOwn) {
        DataTree installed = received.remove(link);
        if (installed == null) {
            throw new IllegalStateException("no state was received on " + link);
        }
        boolean exact = applier.comparableAfter() <= zxid;
        journal.perform(new DurableStep.Install(zxid, installed, exact, containsOwn));
    }

    @Override
    public void comparableAfter(long zxid) {
        applier.comparableAfter(zxid);
    }

    @Override
    public void role(Role role) {
        clients.roleChanged(role);
        if (role == Role.LOOKING && !tree.isUnloaded()) {
            requests.lookForLeader();
        }
        show(new MemberView(role, false, zab.leader(), zab.currentEpoch()));
    }

    @Override
    public void leaderRecordsMoves(boolean records) {
        clients.setLeaderRecordsMoves(records);
    }

    @Override
    public void serve(long leader, long epoch) {
        sessions.reportAgain();
        leaseWatch.serving();
        this.leader = leader;
        keeper.unheard().forEach(zab::tellVote);
        clients.serve(leader == sid ? ServingMode.PRIMARY : ServingMode.LEARNER, epoch);
        show(new MemberView(zab.role(), true, leader, epoch));
    }

    @Override
    public boolean acceptsKeeperWrites() {
        return keeper.isSharedWith(leader);
    }

    private void show(MemberView changed) {
        view = changed;
        events.memberChanged(changed, zab.lookingBecause());
    }

    @Override
    public void fromLearner(Link link, long from, QuorumMessage message) {
        switch (message) {
            case QuorumMessage.Request request -> {
                ((PeerLink) link).stats().countRequest();
                requests.forwarded((PeerLink) link, from, request, keeper.isSharedWith(from));
            }
            case QuorumMessage.Revalidate ask -> {
                replica.stats().revalidated();
                requests.revalidate(link, from, ask, zab.isZabra(link));
            }
            default -> throw new IllegalStateException(message + " from learner " + from);
        }
    }

    @Override
    public void touched(long learner, List<SessionTouch> touches) {
        sessions.touched(sessions.learner(learner), touches);
    }

    @Override
    public void leaseRenewed(long confirmedMillis) {
        failoverTimeoutMillis = zab.failoverTimeoutMillis();
        lease.renew(confirmedMillis);
    }

    @Override
    public void failoverTimeoutRaised(long millis) {
        events.failoverTimeoutRaised(millis);
    }

    @Override
    public void diskTooSlow(String why) {
        if (zab.role() == Role.LEADING) {
            events.diskTooSlow(why);
        }
        replica.settle();
        requests.stopServing();
    }

    @Override
    public void handedOverForDisk(String why) {
        events.diskTooSlow(why);
        clients.expectLongWait();
    }

    @Override
    public long clientsCanWaitMillis() {
        return clients.canWaitMillis();
    }

    @Override
    public void leaderSilent() {
        clients.expectLongWait();
    }

    /** The sessions of this learner live until another learner reports them, or they expire. */
    @Override
    public void learnerLost(Link link, LostLearner lost) {
        requests.learnerLost(link);
        sessions.learnerLost(lost.sid());
        events.learnerLost(lost, ((PeerLink) link).remoteAddress());
    }

    @Override
    public void fromLeader(QuorumMessage message) {
        switch (message) {
            case QuorumMessage.Revalidated answer -> requests.revalidated(answer);
            case QuorumMessage.Sync _ -> requests.askedSyncs().answered(applier.delivered());
            default -> throw new IllegalStateException(message + " from the leader");
        }
    }

    @Override
    public List<SessionTouch> takeTouches() {
        return sessions.touches();
    }

    @Override
    public void hold() {
        clients.hold();
    }

    @Override
    public void resigned() {
        resigned.complete(null);
    }

    @Override
    public void left() {
        requests.stopServing();
        left.complete(null);
    }

    /** The membership in a state of another server; empty if the ensemble never agreed on one. */
    private static Optional<Membership> membershipIn(DataTree state) {
        String text = state.ensemble();
        if (text.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(Membership.parse(text));
        } catch (InvalidMembershipException e) {
            // The super user can write anything there, without effect.
            return Optional.empty();
        }
    }

    /** Receives what the port to the other servers reports. */
    public EnsembleInbox inbox() {
        return new ZabInbox(replica, keeper, zab, input, events, this::snapshotReceived);
    }

    private void snapshotReceived(Link link, DataTree state) {
        received.put(link, state);
        zab.onSnapshotReceived(link, membershipIn(state));
        // If the machine wanted the state, it has taken it.
        received.remove(link);
    }
}
