package zabra.consensus.zab;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import zabra.consensus.Consensus;
import zabra.consensus.election.Election;
import zabra.consensus.quorum.Membership;
import zabra.consensus.quorum.MembershipRequest;
import zabra.consensus.quorum.Memberships;
import zabra.consensus.zab.handover.LinkProbes;
import zabra.protocol.quorum.LeaderPreference;
import zabra.protocol.quorum.LeaseMessage;
import zabra.protocol.quorum.MoveVerdict;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.quorum.QuorumMessage.MoveAnswer;
import zabra.protocol.quorum.QuorumMessage.MoveLeader;
import zabra.protocol.quorum.QuorumMessage.Proposal;
import zabra.protocol.txn.PastDigest;

/**
 * One member of an ensemble: it elects, leads, follows or observes. It is a pure state machine; see
 * {@link Consensus}. Before each batch of events {@link #time} tells it the time.
 *
 * <p>One {@link Phase} is active at a time. This class passes events to it, and {@link Roles}
 * begins the next phase when the election has decided.
 */
public final class Zab implements Consensus {
    private final ZabOptions options;
    private final Roles roles;
    private final History history;
    private final Pace pace;
    private final Election election;
    private final ClosingLinks closingLinks;
    private final NextLeader nextLeader;
    private boolean started;

    /** Nothing happens before {@link #start}. */
    public Zab(
            ZabOptions options,
            ZabState recovered,
            EnsembleEffects effects,
            ReplicaQuestions replica) {
        this.options = options;
        roles = new Roles(options, recovered, effects, replica);
        history = roles.history();
        pace = roles.pace();
        election = roles.voting().election();
        closingLinks = roles.closingLinks();
        nextLeader = roles.nextLeader();
    }

    // ---- time

    /** Begins to look for a leader. Once, after the first {@link #time}. */
    public void start() {
        started = true;
        roles.begin();
    }

    /** The monotonic time is {@code nowMillis}. Does everything that was due by then. */
    public void time(long nowMillis) {
        if (!started) {
            pace.begin(nowMillis);
            return;
        }
        long paused = pace.advance(nowMillis, nextMillis(), options.timing().tickMillis() / 2);
        roles.failover().noteSilence(paused);
        if (roles.preferences().setTreeDiffers(roles.replica().treeDiffers())) {
            reportPreference();
        }
        election.tick(nowMillis);
        roles.takeDecision();
        roles.phase().time();
        nextLeader.time();
        closingLinks.time();
        roles.outgoingCopies().time();
    }

    /** The latest time at which {@link #time} must be called. */
    public long nextMillis() {
        long next = Math.min(roles.phase().nextMillis(), nextLeader.nextMillis());
        next =
                Math.min(
                        next,
                        Math.min(closingLinks.nextMillis(), roles.outgoingCopies().nextMillis()));
        long earliest = pace.patientUntil();
        if (roles.failover().isEnabled()) {
            // Timeouts wait after a pause, but heartbeats must not.
            earliest = Math.min(earliest, pace.now() + options.timing().heartbeatMillis() / 4);
        }
        return Math.min(election.nextMillis(), Math.max(next, earliest));
    }

    // ---- election port

    /** Sends this server's current vote to another one. */
    public void tellVote(long to) {
        roles.voting().election().remind(to);
    }

    /** A vote came from that server. */
    public void onVote(long from, Notification notification) {
        roles.voting().voted(from, notification);
        roles.failover().voted(from, notification);
        roles.startWaits().voted(from, notification);
        Phase phase = roles.phase();
        phase.voted(from, notification);
        if (!phase.equals(roles.phase())) {
            // The vote has ended that phase. The new election must learn its members, too.
            roles.phase().voted(from, notification);
        }
        if (roles.phase().keepsVotes()) {
            roles.voting().keep(from, notification);
            return;
        }
        roles.voting().receive(from, notification);
        roles.takeDecision();
    }

    /** A ping, a reply or a lease came from that server. */
    public void onLeaseMessage(long from, LeaseMessage message) {
        roles.phase().leaseMessage(from, message);
    }

    /**
     * Whether there is an election connection with that server, or another one has just replaced
     * it. Unknown servers count as reachable.
     */
    public void onReachable(long sid, boolean reachable) {
        roles.voting().reachable(sid, reachable);
        roles.takeDecision();
    }

    /**
     * The other voters were asked at their client ports. These run as single servers, and have
     * transactions. Such a server has no election port, and joins when it gets the new members.
     */
    public void onSingleServers(Set<Long> withData) {
        roles.voting().singleServers(withData);
        roles.takeDecision();
    }

