package zabra.consensus.zab;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import zabra.consensus.election.Election;
import zabra.consensus.election.Remains;
import zabra.consensus.election.Standing;
import zabra.consensus.quorum.InvalidMembershipException;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.consensus.quorum.Roster;
import zabra.protocol.quorum.Notification;

/**
 * A member's part in elections. Votes that arrive before its own next vote is known are kept until
 * then. A decision is kept until the election has finished its present event.
 */
final class Voting {
    /** At most this many servers that are not in the configuration can vote early. */
    private static final int EARLY_MAX = 100;

    /** After so long, a server without data looks again whom it can help. */
    private static final long SUPPORT_MILLIS = 2_000;

    /** More elections than a voter that was given up can have seen. */
    private static final long SKIPPED_EPOCHS = 1_000;

    private final PhaseContext member;
    private final Election election;
    private final Candidacy candidacy = new Candidacy();
    private final VoteFilter filter;
    private final Attendance attendance = new Attendance();

    /** The last vote of each server. */
    private final Map<Long, Notification> early = new TreeMap<>();

    private Election.Vote decided;

    /** Since when {@link Readmission#lacksOnlyData} has been true. */
    private long lacksOnlyDataSince = Learners.NEVER;

    /** When the present support or wait of a voter without data ends. */
    private long dueAt = Learners.NEVER;

    Voting(PhaseContext member) {
        this.member = member;
        filter = new VoteFilter(member);

        election =
                new Election(
                        member.options().sid(),
                        member.roster(),
                        member.options().timing().electionWaitMillis(),
                        new Ballot());
    }

    /** The object that tells others about this server's vote; see {@link Election}. */
    Election election() {
        return election;
    }

    /**
     * Voters that are alive have chosen this server, and no quorum of them has come. Ends the
     * calling phase, which must not do anything afterwards.
     */
    void withdraw(String why) {
        candidacy.withdraw();
        member.look(why + ", so this server lets another one lead");
    }

    /** The round of this server's last vote. */
    long round() {
        return election.vote().round();
    }

    /** The epoch of the elected leader is established. */
    void established(long epoch) {
        election.refresh(epoch);
        candidacy.established();
        member.startWaits().established();
        filter.clear();
    }

    /** A supporter has the whole history of its leader, and votes from now on. */
    void admitted() {
        member.effects().abstains(Optional.empty());
        election.admitted(member.history().lastLogged(), member.history().currentEpoch());
    }

    /** Why this server does not vote; empty if it does. */
    Optional<Abstention> abstention() {
        History history = member.history();
        if (history.isVoting() && history.exclusion().isPresent() && !filter.hasHeardQuorum()) {
            return Optional.of(Abstention.RESTORED);
        }
        return history.abstention()
                .map(why ->
                        why == Abstention.EMPTY
                                        && history.lastLogged() > 0
                                        && member.replica().hasWrites()
                                ? Abstention.UNFINISHED_COPY
                                : why);
    }

    /**
     * Whether this server must drop a tree that is not this ensemble's. A new machine that has run
     * alone has such a tree without writes. A waiting voter may have copied one from a foreign
     * disk.
     */
    boolean mustForget() {
        History history = member.history();
        if (!history.isSettled()) {
            return false;
        }
        if (!history.isVoting()) {
            return abstention().equals(Optional.of(Abstention.UNFINISHED_COPY))
                    && filter.isCopyOutvoted();
        }
        return (filter.meetsOnlyOtherData() || filter.seesLastingEarlierEpoch())
                && history.mayForget()
                && !member.replica().hasWrites()
                && !member.roster().quorums().containsQuorum(Set.of(member.sid()));
    }

    /** Whether the voters that may be alive are a quorum without these. */
    boolean isQuorumWithout(Set<Long> voters) {
        Set<Long> others = new TreeSet<>(member.roster().quorums().voters());
        others.removeIf(each -> voters.contains(each) || election.isAbsent(each));
        return member.roster().quorums().containsQuorum(others);
    }

    boolean ignores(long from, Notification vote) {
        return filter.ignores(from, vote);
    }

    boolean mayBeForeign(long server) {
        return filter.mayBeForeign(server);
    }

    /** The elected leader lacks a transaction that this server knows to be committed. */
    void refuseLeader(String why) {
        filter.refuse(election.vote(), why);
    }

    void keep(long from, Notification notification) {
        if (member.roster().isMember(from) || early.size() < EARLY_MAX) {
            early.put(from, notification);
        }
    }

    /** The election connection to that server has opened or closed. */
    void reachable(long sid, boolean reachable) {
        if (attends(sid)) {
            attendance.reachable(sid, reachable);
        }
        election.reachable(sid, reachable, member.now());
    }

