package zabra.consensus.zab;

import java.util.List;
import zabra.consensus.election.Election;
import zabra.consensus.quorum.Memberships;
import zabra.consensus.quorum.Roster;
import zabra.consensus.zab.handover.Preferences;
import zabra.consensus.zab.handover.Shutdown;
import zabra.protocol.quorum.PeerState;
import zabra.protocol.quorum.QuorumMessage.HandOver;

/** The present phase of a member, and the ways from one phase to the next. */
final class Roles implements PhaseContext {
    private final ZabOptions options;
    private final EnsembleEffects effects;
    private final ReplicaQuestions replica;
    private final Roster roster;
    private final History history;
    private final Pace pace = new Pace();
    private final Voting voting;
    private final Failover failover;
    private final StartWaits startWaits;
    private final Shutdown shutdown;
    private final Preferences preferences;
    private final ClosingLinks closingLinks = new ClosingLinks(this);
    private final OutgoingCopies outgoingCopies = new OutgoingCopies(this);
    private final NextLeader nextLeader = new NextLeader(this);
    private final Looking first;
    private Phase phase;
    private Role role = Role.LOOKING;
    private long greatestEpoch;
    private String reason = "started";

    Roles(
            ZabOptions options,
            ZabState recovered,
            EnsembleEffects effects,
            ReplicaQuestions replica) {
        this.options = options;
        this.replica = replica;
        this.effects = effects;
        shutdown = new Shutdown(effects);
        preferences = new Preferences(this, options.preference());
        roster =
                new Roster(
                        options.sid(),
                        new Memberships(options.membership(), recovered.proposed()),
                        options.reconfig().enabled(),
                        effects::membershipChanged);
        history = new History(options, recovered, roster, effects);
        voting = new Voting(this);
        failover = new Failover(this);
        startWaits = new StartWaits(this);
        first = new Looking(this);
        phase = first;
    }

    /** Begins to look for a leader. */
    void begin() {
        first.start();
    }

    Phase phase() {
        return phase;
    }

    Role role() {
        return role;
    }

    /** Why it began to look for a leader the last time. */
    String reason() {
        return reason;
    }

    // ---- for all phases

    @Override
    public ZabOptions options() {
        return options;
    }

    @Override
    public EnsembleEffects effects() {
        return effects;
    }

    @Override
    public ReplicaQuestions replica() {
        return replica;
    }

    @Override
    public History history() {
        return history;
    }

    @Override
    public Roster roster() {
        return roster;
    }

    @Override
    public Pace pace() {
        return pace;
    }

    @Override
    public Voting voting() {
        return voting;
    }

    @Override
    public ClosingLinks closingLinks() {
        return closingLinks;
    }

    @Override
    public OutgoingCopies outgoingCopies() {
        return outgoingCopies;
    }

    @Override
    public NextLeader nextLeader() {
        return nextLeader;
    }

    @Override
    public Shutdown shutdown() {
        return shutdown;
    }

    @Override
    public Preferences preferences() {
        return preferences;
    }

    @Override
    public Failover failover() {
        return failover;
    }

    @Override
    public StartWaits startWaits() {
        return startWaits;
    }

    @Override
    public void sawEpoch(long epoch) {
        greatestEpoch = Math.max(greatestEpoch, epoch);
    }

    // ---- from one phase to the next

    @Override
    public void elect() {
        voting.look();
        takeDecision();
    }

    /** Begins the role that the election has decided on, if it has. */
    void takeDecision() {
        phase.readmit();
        Election.Vote vote = voting.takeDecision();
        if (vote != null) {
            phase.decided(vote.leader());
        }
    }

    @Override
    public void lead(List<Callers.Caller> callers) {
        roster.forgetHeard();
        Leading leading = new Leading(this, greatestEpoch, -1, HandOver.Cause.NEED);
        enter(leading, Role.LEADING, PeerState.LEADING);
        leading.start(callers);
    }

    @Override
    public void follow(long leader) {
        JoiningLeader joining = new JoiningLeader(this, leader, 0);
        join(joining);
        joining.start();
    }

    private void join(JoiningLeader joining) {
        outgoingCopies.close();
        if (joining.observes()) {
            enter(joining, Role.OBSERVING, PeerState.OBSERVING);
        } else {
            enter(joining, Role.FOLLOWING, PeerState.FOLLOWING);
        }
    }

    private void enter(Phase next, Role nextRole, PeerState state) {
        phase = next;
        role = nextRole;
        voting.election().settle(state);
        effects.role(nextRole);
    }

    @Override
    public boolean isIn(Phase some) {
        return phase.equals(some);
    }

    @Override
    public void joined(Following following) {
        roster.forgetHeard();
        phase = following;
    }

    @Override
    public void look(String why) {
        if (shutdown.hasBegun()) {
            leave(-1, 0);
            return;
        }
        reason = why;
        nextLeader.expectNobody();
        phase.close();
        Looking looking = new Looking(this);
        phase = looking;
        role = Role.LOOKING;
        effects.role(Role.LOOKING);
        looking.start();
    }

    @Override
    public void change(HandOver message) {
        long leader = message.successor();
        long predecessor = phase.leader() == leader ? -1 : phase.leader();
        if (message.cause() == HandOver.Cause.PREFERENCE) {
            preferences.countTurn(leader);
        }
        NextLeader.Expected coming = nextLeader.take(leader);
        effects.hold();
        phase.close();
        long epoch = history.currentEpoch();
        voting.election().appoint(leader, history.lastLogged(), epoch, message.round());
        if (leader == options.sid()) {
            Leading leading = new Leading(this, greatestEpoch, predecessor, message.cause());
            enter(leading, Role.LEADING, PeerState.LEADING);
            leading.startWith(
                    (predecessor < 0 ? history.acceptedEpoch() : epoch) + 1,
                    coming != null && coming.isReservedIn(history),
                    coming == null ? List.of() : coming.callers().take());
        } else if (coming != null) {
            join(coming.joining());
            coming.joining().begin();
        } else {
            follow(leader);
        }
    }

    @Override
    public void turnTo(long leader) {
        if (!history.isSettled()) {
            // What this server is writing must be on disk before it joins anybody.
            look("the members have changed");
            return;
        }
        nextLeader.expectNobody();
        phase.close();
        voting.election()
                .appoint(leader, history.lastLogged(), history.currentEpoch(), voting.round());
        if (leader == options.sid()) {
            lead(List.of());
        } else {
            follow(leader);
        }
    }

    @Override
    public void leave(long successor, long zxid) {
        reason = "this server stops";
        nextLeader.expectNobody();
        phase.close();
        outgoingCopies.close();
        phase = new Stopped(shutdown);
        if (role != Role.LOOKING) {
            role = Role.LOOKING;
            effects.role(Role.LOOKING);
        }
        voting.leave(successor, zxid);
        shutdown.left();
    }
}