    /**
     * An operator gives up these absent voters. A voter without data then acts as if they ran with
     * empty disks, whatever {@code db.autocreate} says. A voter that sends a vote counts again.
     */
    public void giveUp(Set<Long> voters) {
        roles.voting().giveUp(voters);
        roles.takeDecision();
    }

    // ---- quorum port

    /** A server connected to this server's quorum port. */
    public void onAccepted(Link link) {
        if (nextLeader.isHere()) {
            nextLeader.accepted(link);
        } else {
            roles.phase().accepted(link);
        }
    }

    /** The phase that connects to that leader: a prepared one, or the present one. */
    private Phase dialer(long leader) {
        JoiningLeader coming = nextLeader.joining(leader);
        return coming == null ? roles.phase() : coming;
    }

    /** The connection that {@code dialLeader} asked for is open. */
    public void onDialed(long leader, Link link) {
        roles.startWaits().dialEnded(leader, true);
        dialer(leader).dialed(leader, link);
    }

    /** This attempt to connect failed. */
    public void onDialFailed(long leader) {
        roles.startWaits().dialEnded(leader, false);
        dialer(leader).dialFailed(leader);
    }

    /** A message came on a link. Messages of closed links are ignored. */
    public void onMessage(Link link, QuorumMessage message) {
        nextLeader.message(link, message);
        roles.phase().message(link, message);
    }

    /**
     * The whole state after a SNAP has come, with the right signature.
     *
     * @param membership the one in that state
     */
    public void onSnapshotReceived(Link link, Optional<Membership> membership) {
        roles.phase().snapshotReceived(link, membership);
    }

    /**
     * A history, a state or a long message on the link makes progress. Time limits apply to
     * silence, not to the whole transfer. Call this a few times in a tick, at most.
     */
    public void onProgress(Link link) {
        roles.outgoingCopies().progress(link);
        roles.phase().progress(link);
    }

    /** This server does not read the link at the moment, so silence on it means nothing. */
    public void onNotReading(Link link) {
        if (roles.phase() instanceof Following following) {
            following.excuseSilence(link);
        }
    }

    /** A link broke, was closed by the other side, or brought invalid bytes. */
    public void onClosed(Link link) {
        closingLinks.closed(link);
        roles.outgoingCopies().closed(link);
        nextLeader.closed(link);
        roles.phase().closed(link);
    }

    /**
     * @param found the greatest zxid, up to the one asked for, from which this server can send its
     *     history: its log or a snapshot has it, and the log has all later durable transactions,
     *     readable and without a gap. -1 if there is none, or if a snapshot would cost less
     * @param past if nothing is found, the digest at the greatest zxid up to the one asked for
     */
    public void onLocated(Link link, long found, PastDigest past) {
        roles.phase().located(link, found, past);
    }

    // ---- durable steps

    public void onAcceptedEpochStored(long epoch) {
        history.acceptedEpochStored(epoch);
        roles.phase().stored(true);
    }

    public void onCurrentEpochStored(long epoch) {
        history.currentEpochStored(epoch);
        roles.phase().stored(true);
    }

    /** If not {@code done}, nothing was changed: the zxid is not in this history. */
    public void onTruncated(boolean done) {
        history.truncated(done);
        roles.phase().stored(done);
    }

    public void onSnapshotInstalled(long zxid) {
        history.installed(zxid);
        roles.phase().stored(true);
    }

    public void onForgotten() {
        history.forgotten();
        roles.phase().stored(true);
    }

    public void onReloaded() {
        history.reloaded();
        roles.phase().stored(true);
    }

    /**
     * @param found the last transaction in the tree
     */
    public void onAdmitted(long found) {
        history.admitted(found);
        roles.phase().stored(true);
    }

    @Override
    public void durable(long zxid) {
        history.durable(zxid);
        roles.phase().durable();
    }

    // ---- the primary

    @Override
    public boolean isPrimary() {
        return roles.phase() instanceof Leading leading && leading.isPrimary();
    }

    @Override
    public long nextZxid() {
        return primary().nextZxid();
    }

    @Override
    public void propose(Proposal proposal) {
        primary().propose(proposal);
    }

    @Override
    public void barrier(long token) {
        primary().barrier(token);
    }

    @Override
    public void barrier(long token, long learnerSid) {
        primary().barrier(token, learnerSid);
    }