    /** A vote has come, in any phase. */
    void voted(long from, Notification notification) {
        filter.noteEnsemble(from, notification);
        if (attends(from)) {
            attendance.voted(from, notification);
        }
    }

    /** See {@link Zab#onSingleServers}. */
    void singleServers(Set<Long> withData) {
        attendance.singleServers(withData);
    }

    /** See {@link Zab#giveUp}. */
    void giveUp(Set<Long> voters) {
        if (lacksData()) {
            attendance.giveUp(voters);
        }
    }

    /** Tells the other voters at once what this server will have when its files have changed. */
    void abstain(Remains remains) {
        election.look(
                new Standing.Abstains(remains, member.history().currentEpoch()), member.now());
    }

    private boolean attends(long other) {
        return lacksData() && member.roster().electorate().voters().contains(other);
    }

    /**
     * Whether this server is a voter that must copy a state, or be admitted, before it votes. An
     * open change may need this server, although the members in force do not have it.
     */
    private boolean lacksData() {
        return !member.history().isVoting() && member.roster().isInElectorate();
    }

    /**
     * While this server looks for a leader, it learns from a vote who belongs to the ensemble, and
     * who will if a change is finished.
     *
     * @return whether this server must vote again, because other members are in force than it knew,
     *     or because it now counts as a voter without data
     */
    boolean learnMembers(long from, Notification notification) {
        if (filter.isForeign(from)) {
            return false;
        }
        boolean lackedData = lacksData();
        boolean adopted = adopt(from, notification);
        hear(from, notification);
        return adopted || lacksData() != lackedData;
    }

    /** A voter tells about a change that it has logged. This server may lack it. */
    private void hear(long from, Notification notification) {
        Roster roster = member.roster();
        String proposed = notification.proposed();
        if (!roster.changes() || proposed == null || !roster.isVoter(from)) {
            return;
        }
        try {
            Membership next = Membership.parse(proposed);
            if (next.version() > member.history().lastLogged()) {
                roster.hear(next);
            }
        } catch (InvalidMembershipException e) {
            // As in adopt.
        }
    }

    /**
     * It takes over a later membership from a server that it knows, or from one whose membership
     * has this server. It may have been away while the members changed.
     */
    private boolean adopt(long from, Notification notification) {
        Roster roster = member.roster();
        String config = notification.config();
        if (!roster.changes() || config == null || config.equals(roster.text())) {
            return false;
        }
        try {
            Membership theirs = Membership.parse(config);
            return (roster.isMember(from)
                            || (theirs.members().containsKey(from) && hasSelf(theirs)))
                    && roster.adopt(theirs);
        } catch (InvalidMembershipException e) {
            // Its sender uses something that this server does not know. The vote still counts.
            return false;
        }
    }

    /** Whether it is not only another server with the same number. */
    private boolean hasSelf(Membership theirs) {
        long sid = member.options().sid();
        Member here = member.roster().current().members().get(sid);
        Member there = theirs.members().get(sid);
        return here != null
                && there != null
                && here.endpoints().getFirst().host().equals(there.endpoints().getFirst().host());
    }

    /** Begins an election, with the votes that were kept. */
    void look() {
        History history = member.history();
        long epoch = history.currentEpoch();
        Optional<Abstention> abstention = abstention();
        member.effects().abstains(abstention);
        if (abstention.isEmpty()) {
            long sid = member.options().sid();
            if (member.replica().treeDiffers()) {
                candidacy.withdrawFirstVote();
            }
            Standing standing =
                    candidacy.standing(
                            sid,
                            history.lastLogged(),
                            epoch,
                            election.vote(),
                            election.hasFoundLeader());
            election.look(standing, member.now());
        } else {
            attendance.clear();
            dueAt = Learners.NEVER;
            abstain(remains());
        }
        Map<Long, Notification> votes = new TreeMap<>(early);
        early.clear();
        votes.forEach(this::receive);
    }

    private Remains remains() {
        return switch (abstention().orElseThrow()) {
            case EMPTY -> new Remains.Nothing();
            case WITHOUT_LOG, UNFINISHED_COPY -> new Remains.Snapshot(member.history().remains());
            case DAMAGED, RESTORED -> new Remains.Unknown();
        };
    }

    /** Passes a vote to the election. */
    void receive(long from, Notification notification) {
        if (election.isElecting()) {
            boolean abstained = abstention().isPresent();
            filter.heard(from, notification);
            if (filter.ignores(from, notification)) {
                election.ignore(from, member.now());
                return;
            }
            if (abstained && abstention().isEmpty()) {
                look();
            }
        }
        election.receive(from, notification, member.now());
    }

