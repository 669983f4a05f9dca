package zabra.consensus.zab;

import java.util.EnumSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import zabra.consensus.election.Election;
import zabra.consensus.election.Remains;
import zabra.consensus.election.Standing;
import zabra.consensus.election.VoteOrder;
import zabra.consensus.quorum.Memberships;
import zabra.consensus.zab.Attendance.Presence;
import zabra.protocol.quorum.Notification;

/**
 * Decides what a voter without data does while it finds no leader. The voter may have lost
 * acknowledged writes, so it waits while an absent voter could have a write that no present voter
 * has. The decision changes nothing.
 *
 * @param own what the voter has
 * @param members the members that the voter knows, also those of a change that it has only heard of
 * @param waitedMillis for how long {@link #lacksOnlyData} has been true
 */
record Readmission(Own own, Memberships members, Attendance attendance, long waitedMillis) {
    /**
     * @param ensembleId the id in the voter's tree; 0 for none
     */
    record Own(
            long sid,
            Abstention why,
            Remains remains,
            long currentEpoch,
            long ensembleId,
            Autocreate autocreate) {}

    /** What the voter does next. */
    sealed interface Step {
        /**
         * @param voters the voters that must come; empty if the present voters must act
         * @param untilMillis the value of {@code waitedMillis} that ends this wait; {@link
         *     Learners#NEVER} for none
         */
        record Wait(SortedSet<Long> voters, long untilMillis) implements Step {}

        /** The voter helps to elect a server with that history or a better one, and copies it. */
        record Support(Election.Vote least, Proof proof) implements Step {}

        /** The voter votes with what its files have, which may be nothing. */
        record Vote(String why) implements Step {}
    }

    /** What shows that a supported leader has each acknowledged write. */
    enum Proof {
        /** The leader compares the real histories of the voters with data. */
        PROMISES,
        /** The voters with data cannot all reach one leader, so only their votes show it. */
        VOTES,
        /** Nothing. Writes that only the lost disks had are gone. */
        NONE
    }

    /** A first start waits so long for a voter that takes no connection. */
    private static final long ABSENT_MILLIS = 3_000;

    /** The same for a voter that is connected, and does not vote. */
    private static final long SILENT_MILLIS = 20_000;

    private static final Step FOR_LEADER = waitFor(new TreeSet<>());

    /** Whether the present voters are a quorum, and those with data are none. */
    boolean lacksOnlyData() {
        return others(Presence.SETTLED).isEmpty()
                && !canElect(others(Presence.WITH_DATA))
                && members.quorums().containsQuorum(allBut(missing()));
    }

    /**
     * Whether these voters are a quorum of each known membership, as a leader with an open change
     * needs.
     */
    private boolean canElect(Set<Long> voters) {
        return members.electorate().containsQuorum(voters);
    }

    Step next() {
        SortedSet<Long> withData = others(Presence.WITH_DATA);
        SortedSet<Long> settled = others(Presence.SETTLED);
        if (!settled.isEmpty()) {
            // If too few voters have a leader, they may need a restart with the new members.
            return members.quorums().containsQuorum(settled) ? FOR_LEADER : waitFor(settled);
        }
        if (canElect(withData)) {
            return besideQuorum(withData);
        }
        if (!lacksOnlyData()) {
            return waitFor(missing());
        }
        if (members.electorate().meetsEachQuorum(withData)) {
            // Each quorum that has acknowledged a write includes a voter with data.
            return support(withData, Proof.PROMISES);
        }
        // A damaged voter may have the last copy of a write. Only a person can give that up.
        if (own.why == Abstention.DAMAGED || !others(Presence.ABSTAINING).isEmpty()) {
            return waitFor(missing());
        }
        if (goesOn()) {
            return withBestData(withData);
        }
        if (mayBeFirstStart()) {
            boolean silent = !others(Presence.SILENT).isEmpty() || !attendance.knowsSingleServers();
            long millis = silent ? SILENT_MILLIS : ABSENT_MILLIS;
            return waitedMillis >= millis
                    ? withBestData(withData)
                    : new Step.Wait(missing(), millis);
        }
        return waitFor(missing());
    }

