package zabra.consensus.zab;

import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import zabra.consensus.election.Election;
import zabra.consensus.election.VoteOrder;
import zabra.consensus.quorum.Quorums;
import zabra.consensus.zab.Attendance.Presence;
import zabra.protocol.quorum.Notification;

/**
 * Decides what a voter without data does while it finds no leader. The voter may have lost
 * acknowledged writes, so it waits while an absent voter could have a write that no present voter
 * has.
 */
final class Readmission {
    /** What the voter does next. */
    sealed interface Step {
        /**
         * @param voters the voters that must come; empty if the present voters must act
         */
        record Wait(SortedSet<Long> voters) implements Step {}

        /**
         * The voter helps to elect a server with that history or a better one, and copies it.
         *
         * @param hasAllWrites whether that history has each acknowledged write for certain
         */
        record Support(Election.Vote least, boolean hasAllWrites) implements Step {}

        /** The voter votes with what its files have, which may be nothing. */
        record Vote(String why) implements Step {}
    }

    /** A first start waits so long for a voter that takes no connection. */
    private static final long ABSENT_MILLIS = 3_000;

    /** The same for a voter that is connected, and does not vote. */
    private static final long SILENT_MILLIS = 20_000;

    private static final Step FOR_LEADER = new Step.Wait(new TreeSet<>());

    private final PhaseContext member;
    private final Attendance attendance;

    /** Since when the present voters are a quorum. */
    private long quorumSince = Learners.NEVER;

    /** When the present wait ends. */
    private long dueAt = Learners.NEVER;

    private boolean hasAskedSingleServers;

    Readmission(PhaseContext member, Attendance attendance) {
        this.member = member;
        this.attendance = attendance;
    }

    /** See {@link Zab#onSingleServers}. */
    void singleServers(Set<Long> withData) {
        withData.forEach(attendance::runsAlone);
        hasAskedSingleServers = true;
    }

    /** The time at which {@link #next} may give another answer without any new vote. */
    long nextMillis() {
        return dueAt > member.now() ? dueAt : Learners.NEVER;
    }

    Step next(Abstention own) {
        Quorums quorums = member.roster().quorums();
        SortedSet<Long> withData = others(Presence.WITH_DATA);
        SortedSet<Long> settled = others(Presence.SETTLED);
        SortedSet<Long> missing = others(Presence.ABSENT, Presence.SILENT);
        dueAt = Learners.NEVER;
        if (!settled.isEmpty() || quorums.containsQuorum(withData)) {
            quorumSince = Learners.NEVER;
            // If too few voters have a leader, they may need a restart with the new members.
            return quorums.containsQuorum(settled) ? FOR_LEADER : new Step.Wait(settled);
        }
        if (!quorums.containsQuorum(allBut(missing))) {
            quorumSince = Learners.NEVER;
            return new Step.Wait(missing);
        }
        quorumSince = Math.min(quorumSince, member.now());
        if (!quorums.containsQuorum(allBut(withData))) {
            // Each quorum that has acknowledged a write includes a voter with data.
            return support(own, withData, true);
        }
        // A damaged voter may have the last copy of a write. Only a person can give that up.
        if (own == Abstention.DAMAGED
                || !others(Presence.ABSTAINING).isEmpty()
                || !goesOn(own, missing)) {
            return new Step.Wait(missing);
        }
        return withBestData(own, withData);
    }

    /** Whether the voters go on with what they have, although a quorum of them lacks data. */
    private boolean goesOn(Abstention own, Set<Long> missing) {
        boolean isEmpty = own == Abstention.EMPTY;
        return switch (member.history().autocreate()) {
            case TRUE -> missing.isEmpty() || (isEmpty && isFirstStartDue(missing));
            case AGREED ->
                    missing.isEmpty()
                            && isEmpty
                            && others(Presence.WITH_DATA).isEmpty()
                            && hasNobodyHadLeader();
            case FALSE -> missing.isEmpty() && !isEmpty;
        };
    }

