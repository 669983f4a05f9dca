package zabra.server.telemetry.status;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;

/** The status of a server as a member of an ensemble. Any thread. */
public interface QuorumStatus {
    /** Role and phase: {@code leading - broadcast}, {@code looking - election}. */
    String peerState();

    /** Whether this server leads, and serves clients. */
    boolean leads();

    /** The current members. */
    Membership membership();

    /** This server, which may not be in the ensemble any more, or not yet. */
    Member self();

    /** The leader's id; -1 if there is none. */
    long leaderId();

    /** How long the last election took here; 0 before the first. */
    long electionMillis();

    /** This leader's learners; empty on other servers. */
    List<LearnerStatus> learners();

    /** Resets the counters of all learners. */
    void resetLearnerStatistics();

    /** Closes a learner's connection, if it is open. The learner will reconnect. */
    void disconnect(LearnerStatus learner);

    /** How many servers vote. */
    int voterCount();

    /** What only a leader knows; empty for any other server. */
    Optional<Leader> leader();

    /** Sizes of the proposals in bytes since start or reset, if this server leads. */
    Optional<ServerStatus.Sizes> proposalBytes();

    /** Timeouts, in milliseconds, of the sessions that the ensemble knows; by id. */
    SortedMap<Long, Integer> globalSessionTimeouts();

    /**
     * A leader's learner counts and uptime.
     *
     * @param learners connected ones
     * @param syncedFollowers voters that serve clients
     * @param syncedNonVoting followers without a vote that serve clients
     * @param syncedObservers observers that serve clients
     * @param pendingSyncs learners that are being brought up to date
     * @param uptimeMillis since it is established
     */
    record Leader(
            int learners,
            int syncedFollowers,
            int syncedNonVoting,
            int syncedObservers,
            int pendingSyncs,
            long uptimeMillis) {}
}
