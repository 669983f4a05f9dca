package zabra.consensus.zab;

import java.util.Set;
import java.util.TreeSet;

/**
 * Voters that elected this server, and look for another leader before it is established. Perhaps
 * they could not reach it at once. They vote in a later round, which nobody answers while the
 * others wait. They get a short time in which they may still come; then this server gives up, if it
 * has no quorum.
 */
final class Desertion {
    private final Learners learners;
    private final Set<Long> voters = new TreeSet<>();
    private final boolean appointed;
    private final long graceEnd;

    /**
     * @param appointed whether the previous leader named this server. Then the voters may not know
     *     about it
     */
    Desertion(PhaseContext member, Learners learners, boolean appointed) {
        this.learners = learners;
        this.appointed = appointed;
        graceEnd = member.now() + member.ticks(1);
    }

    void left(long voter) {
        if (learners.introducedAs(voter) == null) {
            voters.add(voter);
        }
    }

    void returned(long voter) {
        voters.remove(voter);
    }

    /** The time at which this server gives up. */
    long endsAt() {
        boolean complete = voters.isEmpty() && !appointed;
        return complete || learners.hasQuorum(LearnerState.Stage.INTRODUCED)
                ? Learners.NEVER
                : graceEnd;
    }
}
