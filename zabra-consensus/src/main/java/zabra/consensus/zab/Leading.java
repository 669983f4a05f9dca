package zabra.consensus.zab;

import static zabra.consensus.zab.Learners.NEVER;

import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import zabra.consensus.quorum.Membership;
import zabra.consensus.quorum.MembershipRequest;
import zabra.consensus.zab.handover.DiskLag;
import zabra.consensus.zab.handover.Leader;
import zabra.consensus.zab.handover.LinkProbes;
import zabra.consensus.zab.handover.StepDown;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.LeaseMessage;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.quorum.QuorumMessage.AckEpoch;
import zabra.protocol.quorum.QuorumMessage.HandOver;
import zabra.protocol.quorum.QuorumMessage.Leaving;
import zabra.protocol.quorum.QuorumMessage.MoveAnswer;
import zabra.protocol.quorum.QuorumMessage.MoveLeader;
import zabra.protocol.quorum.QuorumMessage.Prepared;
import zabra.protocol.quorum.QuorumMessage.Probed;
import zabra.protocol.quorum.QuorumMessage.Proposal;
import zabra.protocol.txn.PastDigest;

/**
 * An elected leader. It gets an epoch that a quorum accepts, and synchronizes its learners. When a
 * quorum has its history, it is primary. If it loses its quorum it steps down at once, so that the
 * others can elect.
 */
final class Leading implements Phase, Leader {
    private final PhaseContext member;
    private final History history;
    private final long sid;
    private final Discovery discovery;
    private final Learners learners;
    private final StepDown stepDown;
    private final LinkProbes links;
    private final WaitingVoters waiting;
    private final LearnerHandshake handshake;
    private final DiskLag diskLag;
    private final EpochDeadline deadline;

    /** The server that handed over to this one, and may be about to stop; -1 for none. */
    private final long predecessor;

    private LeadingStage stage = LeadingStage.DISCOVERING;
    private long epoch;
    private Broadcast broadcast;
    private Synchronizer synchronizer;
    private NeededVoters needed;

    /** Whether the current epoch is on disk. */
    private boolean started;

    /**
     * Whether, at the last ping, this server's disk hung and the followers could not commit without
     * it.
     */
    private boolean waitsForHangingDisk;

    /**
     * @param predecessor the server that handed over to this one; -1 for none
     * @param cause of that handover
     */
    Leading(PhaseContext member, long greatestEpoch, long predecessor, HandOver.Cause cause) {
        this.member = member;
        this.predecessor = cause == HandOver.Cause.NEED ? predecessor : -1;
        history = member.history();
        sid = member.options().sid();
        learners = new Learners(member);
        stepDown = new StepDown(member, this, cause == HandOver.Cause.CHOICE);
        links = new LinkProbes(member, this);
        diskLag = member.newDiskLag();
        discovery = new Discovery(member, greatestEpoch);
        waiting = new WaitingVoters(member, learners);
        deadline = new EpochDeadline(member, learners, waiting, this.predecessor >= 0);
        handshake = new LearnerHandshake(this, member, learners);
    }

    void start(List<Callers.Caller> callers) {
        enter(LeadingStage.DISCOVERING);
        admit(callers);
        checkReports();
    }

    /**
     * Begins with an epoch that is known to be the next one.
     *
     * @param reserved whether this server has it on disk, and has promised it to nobody else
     */
    void startWith(long nextEpoch, boolean reserved, List<Callers.Caller> callers) {
        epoch = nextEpoch;
        enter(LeadingStage.PROMISING);
        if (reserved) {
            stored(true);
        } else {
            history.storeAcceptedEpoch(epoch);
        }
        admit(callers);
    }

    private void admit(List<Callers.Caller> callers) {
        for (Callers.Caller who : callers) {
            learners.add(who.link());
            if (who.wasInvited()) {
                learners.get(who.link()).setInvited();
            }
            who.said().forEach(message -> message(who.link(), message));
        }
    }