    /**
     * Votes for that server, and does not take part in elections any more; -1: votes for nobody.
     */
    void leave(long successor, long zxid) {
        early.clear();
        if (successor >= 0) {
            election.leave(successor, zxid, member.history().currentEpoch(), member.now());
        }
    }

    /** The decision since the last call, or null. */
    Election.Vote takeDecision() {
        Election.Vote vote = decided;
        decided = null;
        return vote;
    }

    /** The time at which {@link #readmit} has something to do without a new vote. */
    long nextMillis() {
        return isWaiting() ? dueAt : Learners.NEVER;
    }

    private boolean isWaiting() {
        return lacksData() && election.isElecting() && member.history().isSettled();
    }

    /** Takes the next step of a voter without data. May end the calling phase. */
    void readmit(IncomingCopy copy) {
        if (!isWaiting()) {
            return;
        }
        if (election.support().isPresent()) {
            if (member.now() >= dueAt) {
                look();
            }
            return;
        }
        Readmission readmission = readmission();
        dueAt = Learners.NEVER;
        Readmission.Step step = readmission.next();
        // A tree that shows no write is no copy, and must not be fetched again.
        OptionalLong source =
                readmission.source().stream()
                        .filter(voter ->
                                attendance.vote(voter).orElseThrow().offeredZxid()
                                        > member.history().lastLogged())
                        .findFirst();
        if (source.isPresent() && (step instanceof Readmission.Step.Wait || !copy.hasFailed())) {
            copy.ask(source.getAsLong());
        } else {
            copy.close();
        }
        if (!(step instanceof Readmission.Step.Wait) && (copy.isOpen() || skipsEpochs())) {
            return;
        }
        switch (step) {
            case Readmission.Step.Wait(SortedSet<Long> voters, long untilMillis) -> {
                member.effects().waitsFor(voters);
                if (untilMillis != Learners.NEVER) {
                    dueAt = lacksOnlyDataSince + untilMillis;
                }
            }
            case Readmission.Step.Support(Election.Vote least, Readmission.Proof proof) -> {
                if (proof == Readmission.Proof.NONE) {
                    member.effects().copiesBestData(least.leader());
                }
                member.effects().waitsFor(readmission.withOtherList());
                dueAt = member.now() + SUPPORT_MILLIS;
                election.look(
                        new Standing.Supports(
                                least, remains(), proof == Readmission.Proof.PROMISES),
                        member.now());
            }
            case Readmission.Step.Vote(String why) -> {
                member.history().admit();
                member.look(why);
            }
        }
    }

    /**
     * A voter that was given up may have seen later elections. It could come back, win one, and
     * undo all new writes. So the next epoch lies far ahead. Ends the calling phase if it returns
     * true.
     */
    private boolean skipsEpochs() {
        History history = member.history();
        long least = Math.max(history.currentEpoch(), attendance.greatestEpoch()) + SKIPPED_EPOCHS;
        if (!attendance.hasGivenUp()
                || history.acceptedEpoch() >= least
                || least >= PhaseContext.EPOCH_MAX) {
            return false;
        }
        history.storeAcceptedEpoch(least);
        member.look("an operator has given up the absent voters");
        return true;
    }

    private Readmission readmission() {
        History history = member.history();
        var own =
                new Readmission.Own(
                        member.sid(),
                        abstention().orElseThrow(),
                        remains(),
                        history.currentEpoch(),
                        member.replica().ensembleId(),
                        history.autocreate());
        long since = Math.min(lacksOnlyDataSince, member.now());
        var readmission =
                new Readmission(own, member.roster().now(), attendance, member.now() - since);
        lacksOnlyDataSince = readmission.lacksOnlyData() ? since : Learners.NEVER;
        return readmission;
    }

    /** Passes on what the election asks for. */
    private final class Ballot implements Election.Effects {
        @Override
        public void send(long to, Notification notification) {
            Notification own = notification.withEnsembleId(member.replica().ensembleId());
            OptionalLong offer =
                    election.isElecting() ? member.outgoingCopies().offer() : OptionalLong.empty();
            if (member.history().exclusion().isPresent()) {
                own = own.asRestored();
            }
            if (offer.isPresent()) {
                own = own.withOffer(offer.getAsLong());
            }
            boolean fast = member.failover().isEnabled();
            member.effects().vote(to, fast ? own.withFastFailover() : own);
        }

        @Override
        public void dialVoters() {
            member.effects().dialVoters();
        }

        @Override
        public boolean answerQueries() {
            return member.failover().isOn();
        }

        @Override
        public boolean needsAnswer(long voter) {
            return attends(voter) && attendance.needsAnswer(voter);
        }

        @Override
        public void decided(Election.Vote vote) {
            decided = vote;
        }
    }
}
