package zabra.consensus.quorum;

import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The sets of servers that may decide for the whole ensemble. Immutable.
 *
 * <p>Any two quorums share a voter with weight, so the next quorum learns what an earlier one
 * knows. Servers that are not voters are ignored. So callers may also pass the acknowledgements of
 * observers and of unknown servers.
 */
public sealed interface Quorums permits Majority, Hierarchical, Joint {
    /** Whether the voters among {@code sids} are a quorum. */
    boolean containsQuorum(Set<Long> sids);

    /**
     * Whether each quorum includes one of these servers. They then have each acknowledged write.
     */
    default boolean meetsEachQuorum(Set<Long> sids) {
        Set<Long> others = new TreeSet<>(voters());
        others.removeAll(sids);
        return !containsQuorum(others);
    }

    /** The voters, in the order of their numbers, also those without weight. */
    SortedSet<Long> voters();

    /**
     * The weight of a server's vote; 0 if it is not a voter. A server without weight cannot be
     * elected.
     */
    long weight(long sid);
}
