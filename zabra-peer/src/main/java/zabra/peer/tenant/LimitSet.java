package zabra.peer.tenant;

import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Some of the limits in force, at one bit for each limit. Immutable. */
final class LimitSet {
    static final LimitSet NONE = new LimitSet(List.of(), new BitSet());

    private final List<ActiveLimit> all;
    private final BitSet members;

    private LimitSet(List<ActiveLimit> all, BitSet members) {
        this.all = all;
        this.members = members;
    }

    /**
     * @param all an immutable list, which all sets share
     */
    static LimitSet of(List<ActiveLimit> all, Predicate<ActiveLimit> isMember) {
        BitSet members = new BitSet(all.size());
        for (int i = 0; i < all.size(); i++) {
            members.set(i, isMember.test(all.get(i)));
        }
        return members.isEmpty() ? NONE : new LimitSet(all, members);
    }

    boolean isEmpty() {
        return members.isEmpty();
    }

    /** The first index of a member from this index on; -1 if there is none. */
    int next(int from) {
        return members.nextSetBit(from);
    }

    ActiveLimit get(int index) {
        return all.get(index);
    }

    Stream<ActiveLimit> stream() {
        return members.stream().mapToObj(all::get);
    }

    boolean contains(ActiveLimit limit) {
        int index = all.indexOf(limit);
        return index >= 0 && members.get(index);
    }

    LimitSet without(ActiveLimit limit) {
        BitSet others = (BitSet) members.clone();
        others.clear(all.indexOf(limit));
        return new LimitSet(all, others);
    }
}
