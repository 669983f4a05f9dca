package zabra.consensus.zab;

import java.util.EnumSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import zabra.consensus.election.Election;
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

        /** The voter helps to elect a server with that history or a better one, and copies it. */
        record Support(Election.Vote least) implements Step {}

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

    /** When a first start goes on without the other voters. */
    private long firstStartAt = Learners.NEVER;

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
        return firstStartAt > member.now() ? firstStartAt : Learners.NEVER;
    }

    Step next(Abstention own) {
        Quorums quorums = member.roster().quorums();
        SortedSet<Long> withData = others(Presence.WITH_DATA);
        SortedSet<Long> missing = others(Presence.ABSENT, Presence.SILENT);
        firstStartAt = Learners.NEVER;
        if (!others(Presence.SETTLED).isEmpty() || quorums.containsQuorum(withData)) {
            quorumSince = Learners.NEVER;
            return FOR_LEADER;
        }
        if (!quorums.containsQuorum(allBut(missing))) {
            quorumSince = Learners.NEVER;
            return new Step.Wait(missing);
        }
        quorumSince = Math.min(quorumSince, member.now());
        if (!quorums.containsQuorum(allBut(withData))) {
            // Each quorum that has acknowledged a write includes a voter with data.
            return support(withData, Presence.EMPTY, Presence.ABSTAINING);
        }
        Autocreate autocreate = member.history().autocreate();
        if (own == Abstention.WITHOUT_LOG && missing.isEmpty() && autocreate != Autocreate.AGREED) {
            return new Step.Vote("all voters run, and no quorum has a log");
        }
        // A damaged voter may have the last copy of a write. Only a person can give that up.
        if (own != Abstention.EMPTY || !others(Presence.ABSTAINING).isEmpty()) {
            return new Step.Wait(missing);
        }
        boolean goesOn =
                switch (autocreate) {
                    case TRUE -> missing.isEmpty() || isFirstStartDue(missing);
                    case AGREED -> missing.isEmpty() && withData.isEmpty() && hasNobodyHadLeader();
                    case FALSE -> false;
                };
        if (!goesOn) {
            return new Step.Wait(missing);
        }
        return withData.isEmpty()
                ? new Step.Vote("no voter is known to have data: a new ensemble begins")
                : support(withData, Presence.EMPTY);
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
        firstStartAt = quorumSince + (silent ? SILENT_MILLIS : ABSENT_MILLIS);
        return member.now() >= firstStartAt;
    }

    private boolean hasNobodyHadLeader() {
        return member.roster().quorums().voters().stream()
                .flatMap(voter -> attendance.vote(voter).stream())
                .allMatch(vote -> vote.peerEpoch() <= 0);
    }

    /**
     * Only as many voters help as a quorum needs, the lowest numbers first. The new leader then
     * needs the promises of the voters with data, and compares their real histories with its own. A
     * vote can name a shorter history; see {@link Candidacy}.
     */
    private Step support(Set<Long> withData, Presence... helpers) {
        Set<Long> before = new TreeSet<>(others(helpers).headSet(member.sid()));
        before.addAll(withData);
        if (member.roster().quorums().containsQuorum(before)) {
            return FOR_LEADER;
        }
        Election.Vote best = null;
        long round = 0;
        for (long voter : withData) {
            Notification vote = attendance.vote(voter).orElseThrow();
            var theirs = new Election.Vote(vote.leader(), vote.zxid(), vote.peerEpoch(), 0);
            if (best == null || member.voting().election().isBetter(theirs, best)) {
                best = theirs;
            }
            round = Math.max(round, vote.electionEpoch());
        }
        // The best server may have gone, or may have lost its data since that vote.
        return best != null && withData.contains(best.leader())
                ? new Step.Support(best.inRound(round))
                : FOR_LEADER;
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
