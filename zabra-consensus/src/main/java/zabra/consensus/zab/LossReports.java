package zabra.consensus.zab;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import zabra.consensus.election.Standing;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.PeerState;

/** The voters that have told a learner that they have lost its leader. */
final class LossReports {
    private final PhaseContext member;
    private final long leader;

    /** When each voter has last said so. */
    private final Map<Long, Long> reports = new TreeMap<>();

    LossReports(PhaseContext member, long leader) {
        this.leader = leader;
        this.member = member;
    }

    /**
     * A voter without data may be unable to help another leader, so its report does not count. If
     * that voter is the leader itself, its report proves the loss.
     */
    void add(long from, Notification vote) {
        if (member.roster().isVoter(from)
                && (!Standing.abstains(vote) || from == leader)
                && vote.state() != PeerState.OBSERVING) {
            reports.put(from, member.now());
        }
    }

    /** Whether the leader itself has a report of this age at most, and so no longer leads. */
    boolean includeLeader(long ageMillis) {
        return reports.getOrDefault(leader, Long.MIN_VALUE) >= member.now() - ageMillis;
    }

    /** Whether this server and the voters with a report of this age at most are a quorum. */
    boolean areQuorum(long ageMillis) {
        reports.values().removeIf(at -> at < member.now() - ageMillis);
        Set<Long> agreeing = new TreeSet<>(reports.keySet());
        if (member.roster().votes() && member.history().isVoting()) {
            agreeing.add(member.options().sid());
        }
        return member.roster().quorums().containsQuorum(agreeing);
    }
}
