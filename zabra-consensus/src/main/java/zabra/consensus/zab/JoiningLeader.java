package zabra.consensus.zab;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import zabra.consensus.quorum.InvalidMembershipException;
import zabra.consensus.quorum.Membership;
import zabra.protocol.HeapBytes;
import zabra.protocol.Slice;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.LearnerInfo;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.PeerState;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.quorum.QuorumMessage.Ack;
import zabra.protocol.quorum.QuorumMessage.AckEpoch;
import zabra.protocol.quorum.QuorumMessage.Checksum;
import zabra.protocol.quorum.QuorumMessage.Commit;
import zabra.protocol.quorum.QuorumMessage.CommitAndActivate;
import zabra.protocol.quorum.QuorumMessage.Diff;
import zabra.protocol.quorum.QuorumMessage.Heartbeats;
import zabra.protocol.quorum.QuorumMessage.Inform;
import zabra.protocol.quorum.QuorumMessage.InformAndActivate;
import zabra.protocol.quorum.QuorumMessage.LeaderInfo;
import zabra.protocol.quorum.QuorumMessage.NewLeader;
import zabra.protocol.quorum.QuorumMessage.Ping;
import zabra.protocol.quorum.QuorumMessage.PingReply;
import zabra.protocol.quorum.QuorumMessage.Proposal;
import zabra.protocol.quorum.QuorumMessage.Revalidated;
import zabra.protocol.quorum.QuorumMessage.Snap;
import zabra.protocol.quorum.QuorumMessage.Sync;
import zabra.protocol.quorum.QuorumMessage.Trunc;
import zabra.protocol.quorum.QuorumMessage.UpToDate;
import zabra.protocol.txn.PastDigest;

/**
 * A server that joins its leader: it connects, accepts the leader's epoch, and takes over its
 * history. {@link Following} comes next. The phase ends early when the leader breaks the protocol
 * or is silent for too long.
 *
 * <p>To lose nothing, first the initial history is on disk, then the current epoch, and then
 * NEWLEADER is acknowledged.
 */
final class JoiningLeader implements Phase {
    /** To remove more transactions, this server wants to compare the leader's state first. */
    private static final int TRUNCATED_MAX = 100;

    private final PhaseContext member;
    private final History history;
    private final long leader;
    private final JoinDeadline deadline;

    /** Whether this voter behaves as an observer, because it may have lost its data. */
    private final boolean observes;

    /** Messages that came while a truncation or a state was written to disk. */
    private final ArrayDeque<QuorumMessage> waiting = new ArrayDeque<>();

    private LearningStage stage = LearningStage.DIALING;
    private Dialing dialing;
    private Link link;
    private long epoch;
    private boolean leaderIsZabra;

    /** An epoch that is reserved for this leader, on disk, and for nobody else; 0 for none. */
    private long reserved;

    /** Whether another server still leads. This leader's messages have to wait then. */
    private boolean prospective;

    /** Whether this server has connected again to ask for the whole state. */
    private boolean needsState;

    private long waitingBytes;
    private long reach;
    private long snapshot = -1;
    private PastDigest past = PastDigest.UNKNOWN;
    private Proposals proposals;

    /** Null if the leader has announced none. */
    private Heartbeats heartbeats;

    JoiningLeader(PhaseContext member, long leader, long reserved) {
        this.member = member;
        this.history = member.history();
        this.leader = leader;
        this.deadline = new JoinDeadline(member, leader);
        this.reserved = reserved;
        boolean counts = history.isVoting() || member.voting().election().support().isPresent();
        observes = member.roster().observes() || !counts;
    }

    void start() {
        dialAnew();
    }

    /** Connects, and waits until the leader really leads; see {@link NextLeader}. */
    void prepare() {
        prospective = true;
        dialAnew();
    }

    /** The leader leads now, so this phase continues. */
    void begin() {
        prospective = false;
        deadline.heard();
        handleWaiting();
    }

    private void fail(String why) {
        if (prospective) {
            member.nextLeader().expectNobody();
        } else {
            member.look("leader " + leader + why);
        }
    }