    private void enter(LeadingStage next) {
        stage = next;
        deadline.progressed();
    }

    LeadingStage stage() {
        return stage;
    }

    /** How long it has been in this stage. */
    long stageMillis() {
        return deadline.waitedMillis();
    }

    /** The epoch of this leader; 0 until it is known. */
    long epoch() {
        return epoch;
    }

    @Override
    public Census census() {
        return learners.census(stage == LeadingStage.ESTABLISHED);
    }

    /** Whether this server and its followers have enough working disks for a quorum. */
    boolean canCommit() {
        return learners.canCommit() && !waitsForHangingDisk;
    }

    // ---- links

    @Override
    public void close() {
        enter(LeadingStage.OVER);
        stepDown.close();
        for (LearnerState learner : learners.copy()) {
            learners.remove(learner.link());
            learner.link().close();
        }
    }

    @Override
    public void accepted(Link link) {
        learners.add(link);
    }

    @Override
    public void closed(Link link) {
        LearnerState learner = learners.remove(link);
        if (learner != null) {
            // A voter without data copies the state as an observer, and then connects as a
            // follower.
            boolean expected =
                    learner.stage() != LearnerState.Stage.SERVING
                            || (member.roster().isVoter(learner.sid()) && !learner.isVoter());
            gone(learner, "connection closed", expected);
        }
    }

    /** Closes the link to a learner. This phase may then be over. */
    void drop(LearnerState learner, String why, boolean expected) {
        if (learners.remove(learner.link()) != null) {
            learner.link().close();
            gone(learner, why, expected);
        }
    }

    private void gone(LearnerState learner, String why, boolean expected) {
        if (learner.isIntroduced()) {
            discovery.forget(learner.sid());
        }
        if (broadcast != null) {
            broadcast.remove(learner);
        }
        learners.report(learner, why, expected, stage == LeadingStage.ESTABLISHED);
        stepDown.lost(learner);
        if (stage == LeadingStage.ESTABLISHED
                && !learners.hasQuorum(LearnerState.Stage.SYNCHRONIZED)) {
            member.look("too few followers are left for a quorum");
        }
    }

    @Override
    public void message(Link link, QuorumMessage message) {
        LearnerState learner = learners.get(link);
        if (learner == null) {
            return;
        }
        learner.heard(member.now());
        try {
            handle(learner, message);
        } catch (Breach breach) {
            drop(learner, breach.getMessage(), false);
        }
    }

    private void handle(LearnerState learner, QuorumMessage message) throws Breach {
        if (learner.stage() != LearnerState.Stage.SERVING) {
            handshake.message(learner, message);
        } else if (message instanceof Leaving) {
            drop(learner, "it was asked to stop", true);
        } else if (message instanceof Prepared(long promised)) {
            stepDown.prepared(learner, promised);
        } else if (message instanceof Probed answer) {
            stepDown.probed(learner, answer);
            links.answered(learner.sid(), answer);
        } else if (message instanceof QuorumMessage.FollowerInfo repeated
                && learner.supportsHandover()) {
            learner.setPreference(repeated.info().preference());
        } else if (message instanceof MoveLeader request) {
            moveLeader(request, learner::send);
        } else {
            broadcast.message(learner, message);
            afterCommits();
        }
    }

    @Override
    public void leaseMessage(long from, LeaseMessage message) {
        LearnerState learner = learners.introducedAs(from);
        if (learner != null
                && learner.isServing()
                && message.epoch() == epoch
                && message instanceof LeaseMessage.Reply reply) {
            learner.bypassed(member.now(), member.failover().timeoutMillis());
            broadcast.answered(learner, reply);
        }
    }

    // ---- discovery

    /** A learner has said which epoch it has accepted. */
    void reported(LearnerState learner) {
        waiting.joined(learner.sid());
        discovery.reported(learner);
        checkReports();
    }

