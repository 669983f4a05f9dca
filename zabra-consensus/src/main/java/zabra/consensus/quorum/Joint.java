package zabra.consensus.quorum;

import java.util.Collections;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Decides while the membership is being changed: a quorum of the present members and a quorum of
 * the proposed ones must agree.
 */
record Joint(Quorums present, Quorums proposed) implements Quorums {
    @Override
    public boolean containsQuorum(Set<Long> sids) {
        return present.containsQuorum(sids) && proposed.containsQuorum(sids);
    }

    /** Before the change, and after its commit, a quorum of one membership acknowledges writes. */
    @Override
    public boolean meetsEachQuorum(Set<Long> sids) {
        return present.meetsEachQuorum(sids) && proposed.meetsEachQuorum(sids);
    }

    @Override
    public SortedSet<Long> voters() {
        SortedSet<Long> voters = new TreeSet<>(present.voters());
        voters.addAll(proposed.voters());
        return Collections.unmodifiableSortedSet(voters);
    }

    @Override
    public long weight(long sid) {
        return Math.max(present.weight(sid), proposed.weight(sid));
    }
}
