package zabra.consensus.election;

import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import zabra.consensus.quorum.Quorums;
import zabra.consensus.quorum.Roster;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.PeerState;

/**
 * Fast leader election, as seen by one member. It only suggests a leader; safety does not depend on
 * it. It is a pure state machine, and each event carries the time.
 *
 * <p>A server that looks for a leader begins a round. It votes for itself, sends its vote to all
 * voters, and adopts each better vote that it receives; see {@link VoteOrder}. The round ends when
 * a quorum has the same vote and no better one can come: at once if all reachable voters have
 * voted, otherwise after a short silence. If the others have a leader already, they say so, and the
 * server joins them.
 *
 * <p>{@link Roster} says who votes. When that changes, {@link #look} must begin a new round.
 */
public final class Election {
    /** What an election asks its caller to do. Called during events. */
    public interface Effects {
        /** Sends to another server, never to this one. */
        void send(long sid, Notification notification);

        /** Some voter is silent: try to reach the unreachable ones again. */
        void dialVoters();

        /** Whether all voters are known to answer a query. */
        default boolean answerQueries() {
            return false;
        }

        /** Whether this server needs another vote of that voter. */
        default boolean needsAnswer(long voter) {
            return false;
        }

        /**
         * The vote is decided, and {@link Election#settle} must follow. Never called during {@link
         * Election#look}.
         */
        void decided(Vote vote);
    }

    /**
     * @param leader the sid that the vote is for; {@link Long#MIN_VALUE} if no server can be
     *     elected
     * @param zxid the last transaction of that server
     * @param peerEpoch the current epoch of that server
     * @param round the round of the election
     */
    public record Vote(long leader, long zxid, long peerEpoch, long round) {
        public Vote inRound(long newRound) {
            return new Vote(leader, zxid, peerEpoch, newRound);
        }
    }

    private enum Phase {
        /** Nothing has happened yet. */
        NEW,
        ELECTING,
        /** This server is stopping: it votes for a successor, and decides nothing. */
        LEAVING,
        DECIDED,
        /** The previous leader has named the next one. */
        APPOINTED,
        SETTLED
    }

    /** A higher round is invalid, and would leave no room to count. */
    private static final long ROUND_MAX = 1L << 60;

    private static final long REMINDER_PINGS_MAX = 4096;

    private static final long NEVER = Long.MAX_VALUE;

    private final long sid;
    private final Roster roster;
    private final int waitMillis;
    private final Effects effects;
    private final SortedSet<Long> unreachable = new TreeSet<>();

    /** Voters whose connections are open, but that were found to be silent. */
    private final SortedSet<Long> silent = new TreeSet<>();

    /** The calls of {@link #remindAgain} for each voter, on its present connection. */
    private final Map<Long, Long> reminders = new TreeMap<>();

    /** The ballots of this round. */
    private final Tally round = new Tally();

    /** The ballots of servers that have a leader, in any round. */
    private final Tally settled = new Tally();

    private final Resending resending = new Resending();

    private Phase phase = Phase.NEW;
    private PeerState state = PeerState.LOOKING;
    private Vote initial = none(0);
    private Vote vote = none(0);

    private Standing standing = new Standing.Votes(0, 0);

    private boolean foundLeader;

    /** The winning vote of an elected server that this server has given up. */
    private Vote abandoned = none(0);

    private long abandonedUntil;

    private long decideAt = NEVER;

    /**
     * @param sid this server
     * @param waitMillis silence that ends an election in which not every voter has voted
     */
    public Election(long sid, Roster roster, int waitMillis, Effects effects) {
        this.sid = sid;
        this.roster = roster;
        this.waitMillis = waitMillis;
        this.effects = effects;
    }

    private static Vote none(long round) {
        return new Vote(Long.MIN_VALUE, Long.MIN_VALUE, Long.MIN_VALUE, round);
    }

    /** Begins a new round, in which this server takes that part. */
    public void look(Standing next, long nowMillis) {
        standing = next;
        long number =
                next instanceof Standing.Supports supports
                        ? Math.min(Math.max(vote.round(), supports.least().round()) + 1, ROUND_MAX)
                        : vote.round() + 1;
        // An observer's vote would hide that a proposed voter runs, and has no data.
        boolean chooses = (abstains() || supports()) ? roster.isInElectorate() : roster.votes();
        initial = chooses ? next.firstChoice(sid, number) : none(number);
        begin(Phase.ELECTING, nowMillis);
        // If this server alone is a quorum, the next tick decides.
        reckon(nowMillis);
    }