    private void dialAnew() {
        stage = LearningStage.DIALING;
        deadline.heard();
        dialing = new Dialing(member, leader);
        dialing.dial();
    }

    @Override
    public void dialed(long whom, Link connected) {
        if (whom != leader || stage != LearningStage.DIALING) {
            connected.close();
            return;
        }
        link = connected;
        if (dialing.isFirstAttempt()) {
            // A later attempt is no progress: a server that does not lead accepts each one.
            deadline.heard();
        }
        stage = LearningStage.INTRODUCED;
        link.send(Introduction.by(member, observes));
    }

    @Override
    public void dialFailed(long whom) {
        if (whom != leader || stage != LearningStage.DIALING) {
            return;
        }
        dialAgain(" cannot be reached at its quorum port");
    }

    /** A leader that has given up needs the vote of this server, and would leave it waiting. */
    @Override
    public void voted(long from, Notification vote) {
        deadline.voted(from, vote);
        boolean looks = from == leader && vote.state() == PeerState.LOOKING;
        if (looks && epoch != 0 && vote.peerEpoch() >= epoch && !prospective) {
            // The end of the link may wait behind much data, or never come.
            fail(" has given up epoch " + epoch);
            return;
        }
        boolean unanswered = stage == LearningStage.DIALING || stage == LearningStage.INTRODUCED;
        if (from != leader || !unanswered) {
            return;
        }
        long round = member.voting().round();
        if (looks && vote.electionEpoch() > round) {
            fail(" has begun another election");
        } else if (vote.leader() != leader && vote.electionEpoch() >= round) {
            fail(" votes for server " + vote.leader());
        }
    }

    private void dialAgain(String why) {
        if (!dialing.failed()) {
            fail(why);
        }
    }

    /** See {@link Zab#heldBytes}. */
    long heldBytes() {
        return proposals == null ? waitingBytes : proposals.heldBytes();
    }

    /** Whether this server will observe. */
    boolean observes() {
        return observes;
    }

    @Override
    public void close() {
        stage = LearningStage.OVER;
        waiting.clear();
        if (link != null) {
            link.close();
            link = null;
        }
    }

    @Override
    public void accepted(Link stranger) {
        // This server does not lead: the other one is wrong.
        stranger.close();
    }

    @Override
    public void closed(Link lost) {
        if (!lost.equals(link)) {
            return;
        }
        forgetLink();
        if (stage == LearningStage.INTRODUCED) {
            // A proxy may have accepted the connection before the leader listens.
            stage = LearningStage.DIALING;
            String silent = " closes the connection without an answer; its log may say why";
            dialAgain(lost.whyClosed().map(" refuses this server: "::concat).orElse(silent));
        } else {
            fail(" is gone: connection closed");
        }
    }

    @Override
    public void message(Link from, QuorumMessage message) {
        if (!from.equals(link)) {
            return;
        }
        deadline.heard();
        if (prospective
                || stage == LearningStage.TRUNCATING
                || stage == LearningStage.INSTALLING
                || stage == LearningStage.ADMITTING) {
            waiting.add(message);
            waitingBytes +=
                    switch (message) {
                        case Proposal m -> m.heapBytes();
                        case Inform m -> HeapBytes.ofArray(m.txn().length());
                        default -> 0;
                    };
            return;
        }
        try {
            handle(message);
        } catch (Breach breach) {
            fail(": " + breach.getMessage());
        }
    }

    @Override
    public void progress(Link on) {
        if (on.equals(link)) {
            deadline.heard();
        }
    }

    private void handle(QuorumMessage message) throws Breach {
        switch (stage) {
            case INTRODUCED -> onLeaderInfo(message);
            case PROMISED -> onFirst(message);
            case SYNCHRONIZING, STORING, SYNCHRONIZED -> onSynchronizing(message);
            case DIALING, PROMISING, TRUNCATING, RECEIVING, INSTALLING, ADMITTING, SERVING, OVER ->
                    throw unexpected(message);
        }
    }