    /**
     * These voters elect a leader by themselves, unless an operator is replacing a host by editing
     * the files. Voters with different lists ignore each other's new voters, so they may elect
     * nobody.
     */
    private Step besideQuorum(SortedSet<Long> withData) {
        SortedSet<Long> withOtherList = withOtherList();
        boolean showRealHistories =
                withData.stream()
                        .allMatch(voter ->
                                Standing.of(vote(voter)).orElseThrow() instanceof Standing.Votes);
        boolean helps =
                !withOtherList.isEmpty()
                        && own.autocreate == Autocreate.TRUE
                        && members.equals(Memberships.of(members.current()))
                        && showRealHistories
                        && ensembles(withData).size() <= 1;
        return helps ? supportBest(withData, Proof.VOTES) : waitFor(withOtherList);
    }

    /**
     * The voter whose tree this voter copies before its next step, if there is one. The best
     * running voter may be the next to lose its disk, and ZooKeeper would have a second copy by
     * then.
     *
     * <p>A voter with damaged files or without its log keeps its files, because a person may mend
     * them.
     */
    OptionalLong source() {
        SortedSet<Long> withData = others(Presence.WITH_DATA);
        if (own.autocreate == Autocreate.FALSE
                || (own.why != Abstention.EMPTY && own.why != Abstention.UNFINISHED_COPY)
                || !others(Presence.SETTLED).isEmpty()
                || canElect(withData)
                || others(Presence.WITH_DATA, Presence.ABSTAINING).stream()
                        .anyMatch(voter -> vote(voter).restored())) {
            return OptionalLong.empty();
        }
        long newest = own.remains instanceof Remains.Snapshot(long zxid) ? zxid : 0;
        OptionalLong source = OptionalLong.empty();
        for (long voter : others(Presence.WITH_DATA, Presence.WITHOUT_LOG)) {
            Notification vote = vote(voter);
            if (vote.offeredZxid() > newest
                    && !differ(own.ensembleId, vote.ensembleId())
                    && !isForeignTo(withData, vote.ensembleId())) {
                source = OptionalLong.of(voter);
                newest = vote.offeredZxid();
            }
        }
        return source;
    }

    /** The voters with data that may never get their quorum from this voter's help. */
    SortedSet<Long> withOtherList() {
        SortedSet<Long> found = others(Presence.WITH_DATA);
        found.removeIf(voter -> !attendance.listsOtherVoters(voter, members.current()));
        return found;
    }

    private static Step waitFor(SortedSet<Long> voters) {
        return new Step.Wait(voters, Learners.NEVER);
    }

    /** Whether the voters go on with what they have, although a quorum of them lacks data. */
    private boolean goesOn() {
        SortedSet<Long> missing = missing();
        if (!missing.isEmpty()) {
            return missing.stream().allMatch(attendance::isGivenUp);
        }
        boolean isEmpty = own.why == Abstention.EMPTY;
        return switch (own.autocreate) {
            case TRUE -> true;
            case AGREED -> isEmpty && others(Presence.WITH_DATA).isEmpty() && hasNobodyHadLeader();
            case FALSE -> !isEmpty;
        };
    }

    /**
     * Only the voter with the newest snapshot goes on without its log, and only if no log reaches
     * as far. An election cannot choose, because it prefers the epochs of the lost logs. A copy of
     * another ensemble's tree never beats a log.
     */
    private Step withBestData(SortedSet<Long> withData) {
        if (isForeignTo(withData, own.ensembleId)) {
            return FOR_LEADER;
        }
        long newest = own.remains instanceof Remains.Snapshot(long zxid) ? zxid : -1;
        long owner = newest < 0 ? -1 : own.sid;
        for (long voter : others(Presence.WITHOUT_LOG)) {
            long snapshot = vote(voter).snapshotZxid();
            boolean foreign = isForeignTo(withData, vote(voter).ensembleId());
            if (!foreign && (snapshot > newest || (snapshot == newest && voter > owner))) {
                owner = voter;
                newest = snapshot;
            }
        }
        if (best(withData).isPresent() && (owner < 0 || best(withData).get().zxid() >= newest)) {
            return support(withData, Proof.NONE);
        }
        if (owner < 0) {
            return new Step.Vote("no voter is known to have data: a new ensemble begins");
        }
        return owner == own.sid
                ? new Step.Vote("no quorum has a log, and this server has the newest tree")
                : FOR_LEADER;
    }