    /**
     * The support of this server, if it counts for the server of its vote although it has no data.
     */
    public Optional<Standing.Supports> support() {
        return standing instanceof Standing.Supports supports && !VoteOrder.isShorter(vote, initial)
                ? Optional.of(supports)
                : Optional.empty();
    }

    /** A supporter has its own history from now on. */
    public void admitted(long lastZxid, long currentEpoch) {
        standing = new Standing.Votes(lastZxid, currentEpoch);
    }

    private boolean abstains() {
        return standing instanceof Standing.Abstains;
    }

    private boolean supports() {
        return standing instanceof Standing.Supports;
    }

    /** Begins a new round in which this server, which is about to stop, votes for its successor. */
    public void leave(long successor, long lastZxid, long currentEpoch, long nowMillis) {
        initial = new Vote(successor, lastZxid, currentEpoch, vote.round() + 1);
        begin(Phase.LEAVING, nowMillis);
    }

    /** That server leads from now on, named by the previous leader. {@link #settle} must follow. */
    public void appoint(long leader, long lastZxid, long currentEpoch, long inRound) {
        long next = Math.max(vote.round(), Math.min(inRound, ROUND_MAX));
        vote = new Vote(leader, lastZxid, currentEpoch, next);
        phase = Phase.APPOINTED;
        foundLeader = false;
    }

    private void begin(Phase begun, long nowMillis) {
        phase = begun;
        state = PeerState.LOOKING;
        round.clear();
        settled.clear();
        resending.begin();
        propose(initial, nowMillis);
    }

    /**
     * Sets the role that others are told after a decision. Without a vote they are told at once: a
     * server that reconnects gets the last message again, which must not elect the old leader.
     */
    public void settle(PeerState role) {
        boolean appointed = phase == Phase.APPOINTED;
        if ((phase != Phase.DECIDED && !appointed) || role == PeerState.LOOKING) {
            throw new IllegalStateException("to settle as " + role + " while " + phase);
        }
        phase = Phase.SETTLED;
        state = role;
        reminders.clear();
        if (appointed) {
            forOtherVoters(this::tell);
        }
    }

    /**
     * The epoch of the elected leader is established. The voters are told, because a new connection
     * repeats the last notification, and an old vote would say that this server has no leader.
     */
    public void refresh(long epoch) {
        if (phase != Phase.SETTLED) {
            throw new IllegalStateException("epoch " + epoch + " while " + phase);
        }
        vote = new Vote(vote.leader(), vote.zxid(), epoch, vote.round());
        forOtherVoters(this::tell);
    }

    /** Tells a voter that does not follow who leads, and who the members are. */
    public void remind(long voter) {
        tell(voter);
    }

    /**
     * The same at each ping of a leader. A connected voter is reminded less and less often:
     * ZooKeeper must also hear from the followers, and asks them only after up to a minute without
     * any notification. With {@code asQuery}, each call sends a query, to find a dead connection.
     */
    public void remindAgain(long voter, boolean asQuery) {
        long count = reminders.merge(voter, 1L, Long::sum);
        boolean due = Long.bitCount(count) == 1 || count % REMINDER_PINGS_MAX == 0;
        if (due || asQuery || unreachable.contains(voter)) {
            tell(voter, asQuery);
        }
    }

    /** Asks all voters what they do. ZooKeeper does not answer. */
    public void query() {
        forOtherVoters(voter -> effects.send(voter, notification(vote.round()).asQuery()));
    }

    /** Elections do not wait for that voter until it is heard again. */
    public void markSilent(long voter) {
        silent.add(voter);
    }

    /**
     * Until that time, this server joins the elected server again only if its epoch is established.
     * Otherwise a voter that leaves would return at once, because the next one has not left yet.
     */
    public void abandon(long untilMillis) {
        abandoned = vote;
        abandonedUntil = untilMillis;
    }

    /** Whether that voter is unreachable or silent. */
    public boolean isAbsent(long voter) {
        return unreachable.contains(voter) || silent.contains(voter);
    }