    private Breach unexpected(QuorumMessage message) {
        return Breach.unexpected(message, stage);
    }

    // ---- discovery

    private void onLeaderInfo(QuorumMessage message) throws Breach {
        if (!(message instanceof LeaderInfo info)) {
            throw unexpected(message);
        }
        epoch = info.epoch();
        leaderIsZabra = info.zabra();
        long accepted = history.acceptedEpoch();
        if (epoch <= 0
                || epoch > PhaseContext.EPOCH_MAX
                || info.protocolVersion() < LearnerInfo.PROTOCOL_VERSION) {
            throw new Breach("it offers epoch " + epoch + ", protocol " + info.protocolVersion());
        }
        if (epoch > accepted) {
            stage = LearningStage.PROMISING;
            history.storeAcceptedEpoch(epoch);
            return;
        }
        if (epoch == accepted && epoch == reserved) {
            stage = LearningStage.PROMISING;
            promise();
            return;
        }
        // The promise of a server without a vote does not count, so it may be lower.
        long least =
                member.roster().votes() && !observes
                        ? accepted
                        : Math.max(history.currentEpoch(), Zxid.epoch(history.lastLogged()));
        if (epoch < least) {
            throw new Breach("its epoch " + epoch + " is below the accepted " + accepted);
        }
        // This promise does not count, so the exact end of the log does not matter.
        long last = history.lastLogged();
        // Only for -1 does a leader without transactions send its state.
        long asksForState = history.hasData() ? 0 : -1;
        promised(needsState ? asksForState : last, AckEpoch.ALREADY_ACCEPTED);
    }

    /** The accepted epoch is on disk. ACKEPOCH also carries the end of the history. */
    private void promise() {
        if (stage == LearningStage.PROMISING && history.isSettled()) {
            reserved = 0;
            if (observes || history.isVoting()) {
                promised(history.lastLogged(), (int) history.currentEpoch());
            } else {
                boolean isChecked = member.voting().election().support().orElseThrow().isChecked();
                // A leader counts no promise with the zxid -1.
                promised(
                        hasCopy() ? history.lastLogged() : 0,
                        leaderIsZabra && isChecked ? AckEpoch.WITHOUT_HISTORY : 0);
            }
        }
    }

    /** A supporter with a copy needs only the later transactions. */
    private boolean hasCopy() {
        return member.voting().abstention().equals(Optional.of(Abstention.UNFINISHED_COPY));
    }

    private void promised(long lastZxid, int currentEpoch) {
        stage = LearningStage.PROMISED;
        link.send(new AckEpoch(lastZxid, currentEpoch));
    }

    // ---- synchronization

    private void onFirst(QuorumMessage message) throws Breach {
        switch (message) {
            case Diff(long zxid) -> {
                if (needsState && zxid == 0 && history.hasData()) {
                    refuse("it has no transactions");
                    return;
                }
                boolean promisedNothing = !observes && !history.isVoting() && !hasCopy();
                if (promisedNothing && !needsState) {
                    askForState();
                    return;
                }
                if (needsState || history.lastLogged() < 0) {
                    throw new Breach("it sent DIFF to a server that needs the whole state");
                }
                if (needsComparison()) {
                    askForState();
                    return;
                }
                reach = zxid;
                synchronize();
            }
            case Trunc(long zxid) -> {
                if (zxid < 0 || zxid > history.lastLogged()) {
                    throw new Breach(
                            "it sent TRUNC to "
                                    + Zxid.toString(zxid)
                                    + ", the last here is "
                                    + Zxid.toString(history.lastLogged()));
                }
                truncate(zxid);
            }
            case Snap(long zxid, PastDigest digest) -> {
                if (zxid < 0 || Zxid.epoch(zxid) > epoch) {
                    throw new Breach("it sent SNAP " + Zxid.toString(zxid) + " in epoch " + epoch);
                }
                if (zxid < required()) {
                    refuseEndingAt(zxid);
                    return;
                }
                snapshot = zxid;
                past = digest;
                stage = LearningStage.RECEIVING;
                member.effects().expectState();
            }
            default -> throw unexpected(message);
        }
    }

