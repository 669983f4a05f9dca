package zabra.consensus.zab;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.PeerState;

/**
 * Notices that the voters will not follow an elected server.
 *
 * <p>They may have adopted a better vote after this server decided. It then gives up at once. Or
 * they could not reach it, and vote in a later round. They then get a short time in which they may
 * still come. A leader whose epoch is established can also lose its voters without seeing a link
 * close, if a firewall blocks its quorum port.
 */
final class Desertion {
    private final PhaseContext member;
    private final Learners learners;

    /** Voters whose last vote is for another server. */
    private final Set<Long> elsewhere = new TreeSet<>();

    private long nextQuery;

    /** Voters in a later round. */
    private final Set<Long> voters = new TreeSet<>();

    /** When this server last heard each voter that began an election while its link was silent. */
    private final Map<Long, Long> silentSince = new TreeMap<>();

    private final boolean appointed;
    private final long graceEnd;

    /**
     * @param appointed whether the previous leader named this server. Then the voters may not know
     *     about it
     */
    Desertion(PhaseContext member, Learners learners, boolean appointed) {
        this.member = member;
        this.learners = learners;
        nextQuery = member.now() + Voting.QUERY_MILLIS;
        this.appointed = appointed;
        graceEnd = member.now() + member.ticks(1);
    }

    void voted(long voter, Notification vote) {
        if (learners.introducedAs(voter) != null) {
            return;
        }
        long round = member.voting().round();
        if (vote.state() == PeerState.LOOKING && vote.electionEpoch() > round) {
            voters.add(voter);
        }
        boolean current =
                vote.state() == PeerState.LOOKING
                        ? vote.electionEpoch() == round
                        : vote.electionEpoch() >= round
                                || vote.peerEpoch() > member.history().currentEpoch();
        if (current && vote.leader() != member.options().sid()) {
            elsewhere.add(voter);
        } else {
            elsewhere.remove(voter);
        }
    }

    /** A voter has voted although the epoch is established. */
    void votedInEpoch(long voter, Notification vote) {
        LearnerState learner = learners.introducedAs(voter);
        if (learner != null
                && vote.state() == PeerState.LOOKING
                && vote.electionEpoch() > member.voting().round()
                && member.now() - learner.heardAt() >= member.failover().timeoutMillis()) {
            silentSince.put(voter, learner.heardAt());
        }
    }

    /** Whether a quorum of other voters has begun an election, and their links are still silent. */
    boolean hasQuorumLeftSilently() {
        silentSince
                .entrySet()
                .removeIf(entry -> {
                    LearnerState learner = learners.introducedAs(entry.getKey());
                    return learner == null || learner.heardAt() != entry.getValue();
                });
        return member.roster().quorums().containsQuorum(silentSince.keySet());
    }

    boolean hasLeft(long voter) {
        return voters.contains(voter);
    }

    /** Whether so many vote for other servers that the rest is no quorum. */
    boolean isOutvoted() {
        Set<Long> rest = alive();
        rest.removeAll(elsewhere);
        return !elsewhere.isEmpty() && !learners.isQuorum(rest);
    }

    /**
     * Whether a quorum is alive, and has not connected. A voter that has crashed proves nothing.
     */
    boolean isQuorumStayingAway() {
        return !learners.hasQuorum(LearnerState.Stage.INTRODUCED) && learners.isQuorum(alive());
    }

    private Set<Long> alive() {
        Set<Long> alive = new TreeSet<>(member.roster().quorums().voters());
        alive.removeIf(voter ->
                member.voting().election().isAbsent(voter) && learners.introducedAs(voter) == null);
        return alive;
    }

    /** Voters that have a leader send nothing unless they are asked. */
    void query() {
        nextQuery = member.now() + Voting.QUERY_MILLIS;
        member.voting().election().query();
    }

    /**
     * @param awaited whether a voter waits to join. This server must then know who is alive
     */
    long nextQuery(boolean awaited) {
        return member.failover().isEnabled()
                        && (awaited || !learners.hasQuorum(LearnerState.Stage.INTRODUCED))
                ? nextQuery
                : Learners.NEVER;
    }

    void returned(long voter) {
        voters.remove(voter);
        elsewhere.remove(voter);
    }

    /** The time at which this server gives up. */
    long endsAt() {
        boolean complete = voters.isEmpty() && !appointed;
        return complete || learners.hasQuorum(LearnerState.Stage.INTRODUCED)
                ? Learners.NEVER
                : graceEnd;
    }
}