    /** A notification came from that server. */
    public void receive(long from, Notification notification, long nowMillis) {
        if (phase == Phase.NEW || from == sid) {
            return;
        }
        silent.remove(from);
        if (notification.query()) {
            tell(from);
        }
        if (!isCandidate(from)) {
            // Nobody connects to observers and new servers: they ask. Two of them that both look
            // for a leader have nothing to tell each other.
            if (notification.state() == PeerState.LOOKING && (!isLooking() || roster.votes())) {
                tell(from);
            }
            return;
        }
        Ballot ballot = Ballot.of(notification);
        boolean looks = ballot.state() == PeerState.LOOKING;
        if (!isLooking()) {
            if (looks) {
                tell(from);
            }
            return;
        }
        resending.heard(from, nowMillis);
        if (effects.needsAnswer(from)) {
            tell(from);
        }
        if (looks && Standing.abstains(notification) && hasLostCandidate(from)) {
            // A voter without data takes nobody's round, so its own round means nothing.
            tryAgain(nowMillis);
        } else if (looks && ballot.vote().round() < vote.round()) {
            settled.remove(from);
            // A voter answers a non-voter without taking its round. The two would never stop.
            if (isCandidate(sid)) {
                tell(from);
            }
        } else if (isCandidate(ballot.vote().leader())) {
            switch (ballot.state()) {
                case LOOKING -> onLooking(from, ballot, nowMillis);
                case FOLLOWING, LEADING -> onSettled(from, ballot, nowMillis);
                case OBSERVING -> {} // The server votes, but is not a voter in its own
                    // configuration: it belongs to another ensemble.
            }
        }
    }

    /** A vote came from that server, and does not count. The server is soon asked again. */
    public void ignore(long from, long nowMillis) {
        settled.remove(from);
        resending.heard(from, nowMillis);
    }

    /** Whether that server votes, or would vote after a change of which this server has heard. */
    private boolean isCandidate(long other) {
        return roster.electorate().voters().contains(other);
    }

    /** Another server looks for a leader, in this round or a later one. */
    private void onLooking(long from, Ballot ballot, long nowMillis) {
        settled.remove(from);
        Vote theirs = ballot.vote();
        boolean forLostData = supports() && theirs.leader() == sid;
        if (abstains()
                || forLostData
                || theirs.zxid() == Standing.NO_DATABASE
                || theirs.round() > ROUND_MAX) {
            return;
        }
        boolean first = !round.contains(from);
        if (theirs.round() > vote.round()) {
            round.clear();
            Vote mine = initial.inRound(theirs.round());
            propose(isWorse(mine, theirs) ? theirs : mine, nowMillis);
        } else if (isWorse(vote, theirs)) {
            propose(theirs, nowMillis);
        } else if (first) {
            // It may not have been looking yet when it got our vote, and ignored it.
            tell(from);
        }
        round.put(from, ballot);
        reckon(nowMillis);
        decideIfDue(nowMillis);
    }

    /** A voter without data helps no candidate that has gone, or that has lost its data. */
    private boolean hasLostCandidate(long withoutData) {
        return phase == Phase.ELECTING
                && !abstains()
                && !supports()
                && roster.votes()
                && vote.leader() != sid
                && (vote.leader() == withoutData || unreachable.contains(vote.leader()));
    }

    private boolean isWorse(Vote mine, Vote theirs) {
        if (phase == Phase.LEAVING) {
            return false;
        }
        VoteOrder order = VoteOrder.of(roster.now());
        return isForPresentLeader(theirs.round())
                ? !VoteOrder.isShorter(theirs, initial) && order.prefersPresent(theirs, mine)
                : order.isBetter(theirs, mine);
    }

    /**
     * While a change of the members is half done, some voters do not know of it, and cannot vote
     * for a server that it adds. Other voters may be unable to vote for any other server. So in
     * every second round this server prefers voters of the membership in force, as long as their
     * histories are not shorter than its own.
     */
    private boolean isForPresentLeader(long inRound) {
        return inRound % 2 == 1 && roster.now().proposed().isPresent();
    }

    /** Nobody was elected, perhaps because of what {@link #isForPresentLeader} says. */
    private boolean mustTryAgain() {
        return phase == Phase.ELECTING
                && !abstains()
                && roster.votes()
                && roster.now().proposed().isPresent()
                && resending.isSlow();
    }

    private void tryAgain(long nowMillis) {
        initial = initial.inRound(vote.round() + 1);
        begin(Phase.ELECTING, nowMillis);
        reckon(nowMillis);
    }

    /** Another server has a leader. */
    private void onSettled(long from, Ballot ballot, long nowMillis) {
        if (phase != Phase.ELECTING
                || (nowMillis < abandonedUntil && ballot.vote().equals(abandoned))) {
            return;
        }
        settled.put(from, ballot);
        boolean sameRound = ballot.vote().round() == vote.round();
        if (sameRound) {
            round.put(from, ballot);
        }
        // A leader that has not heard of a proposed membership needs no quorum of it.
        if ((sameRound && isElected(round, ballot, roster.quorums()))
                || isElected(settled, ballot, roster.current().quorums())) {
            decide(ballot.vote(), true);
        } else if (sameRound) {
            reckon(nowMillis);
            decideIfDue(nowMillis);
        }
    }