    /** Whether the learner on that link is a Zabra server. Only while leading. */
    public boolean isZabra(Link learner) {
        return primary().isZabra(learner);
    }

    private Leading primary() {
        if (roles.phase() instanceof Leading leading) {
            return leading;
        }
        throw new IllegalStateException("not primary but " + role());
    }

    /**
     * The membership that a client asks for. It counts when a transaction with its text is
     * proposed. Only while primary.
     *
     * @param of the version of the membership that is to be changed; -1 for any
     * @param zxid of that transaction, which becomes the new version
     */
    public Membership change(MembershipRequest request, long of, long zxid)
            throws MembershipRefusedException {
        return primary().change(request, of, zxid);
    }

    // ---- the learner

    /** Sends a message to the leader. Only while serving as a learner. It may be lost. */
    public void toLeader(QuorumMessage message) {
        roles.phase().toLeader(message);
    }

    /**
     * Whether data delays the link to the leader. This server may then be far behind, despite its
     * lease.
     */
    public boolean isLinkDelayed() {
        return roles.phase() instanceof Following following && following.isLinkDelayed();
    }

    // ---- memory

    /** The heap that the window of recent transactions takes. */
    public long windowBytes() {
        return history.window().heapBytes();
    }

    /** The heap of the transactions that a joining learner keeps until it may serve. */
    public long heldBytes() {
        return roles.phase() instanceof JoiningLeader joining ? joining.heldBytes() : 0;
    }

    /** Whether a durable step is in progress. A learner keeps its leader's messages meanwhile. */
    public boolean isStoring() {
        return history.hasSteps();
    }

    /** Stops leading or following, as after a lost connection, and looks for a leader. */
    public void abandonRole(String why) {
        roles.look(why);
    }

    /**
     * Asks the leader to hand over to a given server, which then leads whatever the preferences
     * are. The answer comes exactly once, perhaps during this call, and before the handover.
     */
    public void moveLeader(MoveLeader request, Consumer<MoveAnswer> answer) {
        switch (roles.phase()) {
            case Leading leading -> leading.moveLeader(request, answer);
            case Following following -> following.moveLeader(request, answer);
            default -> answer.accept(new MoveAnswer(MoveVerdict.NO_LEADER, options.sid()));
        }
    }

    public void setPreference(LeaderPreference preference) {
        if (roles.preferences().change(preference)) {
            reportPreference();
        }
    }

    private void reportPreference() {
        if (roles.phase() instanceof Following following) {
            following.reportPreference();
        }
    }

    /**
     * See {@link LinkProbes#refresh} and {@link LinkProbes#listen}. The list is empty unless this
     * server leads.
     */
    public List<LinkProbes.State> probeLinks(
            long goodMillis, long badMillis, Consumer<List<LinkProbes.State>> answered) {
        if (!(roles.phase() instanceof Leading leading)) {
            return List.of();
        }
        leading.links().listen(answered);
        return leading.links().refresh(goodMillis, badMillis);
    }

    // ---- stopping

    /**
     * This server is about to stop. A leader hands over to an up-to-date follower, if it can within
     * a tick, and follows it. {@code resigned} follows, for other roles at once.
     */
    public void resign() {
        roles.shutdown().begin();
        roles.phase().resign();
    }

    /**
     * This server stops. If it still leads, it accepts no more proposals, and waits a little for an
     * up-to-date follower. It votes for that one, if the others are a quorum without this server.
     * Then {@code left} is called, for other roles at once. After that it does nothing.
     */
    public void leave() {
        roles.shutdown().begin();
        roles.phase().leave();
    }

    // ---- what operators see

    public Role role() {
        return roles.role();
    }

    /** The leader; -1 while none is known. */
    public long leader() {
        return roles.phase().leader();
    }

    /** The followers and observers of this server. */
    public Census census() {
        return roles.phase().census();
    }

    /** Who belongs to the ensemble. */
    public Memberships memberships() {
        return roles.roster().now();
    }

    /** As on disk. */
    public long acceptedEpoch() {
        return history.acceptedEpoch();
    }

    /** As on disk. */
    public long currentEpoch() {
        return history.currentEpoch();
    }

    /** How long the leader may be silent now; 0 while the fast failover is off. */
    public long failoverTimeoutMillis() {
        return roles.failover().isOn()
                ? Math.min(roles.failover().timeoutMillis(), options.timing().syncMillis())
                : 0;
    }

    /** Why it began to look for a leader the last time. */
    public String lookingBecause() {
        return roles.reason();
    }
}
