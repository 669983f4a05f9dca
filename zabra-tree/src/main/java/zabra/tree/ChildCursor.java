package zabra.tree;

/** Steps through the children of one directory, which must not change meanwhile. */
final class ChildCursor {
    private static final int PREFETCH_SLOTS = 64;
    private static final int CACHE_LINE_BYTES = 64;

    private Segment[] segments;
    private long[] slots;
    private int nextSegment;
    private int nextSlot;

    /** The first slot that {@link #prefetch} has not read. */
    private int prefetchedTo;

    /** Without this field, the compiler would remove the reads of {@link #prefetch}. */
    private int prefetchedSum;

    /** The length of the directory's path, for who walks a tree. */
    int pathLength;

    void open(Directory directory) {
        segments = directory.segments();
        nextSlot = 0;
        prefetchedTo = 0;
        if (segments == null) {
            slots = directory.slots();
        } else {
            nextSegment = 0;
            openSegment();
        }
    }

    /** The next child; {@link Chunks#NONE} after the last. */
    int next() {
        while (true) {
            while (nextSlot < slots.length) {
                int ref = Slots.ref(slots[nextSlot++]);
                if (ref != Chunks.NONE) {
                    return ref;
                }
            }
            if (segments == null || nextSegment == segments.length) {
                return Chunks.NONE;
            }
            openSegment();
        }
    }

    /**
     * Brings the next children into the CPU's cache. They lie at random places of the heap. In this
     * short loop the CPU waits for many of them at once, instead of for one after another.
     */
    void prefetch(Chunks chunks) {
        if (nextSlot < prefetchedTo) {
            return;
        }
        prefetchedTo = Math.min(slots.length, nextSlot + PREFETCH_SLOTS);
        int sum = prefetchedSum;
        for (int i = nextSlot; i < prefetchedTo; i++) {
            int ref = Slots.ref(slots[i]);
            if (ref != Chunks.NONE) {
                byte[] chunk = chunks.array(ref);
                int at = chunks.offset(ref);
                int last = chunk.length - 1;
                sum += chunk[at];
                sum += chunk[Math.min(at + CACHE_LINE_BYTES, last)];
                sum += chunk[Math.min(at + 2 * CACHE_LINE_BYTES, last)];
            }
        }
        prefetchedSum = sum;
    }

    private void openSegment() {
        Segment segment = segments[nextSegment];
        slots = segment.slots;
        nextSlot = 0;
        prefetchedTo = 0;
        // Passes over the other pointers to the same segment.
        nextSegment += segments.length >> segment.depth;
    }
}
