package zabra.consensus.zab.handover;

import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import zabra.consensus.zab.handover.Leader.Learner;

/** Questions about the voters that follow this leader. Each takes the test for those that count. */
record Voters(Server server, Leader leader) {
    /** The one with the longest history that can be elected; null if there is none. */
    Learner best(Predicate<Learner> counts) {
        Learner best = null;
        for (Learner learner : leader.learners()) {
            boolean electable =
                    counts.test(learner)
                            && learner.isVoter()
                            && server.roster().quorums().weight(learner.sid()) > 0;
            if (electable && (best == null || isBetter(learner, best))) {
                best = learner;
            }
        }
        return best;
    }

    private static boolean isBetter(Learner one, Learner other) {
        return one.acked() == other.acked() ? one.sid() > other.sid() : one.acked() > other.acked();
    }

    boolean areQuorumWithoutLeader(Predicate<Learner> counts) {
        return server.roster().quorums().containsQuorum(sids(counts));
    }

    boolean areQuorumWithLeader(Predicate<Learner> counts) {
        Set<Long> sids = sids(counts);
        sids.add(server.sid());
        return server.roster().quorums().containsQuorum(sids);
    }

    /** The numbers of those that count, in a new set. */
    Set<Long> sids(Predicate<Learner> counts) {
        Set<Long> sids = new TreeSet<>();
        for (Learner learner : leader.learners()) {
            if (counts.test(learner) && learner.isVoter()) {
                sids.add(learner.sid());
            }
        }
        return sids;
    }
}
