package zabra.peer.replica;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import zabra.consensus.quorum.Memberships;
import zabra.consensus.zab.Abstention;
import zabra.consensus.zab.EnsembleEffects;
import zabra.consensus.zab.Link;
import zabra.consensus.zab.LostLearner;
import zabra.consensus.zab.ReplicaQuestions;
import zabra.consensus.zab.Role;
import zabra.consensus.zab.Zab;
import zabra.consensus.zab.ZabOptions;
import zabra.consensus.zab.handover.LinkProbes;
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
import zabra.protocol.quorum.LeaderPreference;
import zabra.protocol.quorum.LeaseMessage;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.quorum.SessionTouch;
import zabra.protocol.quorum.TreeRoomEntry;
import zabra.protocol.txn.PastDigest;
import zabra.tree.DataTree;
import zabra.tree.Writes;

/**
 * Connects the Zab machine with the rest of a server: it passes on what comes from the other
 * servers and from the disk, and passes each effect to the part that owns it. Replica thread only,
 * except for {@link #inbox} and {@link #view}.
 */
public final class ZabAdapter implements EnsembleEffects {
    /** Stands for "never", and cannot overflow. */
    private static final long REMINDER_MILLIS_MAX = 60_000;

    private final Replica replica;
    private final long sid;
    private final boolean needsId;
    private final Journal journal;
    private final EnsemblePort port;
    private final PeerEvents events;
    private final ClientLease lease;
    private final ReplicaParts parts;
    private final ServingState serving;
    private final Applier applier;
    private final Zab zab;
    private final KeeperMembers keeper;
    private final StateTransfer transfer;
    private final MemberChanges changes;
    private final Requests requests;
    private final LearnerRequests learners;
    private final LeaderInput input;
    private final LeaseWatch leaseWatch;
    private final LeaderMoves leaderMoves;

    /** Those who wait for a probe of the log, the oldest first. */
    private final ArrayDeque<Consumer<String>> diskProbes = new ArrayDeque<>();

    private final CompletableFuture<Void> resigned = new CompletableFuture<>();
    private final CompletableFuture<Void> left = new CompletableFuture<>();
    private boolean started;

    private volatile long failoverTimeoutMillis;
    private volatile MemberView view = MemberView.LOOKING;

    ZabAdapter(
            Replica replica, ReplicaParts parts, ReplicaOptions replicaOptions, Ensemble ensemble) {
        ZabOptions options = ensemble.options();
        this.replica = replica;
        this.sid = options.sid();
        this.needsId = ensemble.needsId();
        this.journal = parts.ports().journal();
        this.port = ensemble.port();
        this.events = parts.ports().events();
        this.lease = parts.shared().lease();
        this.parts = parts;
        this.serving = parts.serving();
        this.applier = parts.applier();
        this.keeper = new KeeperMembers(parts.shared().extensions(), sid, options.membership());
        this.transfer = new StateTransfer(parts);
        this.zab = new Zab(options, ensemble.state(), this, new ReplicaAnswers(parts, transfer));
        this.changes = new MemberChanges(zab, ensemble, parts);
        this.requests = Requests.of(parts, replicaOptions, zab, new LeaderLink(zab, keeper));
        this.learners = new LearnerRequests(parts, requests);
        this.input = new LeaderInput(zab, parts.memory());
        this.leaseWatch = new LeaseWatch(parts);
        this.leaderMoves = new LeaderMoves(zab);
    }

    public Zab zab() {
        return zab;
    }

    Requests requests() {
        return requests;
    }

    MemberChanges changes() {
        return changes;
    }

    /** Receives what the port to the other servers reports. */
    public EnsembleInbox inbox() {
        return new ZabInbox(replica, keeper, zab, input, events, transfer);
    }

    /** See {@link Zab#failoverTimeoutMillis}. Any thread. */
    public long failoverTimeoutMillis() {
        return failoverTimeoutMillis;
    }

    /** The role of this member at the moment. Any thread. */
    public MemberView view() {
        return view;
    }

