package zabra.consensus.zab;

import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Iterator;
import java.util.stream.IntStream;
import zabra.consensus.quorum.Quorums;

/**
 * How far a quorum has come. Each voter only moves forward, for example in acknowledging proposals:
 * a server writes its log in order, so an acknowledgement covers all before it. The same is used
 * for answers to pings. Servers that are not voters are ignored.
 */
final class Tally {
    private Quorums quorums;
    private long[] voters;
    private long[] positions;
    private final Reached reached = new Reached();
    private long quorum;

    /**
     * @param start the position at which all begin
     */
    Tally(Quorums quorums, long start) {
        count(quorums);
        Arrays.fill(positions, start);
        quorum = start;
    }

    private void count(Quorums by) {
        quorums = by;
        voters = by.voters().stream().mapToLong(Long::longValue).toArray();
        positions = new long[voters.length];
    }

    /**
     * The voters have changed. Those that are new begin at 0. What a quorum had reached before, it
     * still has.
     */
    void decideBy(Quorums next) {
        long[] oldVoters = voters;
        long[] oldPositions = positions;
        count(next);
        for (int i = 0; i < oldVoters.length; i++) {
            int index = Arrays.binarySearch(voters, oldVoters[i]);
            if (index >= 0) {
                positions[index] = oldPositions[i];
            }
        }
        advance();
    }

    /** The position that each member of a quorum has reached. */
    long quorum() {
        return quorum;
    }

    /**
     * That server has reached {@code position}.
     *
     * @return whether this moves the quorum forward
     */
    boolean reach(long sid, long position) {
        int index = Arrays.binarySearch(voters, sid);
        if (index < 0 || position <= positions[index]) {
            return false;
        }
        positions[index] = position;
        return position > quorum && advance();
    }

    /** That server has lost what it had reached. What a quorum had reached before, it still has. */
    void forget(long sid) {
        int index = Arrays.binarySearch(voters, sid);
        if (index >= 0) {
            positions[index] = Math.min(positions[index], quorum);
        }
    }

    private boolean advance() {
        long furthest = quorum;
        for (long candidate : positions) {
            if (candidate > furthest) {
                reached.position = candidate;
                if (quorums.containsQuorum(reached)) {
                    furthest = candidate;
                }
            }
        }
        boolean further = furthest > quorum;
        quorum = furthest;
        return further;
    }

    /**
     * The voters that have reached a position. It is a view, so that counting allocates nothing.
     */
    private final class Reached extends AbstractSet<Long> {
        private long position;

        @Override
        public boolean contains(Object sid) {
            int index = sid instanceof Long number ? Arrays.binarySearch(voters, number) : -1;
            return index >= 0 && positions[index] >= position;
        }

        @Override
        public Iterator<Long> iterator() {
            return IntStream.range(0, voters.length)
                    .filter(i -> positions[i] >= position)
                    .mapToObj(i -> voters[i])
                    .iterator();
        }

        @Override
        public int size() {
            return (int) Arrays.stream(positions).filter(other -> other >= position).count();
        }
    }
}
