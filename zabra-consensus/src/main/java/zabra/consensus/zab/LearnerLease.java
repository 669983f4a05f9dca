package zabra.consensus.zab;

import java.util.Optional;
import zabra.protocol.quorum.QuorumMessage.Lease;

/** What a leader knows about the lease of one learner, and the reply that it has yet to answer. */
final class LearnerLease {
    private static final long NONE = Long.MIN_VALUE;

    private long repliedMillis = NONE;
    private long confirmedMillis = NONE;

    /**
     * The learner subtracts this age from the time at which it sent its reply. The reply arrived
     * later than that, so the result is never after the leader's confirmed time.
     */
    static int ageMillis(long repliedMillis, long leaderConfirmedMillis) {
        return Math.clamp(repliedMillis - leaderConfirmedMillis, 0, Integer.MAX_VALUE);
    }

    /** A reply has arrived on the link. */
    void replied(long nowMillis) {
        repliedMillis = nowMillis;
    }

    /** The lease for that reply, once. */
    Optional<Lease> take(long leaderConfirmedMillis) {
        if (repliedMillis == NONE) {
            return Optional.empty();
        }
        int age = ageMillis(repliedMillis, leaderConfirmedMillis);
        confirmedMillis = repliedMillis - age;
        repliedMillis = NONE;
        return Optional.of(new Lease(age));
    }

    /** The learner's confirmed time after the last lease on the link, without the link's delay. */
    long confirmedMillis() {
        return confirmedMillis;
    }
}