    /**
     * Only the voter with the newest snapshot goes on without its log, and only if no log reaches
     * as far. An election cannot choose, because it prefers the epochs of the lost logs.
     */
    private Step withBestData(Abstention own, SortedSet<Long> withData) {
        long owner = own == Abstention.WITHOUT_LOG ? member.sid() : -1;
        long newest = owner < 0 ? -1 : member.history().remains();
        for (long voter : others(Presence.WITHOUT_LOG)) {
            long snapshot = attendance.vote(voter).orElseThrow().snapshotZxid();
            if (snapshot > newest || (snapshot == newest && voter > owner)) {
                owner = voter;
                newest = snapshot;
            }
        }
        if (best(withData).isPresent() && (owner < 0 || best(withData).get().zxid() >= newest)) {
            return support(own, withData, false);
        }
        if (owner < 0) {
            return new Step.Vote("no voter is known to have data: a new ensemble begins");
        }
        return owner == member.sid()
                ? new Step.Vote("all voters run, and no quorum has a log")
                : FOR_LEADER;
    }

    /**
     * Two empty voters look like a first start, also if they have lost their disks. First starts
     * are far more common, so the voters begin unless they have heard of data.
     */
    private boolean isFirstStartDue(Set<Long> missing) {
        if (member.history().currentEpoch() > 0
                || !hasNobodyHadLeader()
                || missing.stream().anyMatch(attendance::isWitness)) {
            return false;
        }
        boolean silent = !others(Presence.SILENT).isEmpty() || !hasAskedSingleServers;
        return hasWaited(silent ? SILENT_MILLIS : ABSENT_MILLIS);
    }

    private boolean hasWaited(long millis) {
        dueAt = quorumSince + millis;
        return member.now() >= dueAt;
    }

    private boolean hasNobodyHadLeader() {
        return member.roster().quorums().voters().stream()
                .flatMap(voter -> attendance.vote(voter).stream())
                .allMatch(vote -> vote.peerEpoch() <= 0);
    }

    /**
     * Only as many voters help as a quorum needs, so that a leader that counts every promise
     * usually needs the voters with data. Two voters can still both help, so {@link Discovery} has
     * the real guard. A vote can name a shorter history; see {@link Candidacy}.
     */
    private Step support(Abstention own, Set<Long> withData, boolean hasAllWrites) {
        // The voters without a log help first, because the new epoch must be above their epochs.
        SortedSet<Long> withoutLog = others(Presence.WITHOUT_LOG);
        Set<Long> before = new TreeSet<>(withData);
        if (own == Abstention.WITHOUT_LOG) {
            before.addAll(withoutLog.headSet(member.sid()));
        } else {
            before.addAll(withoutLog);
            before.addAll(others(Presence.EMPTY, Presence.ABSTAINING).headSet(member.sid()));
        }
        // An earlier helper may have settings or a release with which it never helps.
        if (member.roster().quorums().containsQuorum(before) && !hasWaited(SILENT_MILLIS)) {
            return FOR_LEADER;
        }
        // The best server may have gone, or may have lost its data since that vote.
        return best(withData)
                .filter(vote -> withData.contains(vote.leader()))
                .<Step>map(vote -> new Step.Support(vote, hasAllWrites))
                .orElse(FOR_LEADER);
    }

    /** The best vote of these voters, in their highest round. */
    private Optional<Election.Vote> best(Set<Long> voters) {
        Election.Vote best = null;
        long round = 0;
        for (long voter : voters) {
            Notification vote = attendance.vote(voter).orElseThrow();
            var theirs = new Election.Vote(vote.leader(), vote.zxid(), vote.peerEpoch(), 0);
            if (best == null || VoteOrder.of(member.roster().now()).isBetter(theirs, best)) {
                best = theirs;
            }
            round = Math.max(round, vote.electionEpoch());
        }
        return best == null ? Optional.empty() : Optional.of(best.inRound(round));
    }

    private SortedSet<Long> allBut(Set<Long> some) {
        SortedSet<Long> rest = new TreeSet<>(member.roster().quorums().voters());
        rest.removeAll(some);
        return rest;
    }

    private SortedSet<Long> others(Presence... wanted) {
        Set<Presence> kinds = EnumSet.of(wanted[0], wanted);
        SortedSet<Long> found = allBut(Set.of(member.sid()));
        found.removeIf(voter -> !kinds.contains(attendance.presence(voter)));
        return found;
    }
}