    /**
     * Whether equal zxids prove nothing. A machine that has run alone has the first zxids of every
     * ensemble, and no digest shows the difference. A copy may come from any disk. The vote that
     * elected the leader may have lacked the leader's id.
     */
    private boolean needsComparison() {
        boolean mayBeForeign = member.voting().mayBeForeign(leader);
        if (hasCopy()) {
            return history.isDisputed() || mayBeForeign || member.replica().ensembleId() == 0;
        }
        return history.isDisputed()
                || (leaderIsZabra
                        && history.hasData()
                        && mayBeForeign
                        && !member.replica().hasWrites());
    }

    /** The last transaction of this server that the leader must have. */
    private long required() {
        if (!history.hasData()) {
            return 0;
        }
        // A Zabra leader never removes a transaction of its own epoch.
        boolean own = leaderIsZabra && Zxid.epoch(history.lastLogged()) == epoch;
        return own ? history.lastLogged() : history.committed();
    }

    private void truncate(long zxid) {
        if (zxid < required()) {
            refuseEndingAt(zxid);
        } else if (!needsState
                && !history.hasOnlyOwnProposalsAfter(zxid)
                && (needsComparison() || history.lastLogged() - zxid > TRUNCATED_MAX)) {
            askForState();
        } else {
            stage = LearningStage.TRUNCATING;
            history.truncate(zxid);
        }
    }

    private void refuseEndingAt(long zxid) {
        refuse(
                "it would take this server back from "
                        + Zxid.toString(history.lastLogged())
                        + " to "
                        + Zxid.toString(zxid));
    }

    private void refuse(String why) {
        history.dispute();
        member.voting().refuseLeader(why);
        member.look("leader " + leader + " is behind this server: " + why);
    }

    private void askForState() {
        needsState = true;
        link.close();
        forgetLink();
        dialAnew();
    }

    /** A message that came on this link must not be answered on the next one. */
    private void forgetLink() {
        waiting.clear();
        waitingBytes = 0;
        link = null;
    }

    @Override
    public void snapshotReceived(Link from, Optional<Membership> membership) {
        if (from.equals(link) && stage == LearningStage.RECEIVING) {
            deadline.heard();
            // An unfinished copy is compared too, but it cannot show that the leader is wrong.
            ReplicaQuestions.Comparison comparison =
                    history.lastLogged() > 0
                            ? member.replica()
                                    .compareSnapshot(
                                            required(), history.lastLogged(), leaderIsZabra, past)
                            : ReplicaQuestions.Comparison.UNKNOWN;
            if (history.hasData() && comparison.difference().isPresent()) {
                refuse(comparison.difference().get());
                return;
            }
            member.roster().replaced(membership);
            stage = LearningStage.INSTALLING;
            history.install(link, snapshot, leaderIsZabra, comparison);
        }
    }

    private void synchronize() {
        stage = LearningStage.SYNCHRONIZING;
        proposals = new Proposals(history, member.replica(), epoch, leaderIsZabra, snapshot);
    }

    private void onSynchronizing(QuorumMessage message) throws Breach {
        switch (message) {
            case Proposal m -> proposals.propose(m);
            case Commit(long zxid) -> proposals.commit(zxid);
            case Inform m when observes -> proposals.inform(m);
            case CommitAndActivate(long zxid, long next) -> {
                checkStays(next);
                proposals.commit(zxid);
            }
            case InformAndActivate(long zxid, long next, Slice txn) when observes -> {
                checkStays(next);
                proposals.inform(new Inform(zxid, txn));
            }
            case NewLeader(long started, String config)
                    when stage == LearningStage.SYNCHRONIZING -> {
                if (started != epoch) {
                    throw new Breach("it sent NEWLEADER of " + started + " in epoch " + epoch);
                }
                proposals.hold(reach);
                learn(config);
                stage = LearningStage.STORING;
                store();
            }
            case Checksum m -> proposals.compare(m);
            case Heartbeats m -> heartbeats = m;
            case UpToDate _ when stage == LearningStage.SYNCHRONIZED -> serve();
            // Not answered now: the leader would take it for an acknowledgement.
            case Ping _, Sync _, Revalidated _ -> {}
            default -> throw unexpected(message);
        }
    }

