package zabra.consensus.zab;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import zabra.consensus.election.Election;
import zabra.consensus.election.Standing;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.PeerState;

/**
 * The voters that are alive, and cannot work with this leader unless it begins an election:
 *
 * <ul>
 *   <li>A voter that looks for a leader joins only one that a quorum of other voters names.
 *   <li>A voter of a later epoch cannot join. If it sends a query, it counts as one that looks.
 *   <li>A follower whose link is dead leaves only if a quorum has lost the leader.
 *   <li>A voter with uncommitted transactions joins only after their commit.
 * </ul>
 */
final class WaitingVoters {
    private final PhaseContext member;
    private final Learners learners;

    /** The running time since which each voter looks for a leader. */
    private final Map<Long, Long> looking = new TreeMap<>();

    /** The voters that have chosen another server, in this election or for a later epoch. */
    private final Set<Long> elsewhere = new TreeSet<>();

    WaitingVoters(PhaseContext member, Learners learners) {
        this.member = member;
        this.learners = learners;
    }

    void voted(long voter, Notification vote) {
        Election.Vote own = member.voting().election().vote();
        boolean looks = vote.state() == PeerState.LOOKING;
        boolean sameRound = vote.electionEpoch() == own.round();
        boolean forThis = vote.leader() == own.leader();
        boolean late = forThis && sameRound && vote.peerEpoch() == own.peerEpoch();
        boolean later = !looks && !forThis && vote.peerEpoch() > own.peerEpoch();
        boolean counts = !Standing.abstains(vote) && !member.voting().ignores(voter, vote);
        if ((looks || (later && vote.query())) && counts && !late) {
            looking.putIfAbsent(voter, member.pace().running());
        } else {
            looking.remove(voter);
        }
        elsewhere.remove(voter);
        if (later || (!forThis && sameRound)) {
            elsewhere.add(voter);
        }
    }

    /** Whether so many voters have chosen another server that the rest is no quorum. */
    boolean isOutvoted() {
        return !elsewhere.isEmpty()
                && !learners.hasQuorum(LearnerState.Stage.INTRODUCED)
                && !member.voting().isQuorumWithout(elsewhere);
    }

    void joined(long voter) {
        looking.remove(voter);
    }

    /** Forgets the voters that have joined this server, or are gone. */
    void review() {
        if (!looking.isEmpty()) {
            Election election = member.voting().election();
            looking.keySet().removeIf(voter -> isHeardOnLink(voter) || election.isAbsent(voter));
        }
    }

    boolean isAnyLooking() {
        return !looking.isEmpty();
    }

    /** For how long all these voters have looked. */
    long lookedMillis() {
        return member.pace().running() - Collections.max(looking.values());
    }

    /**
     * Whether only this leader can end the wait for dead links. Followers that are a quorum leave
     * by themselves, and a voter that receives the history needs no election to complete a quorum.
     */
    boolean needNewLinks() {
        for (LearnerState learner : learners.all()) {
            if (hasDeadLink(learner)) {
                return !areQuorum()
                        && learners.at(LearnerState.Stage.SYNCHRONIZING).stream()
                                .noneMatch(each -> member.roster().isVoter(each.sid()));
            }
        }
        return false;
    }

    /**
     * Whether a follower answers only on the election connection, although TCP has had the time to
     * repeat what the link has lost. That may take as long again as the outage has lasted.
     */
    private boolean hasDeadLink(LearnerState learner) {
        long outageMillis = learner.bypassedSince() - learner.heardAt();
        return outageMillis > 0
                && learner.isVoter()
                && member.now() - learner.bypassedAt() < timeoutMillis()
                && member.now() - learner.bypassedSince()
                        >= outageMillis + member.failover().hangingMillis();
    }

    /** The voters that look for a leader, or have a dead link. */
    private Set<Long> withoutLink() {
        Set<Long> voters = new TreeSet<>(looking.keySet());
        learners.all().stream().filter(this::hasDeadLink).forEach(each -> voters.add(each.sid()));
        return voters;
    }

    /** Whether these voters could elect a leader without this server. */
    boolean areQuorum() {
        return learners.isQuorum(withoutLink());
    }

    /** Whether the voters that answer this server are a quorum only with the waiting voters. */
    boolean areNeeded() {
        Set<Long> needed = withoutLink();
        learners.at(LearnerState.Stage.PROMISED).stream()
                .filter(LearnerState::isVoter)
                .forEach(learner -> needed.add(learner.sid()));
        Set<Long> voters = new TreeSet<>(member.roster().quorums().voters());
        voters.removeIf(voter -> needed.contains(voter) || !answers(voter));
        if (learners.isQuorum(voters)) {
            return false;
        }
        voters.addAll(needed);
        return learners.isQuorum(voters);
    }

    private boolean answers(long voter) {
        LearnerState learner = learners.introducedAs(voter);
        return voter == member.sid()
                || (isHeardOnLink(voter) && learner.isVoter() && !learners.hangs(learner));
    }

    private boolean isHeardOnLink(long voter) {
        LearnerState learner = learners.introducedAs(voter);
        return learner != null && member.now() - learner.heardAt() < timeoutMillis();
    }

    private long timeoutMillis() {
        return member.failover().timeoutMillis();
    }
}