    private void checkReports() {
        if (stage == LeadingStage.DISCOVERING && discovery.hasReports()) {
            epoch = discovery.nextEpoch();
            enter(LeadingStage.PROMISING);
            history.storeAcceptedEpoch(epoch);
            // The disks work at the same time. This server's promise counts when it is stored.
            learners.at(LearnerState.Stage.INTRODUCED).forEach(handshake::invite);
        }
    }

    /** A learner has accepted the epoch. */
    void promised(LearnerState learner, AckEpoch ack) throws Breach {
        if (stage == LeadingStage.PROMISING || stage == LeadingStage.GATHERING) {
            discovery.promised(learner, ack);
        }
        learner.promise(ack.lastZxid());
        if (stage == LeadingStage.GATHERING) {
            checkPromises();
        } else if (stage == LeadingStage.SYNCHRONIZING || stage == LeadingStage.ESTABLISHED) {
            synchronizer.begin(learner);
        }
    }

    private void checkPromises() {
        if (discovery.isPromised()) {
            enter(LeadingStage.SYNCHRONIZING);
            member.roster().begin(epoch);
            // Learners are synchronized meanwhile. This server counts when the epoch is on disk.
            history.storeCurrentEpoch(epoch);
            broadcast = new Broadcast(member, epoch);
            synchronizer = new Synchronizer(member, epoch, broadcast);
            needed = new NeededVoters(member, learners, waiting, broadcast, synchronizer);
            synchronizer.beginWaiting(learners);
        }
    }

    @Override
    public void stored(boolean done) {
        switch (stage) {
            case PROMISING -> {
                enter(LeadingStage.GATHERING);
                discovery.promisedHere(sid);
                checkPromises();
            }
            case SYNCHRONIZING -> {
                started = true;
                deadline.progressed();
                checkEstablished();
            }
            case ESTABLISHED -> stepDown.preparedHere();
            default -> throw new IllegalStateException("a durable step was done while " + stage);
        }
    }

    // ---- synchronization

    @Override
    public void located(Link link, long found, PastDigest past) {
        LearnerState learner = learners.get(link);
        if (learner != null && learner.stage() == LearnerState.Stage.LOCATING) {
            synchronizer.located(learner, found, past);
            progress(link);
        }
    }

    @Override
    public void progress(Link link) {
        LearnerState learner = learners.get(link);
        if (learner != null && learner.stage() == LearnerState.Stage.SYNCHRONIZING) {
            learner.heard(member.now());
            if (stage == LeadingStage.SYNCHRONIZING && learner.isVoter()) {
                deadline.progressed();
            }
        } else if (learner != null && learner.isServing()) {
            learner.heard(member.now());
        }
    }

    /** A learner has the history of this server. */
    void synchronizedLearner(LearnerState learner) {
        if (stage == LeadingStage.ESTABLISHED) {
            broadcast.serve(learner);
            afterCommits();
        } else {
            checkEstablished();
        }
    }

    private void checkEstablished() {
        LearnerState leaving = predecessor < 0 ? null : learners.introducedAs(predecessor);
        if (!started || !learners.hasQuorum(LearnerState.Stage.SYNCHRONIZED, leaving)) {
            return;
        }
        enter(LeadingStage.ESTABLISHED);
        stepDown.established(epoch);
        history.lead();
        history.commit(history.lastLogged());
        member.roster().committed(Zxid.of(epoch, 0));

        broadcast.established();
        member.voting().established(epoch);
        member.effects().serve(sid, epoch);
        learners.at(LearnerState.Stage.SYNCHRONIZED).forEach(broadcast::serve);
    }

    // ---- broadcast

    boolean isPrimary() {
        return stage == LeadingStage.ESTABLISHED && !stepDown.hasStoppedProposing();
    }

    long nextZxid() {
        checkPrimary();
        return broadcast.proposed() + 1;
    }

    void propose(Proposal proposal) {
        checkPrimary();
        broadcast.propose(proposal);
        if (broadcast.isExhausted()) {
            stepDown.exhausted();
        }
    }

