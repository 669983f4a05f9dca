package zabra.tree;

/**
 * Some hundred children of a large directory. A create or a delete changes only one group. Valid
 * until the next change of the tree.
 */
public final class ChildGroup {
    private final Segment segment;
    private final Chunks chunks;

    ChildGroup(Segment segment, Chunks chunks) {
        this.segment = segment;
        this.chunks = chunks;
    }

    public int size() {
        return segment.count;
    }

    /**
     * Groups with equal keys have the same names, in any tree and at any time. A key keeps no part
     * of the tree in the heap.
     */
    public Object key() {
        return segment.namesKey();
    }

    public void names(DataTree.NameVisitor visitor) {
        for (long slot : segment.slots) {
            int child = Slots.ref(slot);
            if (child != Chunks.NONE) {
                ZnodePacking.visitName(chunks.array(child), chunks.offset(child), visitor);
            }
        }
    }
}