    /** Whether a quorum and the leader itself agree. Followers may not know yet that it is gone. */
    private boolean isElected(Tally tally, Ballot ballot, Quorums quorums) {
        long leader = ballot.vote().leader();
        boolean leads =
                leader == sid
                        ? roster.votes()
                                && !abstains()
                                && !supports()
                                && ballot.vote().round() == vote.round()
                        : tally.isLeading(leader);
        return leads && tally.isQuorum(ballot, quorums);
    }

    /** The election does not wait for a voter that is not reachable. */
    public void reachable(long other, boolean reachable, long nowMillis) {
        reminders.remove(other);
        if (reachable) {
            unreachable.remove(other);
            if (isLooking() && isCandidate(other) && other != sid) {
                tell(other);
            }
        } else {
            unreachable.add(other);
            settled.remove(other);
            if (phase == Phase.ELECTING) {
                reckon(nowMillis);
                decideIfDue(nowMillis);
            }
        }
    }

    /** The time is {@code nowMillis}. Does everything that was due by then. */
    public void tick(long nowMillis) {
        decideIfDue(nowMillis);
        if (isLooking() && nowMillis >= resending.at()) {
            if (resending.heardCount() < others()) {
                effects.dialVoters();
            }
            if (mustTryAgain()) {
                tryAgain(nowMillis);
                return;
            }
            resending.slowDown(roster.votes() && !abstains());
            resending.sent(nowMillis);
            // A query must get an answer, so it shows soon that a connection is dead.
            forOtherVoters(voter -> tell(voter, effects.answerQueries()));
        }
    }

    private int others() {
        return roster.quorums().voters().size() - (roster.isVoter(sid) ? 1 : 0);
    }

    /** Whether this server waits for the result of a round. */
    public boolean isElecting() {
        return phase == Phase.ELECTING;
    }

    private boolean isLooking() {
        return phase == Phase.ELECTING || phase == Phase.LEAVING;
    }

    /** The time at which {@link #tick} has something to do; {@link Long#MAX_VALUE} for never. */
    public long nextMillis() {
        return isLooking() ? Math.min(resending.at(), decideAt) : NEVER;
    }

    /** Whether the other voters had their leader already when this server asked. */
    public boolean hasFoundLeader() {
        return foundLeader;
    }

    /** The role that other servers are told. */
    public PeerState state() {
        return state;
    }

    /** The vote that other servers are told. */
    public Vote vote() {
        return vote;
    }

    private void propose(Vote proposal, long nowMillis) {
        vote = proposal;
        decideAt = NEVER;
        if (roster.votes() && !abstains()) {
            round.put(sid, mine());
        }
        broadcast(nowMillis);
    }

    private Ballot mine() {
        return new Ballot(PeerState.LOOKING, vote, Notification.VERSION);
    }

    /** Computes when the round ends, as far as is known now. */
    private void reckon(long nowMillis) {
        if (phase != Phase.ELECTING || !round.isQuorum(mine(), roster.quorums())) {
            decideAt = NEVER;
        } else {
            // Voters with another vote have not received ours yet.
            decideAt =
                    Math.min(decideAt, hasEverybodySpoken() ? nowMillis : nowMillis + waitMillis);
        }
    }

    private boolean hasEverybodySpoken() {
        for (long voter : roster.electorate().voters()) {
            if (voter != sid
                    && roster.electorate().weight(voter) > 0
                    && !isAbsent(voter)
                    && !round.contains(voter)) {
                return false;
            }
        }
        return true;
    }

    private void decideIfDue(long nowMillis) {
        if (phase == Phase.ELECTING && nowMillis >= decideAt) {
            decide(vote, false);
        }
    }

    private void decide(Vote elected, boolean found) {
        foundLeader = found;
        vote = elected;
        phase = Phase.DECIDED;
        effects.decided(elected);
    }

    private void broadcast(long nowMillis) {
        resending.sent(nowMillis);
        forOtherVoters(this::tell);
    }

    private void forOtherVoters(LongConsumer action) {
        for (long voter : roster.electorate().voters()) {
            if (voter != sid) {
                action.accept(voter);
            }
        }
    }

    private void tell(long to) {
        tell(to, false);
    }

    private void tell(long to, boolean asQuery) {
        // Every server answers a vote of an earlier round at once, also ZooKeeper.
        boolean needsAnswer = isElecting() && effects.needsAnswer(to);
        Notification own = notification(needsAnswer ? 0 : vote.round());
        effects.send(to, asQuery ? own.asQuery() : own);
    }

    private Notification notification(long inRound) {
        return standing.toVote(
                Notification.of(
                                state,
                                vote.leader(),
                                vote.zxid(),
                                inRound,
                                vote.peerEpoch(),
                                roster.text())
                        .withProposed(roster.proposedText()));
    }
}
