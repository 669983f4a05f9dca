package zabra.tree;

/**
 * A part of a large directory: the children whose hashes share their first {@link #depth} bits. It
 * grows, splits and is copied alone, so that no operation on a directory of millions does more than
 * a segment's worth of work.
 */
final class Segment {
    long[] slots;
    int count;
    final int depth;

    /** In which it may be changed in place, see {@link Namespace}. */
    final int generation;

    /** With {@link #changes} it identifies the names. A copy has the same one. */
    private Object identity = new Object();

    private long changes;

    private record NamesKey(Object identity, long changes) {}

    Segment(long[] slots, int count, int depth, int generation) {
        this.slots = slots;
        this.count = count;
        this.depth = depth;
        this.generation = generation;
    }

    Segment copy(int newGeneration) {
        Segment copy = new Segment(slots.clone(), count, depth, newGeneration);
        copy.identity = identity;
        copy.changes = changes;
        return copy;
    }

    /** A child was added (1) or removed (-1). */
    void changed(int children) {
        count += children;
        changes++;
    }

    /** See {@link ChildGroup#key}. */
    Object namesKey() {
        return new NamesKey(identity, changes);
    }
}