    private void checkStays(long next) throws Breach {
        if (next != leader) {
            throw new Breach("server " + next + " leads next");
        }
    }

    /** The leader's history ends with this membership. */
    private void learn(String config) throws Breach {
        if (config == null || !member.roster().changes()) {
            return;
        }
        try {
            member.roster().learn(Membership.parse(config));
        } catch (InvalidMembershipException e) {
            throw new Breach("it sent a configuration that cannot be used: " + e.getMessage());
        }
    }

    /** First the history, then the epoch, then the acknowledgement. */
    private void store() {
        if (!history.isSettled()) {
            return;
        }
        if (history.currentEpoch() < epoch) {

            history.storeCurrentEpoch(epoch);
        } else {
            acknowledgeNewLeader();
        }
    }

    private void acknowledgeNewLeader() {
        stage = LearningStage.SYNCHRONIZED;
        link.send(new Ack(Zxid.of(epoch, 0)));
    }

    /** UPTODATE came: a quorum has the leader's history. */
    private void serve() {
        if (!history.isVoting()) {
            proposals.confirm();
            history.admit();
            if (observes) {
                member.look(
                        "copied the state of leader "
                                + leader
                                + (member.roster().observes() ? "" : ": this server may vote now"));
            } else {
                // The leader needs this supporter for its quorum, so the link stays.
                stage = LearningStage.ADMITTING;
            }
            return;
        }
        stage = LearningStage.OVER;
        Following following =
                new Following(member, leader, epoch, link, leaderIsZabra, observes, proposals);
        member.joined(following);
        following.start(heartbeats);
        while (!waiting.isEmpty() && member.isIn(following)) {
            following.message(link, waiting.remove());
        }
    }

    @Override
    public void durable() {
        switch (stage) {
            case PROMISING -> promise();
            case STORING -> store();
            default -> {}
        }
    }

    @Override
    public void stored(boolean done) {
        deadline.heard();
        switch (stage) {
            case PROMISING -> promise();
            case TRUNCATING -> {
                if (done) {
                    synchronize();
                    handleWaiting();
                } else {
                    askForState();
                }
            }
            case INSTALLING -> {
                needsState = false;
                synchronize();
                handleWaiting();
            }
            case STORING -> acknowledgeNewLeader();
            case ADMITTING -> {
                member.voting().admitted();
                serve();
            }
            default -> throw new IllegalStateException("a durable step was done while " + stage);
        }
    }

    private void handleWaiting() {
        try {
            while (!waiting.isEmpty() && stage != LearningStage.OVER) {
                handle(waiting.remove());
            }
        } catch (Breach breach) {
            fail(": " + breach.getMessage());
        }
    }

    // ---- time

    @Override
    public void time() {
        if (member.isOver(deadline.endsAt(stage, prospective))) {
            if (!prospective) {
                deadline.passed(stage);
            }
            fail(" was silent for too long, in state " + stage);
        } else if (stage == LearningStage.DIALING && dialing.nextAt() <= member.now()) {
            dialing.dial();
        } else if (nextSignOfLife() <= member.now()) {
            deadline.sentSignOfLife();
            link.send(new PingReply(0, List.of()));
        }
    }

    private long nextSignOfLife() {
        return leaderIsZabra ? deadline.nextSignOfLife(stage) : Learners.NEVER;
    }

    @Override
    public long nextMillis() {
        long next = Math.min(deadline.endsAt(stage, prospective), nextSignOfLife());
        return stage == LearningStage.DIALING ? Math.min(next, dialing.nextAt()) : next;
    }

    @Override
    public void resign() {
        // The answer follows when this server serves, or looks for another leader.
    }

    @Override
    public void leave() {
        member.leave(-1, 0);
    }

    @Override
    public long leader() {
        return leader;
    }
}
