package zabra.consensus.zab;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import zabra.consensus.election.Election;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.PeerState;

/**
 * The voters that are alive, and cannot work with this leader unless it begins an election:
 *
 * <ul>
 *   <li>A voter that looks for a leader joins only one that a quorum of other voters names.
 *   <li>A follower whose link is dead leaves only if a quorum has lost the leader.
 *   <li>A voter with uncommitted transactions joins only after their commit.
 *   <li>A voter that has promised this epoch before cannot promise it again.
 * </ul>
 */
final class WaitingVoters {
    private final PhaseContext member;
    private final Learners learners;

    /** The running time since which each voter looks for a leader, or has a dead link. */
    private final Map<Long, Long> waiting = new TreeMap<>();

    /** The running time at which each voter has last named this server as its leader. */
    private final Map<Long, Long> supportedAt = new TreeMap<>();

    /** The voters whose repeated promises do not count. They are also in {@link #waiting}. */
    private final Set<Long> repeating = new TreeSet<>();

    WaitingVoters(PhaseContext member, Learners learners) {
        this.member = member;
        this.learners = learners;
    }

    /** That voter can only help in a later epoch. */
    void repeatedPromise(long voter) {
        repeating.add(voter);
        waiting.putIfAbsent(voter, member.pace().running());
    }

    /** A quorum has promised the epoch, so each voter can join. */
    void promised() {
        repeating.forEach(waiting::remove);
        repeating.clear();
    }

    void voted(long voter, Notification vote) {
        if (repeating.contains(voter)) {
            return;
        }
        if (vote.query() && isServing(voter)) {
            // This follower suspects its leader.
            supportedAt.remove(voter);
            waiting.putIfAbsent(voter, member.pace().running());
            return;
        }
        if (supports(vote)) {
            supportedAt.put(voter, member.pace().running());
            waiting.remove(voter);
            return;
        }
        supportedAt.remove(voter);
        if (vote.state() != PeerState.LOOKING
                || vote.zxid() == Election.NO_DATABASE
                || member.voting().ignores(voter, vote)) {
            waiting.remove(voter);
        } else {
            waiting.putIfAbsent(voter, member.pace().running());
        }
    }

    /** Until UPTODATE arrives, a follower queries without any suspicion, and answers no ping. */
    private boolean isServing(long voter) {
        LearnerState learner = learners.introducedAs(voter);
        return learner != null && learner.isServing() && learner.answeredRound() > 0;
    }

    /** Whether the sender follows this server, or has cast the vote that has elected it. */
    private boolean supports(Notification vote) {
        Election.Vote own = member.voting().election().vote();
        return vote.leader() == own.leader()
                && (vote.state() != PeerState.LOOKING
                        || (vote.electionEpoch() == own.round()
                                && vote.peerEpoch() == own.peerEpoch()));
    }

    /** Forgets the voters that have joined this server, or are gone. */
    void review() {
        if (!waiting.isEmpty()) {
            waiting.keySet()
                    .removeIf(voter ->
                            (isHeardOnLink(voter) && !repeating.contains(voter))
                                    || member.voting().election().isAbsent(voter));
            repeating.retainAll(waiting.keySet());
        }
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** For how long all waiting voters have waited. */
    long waitedMillis() {
        return member.pace().running() - Collections.max(waiting.values());
    }

    /** Whether a follower has answered only on the election connection for a timeout. */
    boolean hasDeadLink() {
        long before = member.pace().running() - timeoutMillis();
        return !waiting.isEmpty()
                && waiting.entrySet().stream()
                        .anyMatch(each -> each.getValue() <= before && isServing(each.getKey()));
    }

    /**
     * Whether the voters that answer this server are a quorum only with the waiting voters.
     *
     * @param established whether a learner that has promised the epoch waits for a commit
     */
    boolean areNeeded(boolean established) {
        Set<Long> needed = new TreeSet<>(waiting.keySet());
        if (established) {
            learners.at(LearnerState.Stage.PROMISED).stream()
                    .filter(LearnerState::isVoter)
                    .forEach(learner -> needed.add(learner.sid()));
        }
        Set<Long> voters = new TreeSet<>(member.roster().quorums().voters());
        voters.removeIf(voter -> needed.contains(voter) || !answers(voter));
        if (learners.isQuorum(voters)) {
            return false;
        }
        voters.addAll(needed);
        return learners.isQuorum(voters);
    }

    private boolean answers(long voter) {
        if (voter == member.options().sid()) {
            return true;
        }
        LearnerState learner = learners.introducedAs(voter);
        if (learner != null && (!learner.isVoter() || learners.hangs(learner))) {
            return false;
        }
        // ZooKeeper answers no query, so its silence proves nothing.
        boolean maySayNothing = learner != null && !learner.hasHeartbeats();
        Long supported = supportedAt.get(voter);
        long recentMillis = timeoutMillis() + Voting.QUERY_MILLIS;
        return maySayNothing
                || isHeardOnLink(voter)
                || (supported != null && member.pace().running() - supported < recentMillis);
    }

    private boolean isHeardOnLink(long voter) {
        LearnerState learner = learners.introducedAs(voter);
        return learner != null && member.now() - learner.heardAt() < timeoutMillis();
    }

    private long timeoutMillis() {
        return member.failover().timeoutMillis();
    }
}