    /** See {@link Zab#change}. */
    Membership change(MembershipRequest request, long of, long zxid)
            throws MembershipRefusedException {
        checkPrimary();
        return learners.change(request, of, zxid);
    }

    void barrier(long token) {
        checkPrimary();
        broadcast.barrier(token);
    }

    void barrier(long token, long learnerSid) {
        checkPrimary();
        broadcast.barrier(token, learnerSid);
    }

    private void checkPrimary() {
        if (!isPrimary()) {
            throw new IllegalStateException("not primary: " + stage);
        }
    }

    @Override
    public void durable() {
        if (broadcast != null) {
            diskLag.durable();
            broadcast.durable();
            afterCommits();
        }
    }

    private void afterCommits() {
        synchronizer.committed(learners);
        diskLag.committed();
        if (stage == LeadingStage.ESTABLISHED && !member.roster().votes()) {
            stepDown.removed();
        }
        stepDown.checkCommits();
    }

    // ---- handing over, and stopping

    LinkProbes links() {
        return links;
    }

    /** See {@link Zab#moveLeader}. */
    void moveLeader(MoveLeader request, Consumer<MoveAnswer> answer) {
        stepDown.move(request, answer);
    }

    @Override
    public void resign() {
        stepDown.resign();
    }

    @Override
    public void leave() {
        stepDown.leave();
    }

    @Override
    public Collection<LearnerState> learners() {
        return learners.all();
    }

    @Override
    public boolean isAllCommitted() {
        return broadcast.isAllCommitted();
    }

    @Override
    public long electionRound() {
        return member.voting().round();
    }

    @Override
    public long syncMillis() {
        return member.options().timing().syncMillis();
    }

    @Override
    public boolean isLogQueueFull() {
        return member.replica().isLogQueueFull();
    }

    @Override
    public boolean holdsClients() {
        return member.failover().isOn();
    }

    @Override
    public void stallEndedRole() {
        member.failover().stallEndedRole();
    }

    @Override
    public void sendLast(HandOver message) {
        for (LearnerState learner : learners.copy()) {
            if (learner.supportsHandover()) {
                learners.remove(learner.link());
                learner.send(message);
                member.closingLinks().add(learner.link());
            }
        }
    }

    // ---- time

    @Override
    public void voted(long from, Notification notification) {
        if (member.roster().isVoter(from)) {
            waiting.voted(from, notification);
        }
        if (stage != LeadingStage.ESTABLISHED && waiting.isOutvoted()) {
            member.look("the other voters have chosen another leader");
        }
    }

    @Override
    public void time() {
        waiting.review();
        if (member.isOver(deadline.endsAt(stage, started))) {
            deadline.passed(stage);
        } else if (stage == LeadingStage.ESTABLISHED && needed.requireElection()) {
            needed.beginElection();
        } else if (!stepDown.time()) {
            learners.silent().forEach(silent -> drop(silent, learners.complaint(silent), false));
            if (nextPing() <= member.now()) {
                broadcast.pingRegularly();
                if (stage == LeadingStage.ESTABLISHED) {
                    needed.remindAbsent();
                }
                waitsForHangingDisk = stepDown.checkDisk(diskLag);
                if (waitsForHangingDisk) {
                    member.voting().election().query();
                }
                stepDown.checkPreference();
            }
        }
    }

    private long nextPing() {
        // A ping tells the learners to keep waiting, so a server whose disk hangs sends none.
        return started && stage != LeadingStage.OVER ? broadcast.nextPing() : NEVER;
    }

    @Override
    public long nextMillis() {
        return Math.min(
                Math.min(deadline.endsAt(stage, started), stepDown.nextMillis()),
                Math.min(nextPing(), learners.nextSilentAt()));
    }

    @Override
    public long leader() {
        return sid;
    }

    /** See {@link Zab#isZabra}. */
    boolean isZabra(Link link) {
        LearnerState learner = learners.get(link);
        return learner != null && learner.isZabra();
    }
}