    /**
     * Moves the leader. Completes with a refusal, or when this server serves in a later epoch. Any
     * thread.
     */
    public CompletableFuture<QuorumMessage.MoveAnswer> moveLeader(
            QuorumMessage.MoveLeader request) {
        CompletableFuture<QuorumMessage.MoveAnswer> result = new CompletableFuture<>();
        replica.execute(() -> leaderMoves.ask(request, result));
        return result;
    }

    /** See {@link Zab#onSingleServers}. Any thread. */
    public void singleServers(Set<Long> withData) {
        replica.execute(() -> zab.onSingleServers(withData));
    }

    /** See {@link Zab#giveUp}. Any thread. */
    public void giveUp(Set<Long> voters) {
        replica.execute(() -> zab.giveUp(voters));
    }

    /** See {@link Zab#setPreference}. Any thread. */
    public void setPreference(LeaderPreference preference) {
        replica.execute(() -> zab.setPreference(preference));
    }

    /**
     * See {@link Zab#probeLinks}. Any thread. The replica thread tells the states, now and after
     * each answer.
     */
    public CompletableFuture<Void> probeLinks(
            long goodMillis, long badMillis, Consumer<List<LinkProbes.State>> states) {
        return CompletableFuture.runAsync(
                () -> states.accept(zab.probeLinks(goodMillis, badMillis, states)),
                replica::execute);
    }

    /** Completes when leadership is handed over, or if it cannot be. Any thread. */
    public CompletableFuture<Void> resign() {
        replica.execute(zab::resign);
        return resigned;
    }

    /** Completes when this server may stop. Any thread. */
    public CompletableFuture<Void> leave() {
        replica.execute(() -> {
            serving.on(ServingEvent.LEAVE);
            zab.leave();
        });
        return left;
    }

    // ---- the replica's turn

    void time(long nowMillis) {
        zab.time(nowMillis);
        if (!started) {
            started = true;
            serving.startReadOnlyTimer();
            zab.start();
        }
        parts.memory().setWindowBytes(zab.windowBytes());
        leaseWatch.time(nowMillis);
    }

    /**
     * Lets the port wait for the next deadline of consensus.
     *
     * @return the time at which the replica thread itself must wake
     */
    long awaitDeadline(long nowMillis, long ownMillis) {
        long next = zab.nextMillis();
        boolean held =
                port.remindAfter(
                        Math.clamp(next, nowMillis + 1, nowMillis + REMINDER_MILLIS_MAX)
                                - nowMillis);
        return held ? ownMillis : Math.min(next, ownMillis);
    }

    /** See {@link LeaderInput#readOn}. */
    void readOn() {
        input.readOn();
    }

    /** The turn is over. */
    void flush() {
        port.flush();
    }

    void performed(DurableStep step, StepResult outcome) {
        switch (step) {
            case DurableStep.AcceptedEpoch(long epoch) -> zab.onAcceptedEpochStored(epoch);
            case DurableStep.Probe _ -> diskProbes.remove().accept("");
            case DurableStep.CurrentEpoch(long epoch) -> zab.onCurrentEpochStored(epoch);
            case DurableStep.Truncate(long zxid, _, _) -> {
                transfer.truncated(zxid, outcome);
                zab.onTruncated(outcome.done());
            }
            case DurableStep.Install(long zxid, DataTree installed, _, _, _) -> {
                transfer.replaceTree(installed);
                zab.onSnapshotInstalled(zxid);
            }
            case DurableStep.Reload _ -> {
                transfer.replaceTree(outcome.reloaded());
                serving.startReadOnlyTimer();
                zab.onReloaded();
            }
            case DurableStep.Admit _ -> {
                if (outcome.reloaded() != null) {
                    transfer.replaceTree(outcome.reloaded());
                }
                serving.admitted();
                zab.onAdmitted(parts.tree().lastZxid());
            }
            case DurableStep.Forget _ -> {
                transfer.replaceTree(outcome.reloaded());
                serving.awaitCopy();
                zab.onForgotten();
            }
            case DurableStep.Belongs _ -> {
                // Nothing waits for it.
            }
        }
    }

    // ---- transactions

    @Override
    public void append(QuorumMessage.Proposal proposal) {
        replica.append(proposal);
        if (serving.mode() == ServingMode.PRIMARY) {
            events.proposed(proposal.txn().length());
        }
    }