    /**
     * Two empty voters look like a first start, also if they have lost their disks. First starts
     * are far more common, so the voters begin unless they have heard of data.
     */
    private boolean mayBeFirstStart() {
        return own.autocreate == Autocreate.TRUE
                && own.why == Abstention.EMPTY
                && own.currentEpoch == 0
                && hasNobodyHadLeader()
                && missing().stream().noneMatch(attendance::isWitness);
    }

    private boolean hasNobodyHadLeader() {
        return members.electorate().voters().stream()
                .flatMap(voter -> attendance.vote(voter).stream())
                .allMatch(vote -> vote.peerEpoch() <= 0);
    }

    /**
     * Only as many voters help as a quorum needs, so that a leader that counts every promise
     * usually needs the voters with data. Two voters can still both help, so {@link Discovery} has
     * the real guard. A vote can name a shorter history; see {@link Candidacy}.
     */
    private Step support(Set<Long> withData, Proof proof) {

        // The voters without a log help first, because the new epoch must be above their epochs.
        SortedSet<Long> withoutLog = others(Presence.WITHOUT_LOG);
        Set<Long> before = new TreeSet<>(withData);
        if (own.remains instanceof Remains.Snapshot) {
            before.addAll(withoutLog.headSet(own.sid));
        } else {
            before.addAll(withoutLog);
            before.addAll(others(Presence.EMPTY, Presence.ABSTAINING).headSet(own.sid));
        }
        // An earlier helper may have settings or a release with which it never helps.
        if (canElect(before) && waitedMillis < SILENT_MILLIS) {
            return new Step.Wait(new TreeSet<>(), SILENT_MILLIS);
        }
        return supportBest(withData, proof);
    }

    private Step supportBest(Set<Long> withData, Proof proof) {
        // The best server may have gone, or may have lost its data since that vote.
        return best(withData)
                .filter(vote -> withData.contains(vote.leader()))
                .<Step>map(vote -> new Step.Support(vote, proof))
                .orElse(FOR_LEADER);
    }

    /** The best vote of these voters, in their highest round. */
    private Optional<Election.Vote> best(Set<Long> voters) {
        Election.Vote best = null;
        long round = 0;
        for (long voter : voters) {
            Notification vote = vote(voter);
            var theirs = new Election.Vote(vote.leader(), vote.zxid(), vote.peerEpoch(), 0);
            if (best == null || VoteOrder.of(members).isBetter(theirs, best)) {
                best = theirs;
            }
            round = Math.max(round, vote.electionEpoch());
        }
        return best == null ? Optional.empty() : Optional.of(best.inRound(round));
    }

    /** The ids in the data of these voters. */
    private Set<Long> ensembles(Set<Long> voters) {
        Set<Long> ids = new TreeSet<>();
        voters.forEach(voter -> ids.add(vote(voter).ensembleId()));
        ids.remove(0L);
        return ids;
    }

    private boolean isForeignTo(Set<Long> voters, long id) {
        return ensembles(voters).stream().anyMatch(theirs -> differ(theirs, id));
    }

    private static boolean differ(long id, long other) {
        return VoteFilter.areOfDifferentEnsembles(id, other);
    }

    private Notification vote(long voter) {
        return attendance.vote(voter).orElseThrow();
    }

    private SortedSet<Long> missing() {
        return others(Presence.ABSENT, Presence.SILENT);
    }

    private SortedSet<Long> allBut(Set<Long> some) {
        SortedSet<Long> rest = new TreeSet<>(members.electorate().voters());
        rest.removeAll(some);
        return rest;
    }

    private SortedSet<Long> others(Presence... wanted) {
        Set<Presence> kinds = EnumSet.of(wanted[0], wanted);
        SortedSet<Long> found = allBut(Set.of(own.sid));
        found.removeIf(voter -> !kinds.contains(presence(voter)));
        return found;
    }

    /**
     * By its own list, a voter may have elected a server that still lacks a quorum of this list.
     */
    private Presence presence(long voter) {
        Presence presence = attendance.presence(voter);
        boolean followsInVain =
                presence == Presence.SETTLED
                        && attendance.presence(vote(voter).leader()) == Presence.WITH_DATA
                        && attendance.listsOtherVoters(voter, members.current());
        return followsInVain ? Presence.WITH_DATA : presence;
    }
}
