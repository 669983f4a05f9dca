package zabra.consensus.zab;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import zabra.consensus.election.Election;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.PeerState;

/**
 * The voters that look for a leader while this server leads. A voter joins only a leader that a
 * quorum of other voters names. So if the followers are silent, the leader must begin an election,
 * in which the waiting voters count.
 */
final class WaitingVoters {
    private final PhaseContext member;
    private final Learners learners;
    private final Set<Long> waiting = new TreeSet<>();

    /** The running time at which each voter has last named this server as its leader. */
    private final Map<Long, Long> supportedAt = new TreeMap<>();

    /** The running time at which the last voter began to wait. */
    private long since;

    WaitingVoters(PhaseContext member, Learners learners) {
        this.member = member;
        this.learners = learners;
    }

    void voted(long voter, Notification vote) {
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
        } else if (waiting.add(voter)) {
            since = member.pace().running();
        }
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
            waiting.removeIf(
                    voter -> isHeardOnLink(voter) || member.voting().election().isAbsent(voter));
        }
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** For how long all waiting voters have waited. */
    long waitedMillis() {
        return member.pace().running() - since;
    }

    /** Whether the voters that answer this server are a quorum only with the waiting voters. */
    boolean areNeeded() {
        Set<Long> voters = new TreeSet<>(member.roster().quorums().voters());
        voters.removeIf(voter -> !answers(voter));
        if (learners.isQuorum(voters)) {
            return false;
        }
        voters.addAll(waiting);
        return learners.isQuorum(voters);
    }

    private boolean answers(long voter) {
        if (voter == member.options().sid()) {
            return true;
        }
        LearnerState learner = learners.introducedAs(voter);
        if (learner != null && !learner.isVoter()) {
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