    @Override
    public void deliver(long zxid) {
        applier.deliver(zxid);
    }

    @Override
    public void deliverEarly(long zxid) {
        applier.deliverEarly(zxid);
        if (parts.memory().isTreeBehind()) {
            serving.stopHolding("this server has missed too many transactions");
        }
    }

    @Override
    public void applyDelivered() {
        if (applier.hasUncommittedToApply()) {
            serving.stopHolding("the synchronization needs uncommitted transactions in the tree");
        }
        applier.applyAll();
    }

    @Override
    public void reached(long token) {
        parts.barriers().reached(token);
    }

    @Override
    public void comparableAfter(long zxid) {
        applier.comparableAfter(zxid);
    }

    // ---- durable steps

    @Override
    public void admit() {
        journal.perform(new DurableStep.Admit());
    }

    @Override
    public void forget(long acceptedEpoch) {
        boolean hasWrites = applier.loggedWrites().last() != Writes.NONE;
        transfer.expectTree();
        journal.perform(new DurableStep.Forget(acceptedEpoch, hasWrites));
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
    public void reload(long lastLogged) {
        journal.perform(new DurableStep.Reload(lastLogged));
    }

    @Override
    public void truncate(long zxid, boolean savesCopy) {
        transfer.truncate(zxid, savesCopy);
    }

    @Override
    public void expectState() {
        transfer.expectTree();
    }

    @Override
    public void installSnapshot(
            Link link, long zxid, ReplicaQuestions.Comparison comparison, long lastLogged) {
        transfer.install(zxid, comparison, lastLogged);
    }

    @Override
    public void membershipChanged(Memberships now) {
        changes.changed(now);
        keeper.changed(now.current());
        if (view.serving()) {
            keeper.unheard().forEach(zab::tellVote);
        }
        events.membershipChanged(now);
    }

    // ---- other servers

    @Override
    public void vote(long to, Notification notification) {
        port.sendVote(to, keeper.announce(notification));
    }

    @Override
    public void sendLease(long to, LeaseMessage message) {
        port.sendLease(to, message);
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
    public void probe(long target, Consumer<String> problem) {
        if (target == QuorumMessage.Probe.DISK) {
            port.probeDataDisk(found -> replica.execute(() -> probeLog(found, problem)));
        } else if (target < 0) {
            port.probeElectionPort(
                    QuorumMessage.Probe.electionPort(target),
                    found -> replica.execute(() -> problem.accept(found)));
        } else {
            port.probeQuorumPort(target, found -> replica.execute(() -> problem.accept(found)));
        }
    }

    private void probeLog(String dataDiskProblem, Consumer<String> problem) {
        if (dataDiskProblem.isEmpty()) {
            diskProbes.add(problem);
            journal.perform(new DurableStep.Probe());
        } else {
            problem.accept(dataDiskProblem);
        }
    }

    @Override
    public void locate(Link link, long zxid) {
        port.locate((PeerLink) link, zxid);
    }

    @Override
    public long sendSnapshot(Link link, PastDigest past) {
        parts.stats().sentState();
        ((PeerLink) link).sendSnapshot(parts.tree().image(), past);
        return parts.tree().lastZxid();
    }

    @Override
    public void fromLearner(Link link, long from, QuorumMessage message) {
        switch (message) {
            case QuorumMessage.Request request -> {
                ((PeerLink) link).stats().countRequest();
                learners.accept((PeerLink) link, from, request, keeper.isSharedWith(from));
            }
            case QuorumMessage.Revalidate ask -> {
                parts.stats().revalidated();
                learners.revalidate(link, from, ask, zab.isZabra(link));
            }
            default -> throw new IllegalStateException(message + " from learner " + from);
        }
    }

    @Override
    public void touched(long learner, List<SessionTouch> touches, long askedMillis) {
        parts.leaderSessions().touched(learner, touches, askedMillis);
        TreeRoomEntry.find(touches).ifPresent(parts.memory()::learnerHasRoom);
    }

    @Override
    public void learnerLost(Link link, LostLearner lost) {
        learners.learnerLost(link, lost.sid());
        events.learnerLost(lost, ((PeerLink) link).remoteAddress());
    }

    @Override
    public void fromLeader(QuorumMessage message) {
        switch (message) {
            case QuorumMessage.Revalidated answer -> requests.handshakes().revalidated(answer);
            case QuorumMessage.Sync _ -> requests.leader().synced(applier.committed());
            default -> throw new IllegalStateException(message + " from the leader");
        }
    }

    @Override
    public List<SessionTouch> takeTouches(boolean leaderIsZabra) {
        List<SessionTouch> touches = parts.sessions().reports().take(leaderIsZabra);
        if (leaderIsZabra) {
            parts.memory()
                    .roomBesideWatches()
                    .ifPresent(bytes -> touches.add(TreeRoomEntry.of(bytes)));
        }
        return touches;
    }

    // ---- serving

    @Override
    public void role(Role role) {
        requests.leader().closed();
        serving.roleChanged(role);
        if (!changes.isMember(sid)) {
            serving.stopHolding("this server is no member, so the next leader may refuse it");
        }
        show(new MemberView(role, false, zab.leader(), zab.currentEpoch()));
    }

    @Override
    public void serve(long leader, long epoch) {
        parts.sessions().reports().reportAll();
        leaseWatch.serving();
        keeper.unheard().forEach(zab::tellVote);
        serving.established(epoch, leader == sid);
        if (leader == sid && needsId) {
            requests.own().lookForId();
        }
        show(new MemberView(zab.role(), true, leader, epoch));
        leaderMoves.serving(leader, epoch);
    }

    private void show(MemberView changed) {
        view = changed;
        events.memberChanged(changed, zab.lookingBecause());
    }

    @Override
    public void leaseRenewed(long confirmedMillis) {
        failoverTimeoutMillis = zab.failoverTimeoutMillis();
        port.expectAnswersWithin(
                confirmedMillis == NO_LEASE_NEEDED ? 0 : 2 * failoverTimeoutMillis);
        parts.leaderSessions().beforeLeaseRenewal(parts.memory().mayPropose());
        lease.renew(confirmedMillis);
    }

    @Override
    public void hold() {
        serving.on(ServingEvent.LOSE_LEADER);
    }

    @Override
    public void leaderSilent() {
        serving.expectLongWait();
    }

    @Override
    public void handedOverForDisk(String why) {
        events.diskTooSlow(why);
        serving.expectLongWait();
    }

    @Override
    public void diskTooSlow(String why) {
        if (zab.role() == Role.LEADING) {
            events.diskTooSlow(why);
        }
        applier.applyAll();
        serving.on(ServingEvent.STOP);
    }

    @Override
    public void resigned() {
        resigned.complete(null);
    }

    @Override
    public void left() {
        serving.on(ServingEvent.STOP);
        left.complete(null);
    }

    // ---- only for operators

    @Override
    public void historySent() {
        parts.stats().sentHistory();
    }

    @Override
    public void movingLeader(long successor, QuorumMessage.HandOver.Cause cause) {
        events.movingLeader(successor, cause == QuorumMessage.HandOver.Cause.CHOICE);
    }

    @Override
    public void leaderStays(long preferred, QuorumMessage.MoveAnswer why) {
        events.leaderStays(preferred, why);
    }

    @Override
    public void nextEpochReserved() {
        events.took(RareBranch.NEXT_EPOCH_RESERVED);
    }

    @Override
    public void leaderRefused(long leader, String why) {
        events.leaderRefused(leader, why);
    }

    @Override
    public void abstains(Optional<Abstention> why) {
        events.abstains(why);
    }

    @Override
    public void waitsFor(SortedSet<Long> voters) {
        events.waitsFor(voters);
    }

    @Override
    public void foreignData(long other, boolean foreign) {
        events.foreignData(other, foreign);
    }

    @Override
    public void copiesBestData(long from) {
        events.copiesBestData(from);
    }

    @Override
    public void serverExcluded(long sid) {
        events.serverExcluded(sid);
    }

    @Override
    public void failoverTimeoutRaised(long millis) {
        events.failoverTimeoutRaised(millis);
    }
}
