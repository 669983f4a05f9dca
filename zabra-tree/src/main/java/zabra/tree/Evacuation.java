package zabra.tree;

/**
 * Moves live znodes out of chunks that are mostly garbage. It does a little with every transaction,
 * so that no transaction has to wait. A znode does not know which table refers to it, so the tables
 * of all directories are searched, for a few chunks at a time.
 *
 * <p>The tree changes in between. If a reference is missed, because its table was split or replaced
 * meanwhile, its chunk is only kept longer, and the next round finds it.
 */
final class Evacuation {
    /** The approximate number of slots that a step examines. */
    private static final int STEP_SLOTS = 256;

    /** Reaching a directory takes as long as examining this many slots. */
    private static final int DIRECTORY_COST = 16;

    /** Moving a znode takes as long as examining this many slots. */
    private static final int MOVE_COST = 32;

    private final ZnodeMemory memory;
    private final Directories directories;
    private final long[] rootSlot;
    private boolean running;
    private int next;

    /** The garbage when the last round began. */
    private long garbageBefore;

    /** {@link ChunkSpace#freedChunks} after the last round that gained nothing. */
    private long uselessAt = -1;

    /** Of a directory in segments: the first hash not looked at, 0 … 2^32. */
    private long nextHash;

    Evacuation(ZnodeMemory memory, Directories directories, long[] rootSlot) {
        this.memory = memory;
        this.directories = directories;
        this.rootSlot = rootSlot;
    }

    /** Goes on, or begins where there is enough to gain. */
    void step() {
        if (running || memory.space.isSparse()) {
            advance();
        }
    }

    /**
     * Like {@link #step}, but begins for less garbage, because memory is short.
     *
     * @return false if there is nothing to gain
     */
    boolean compact() {
        boolean useful =
                running || (memory.space.hasGarbage() && memory.space.freedChunks() > uselessAt);
        if (useful) {
            advance();
        }
        return useful;
    }

    private void advance() {
        if (!running) {
            garbageBefore = memory.space.garbage();
            memory.space.beginEvacuation();
            running = true;
            next = 1;
            nextHash = 0;
            moveAll(rootSlot);
        }
        int rest = STEP_SLOTS;
        while (rest > 0 && running) {
            if (next >= directories.limit()) {
                memory.space.endEvacuation();
                running = false;
                if (memory.space.garbage() >= garbageBefore) {
                    uselessAt = memory.space.freedChunks();
                }
            } else {
                rest -= DIRECTORY_COST + visit(next);
            }
        }
    }

    /** Looks through one table; says what that cost. */
    private int visit(int number) {
        Directory directory = directories.get(number);
        long[] slots = directory == null ? null : directory.slotsAt(nextHash);
        if (slots == null) {
            next++;
            nextHash = 0;
            return 0;
        }
        int cost = slots.length;
        if (hasEvacuated(slots)) {
            Directory own = directories.own(number);
            cost += moveAll(own.ownSlots((int) nextHash));
        }
        nextHash = directory.hashAfter(nextHash);
        return cost;
    }

    private boolean hasEvacuated(long[] slots) {
        for (long slot : slots) {
            if (slot != 0 && memory.space.isEvacuated(Slots.ref(slot))) {
                return true;
            }
        }
        return false;
    }

    private int moveAll(long[] slots) {
        int cost = 0;
        for (int i = 0; i < slots.length; i++) {
            long slot = slots[i];
            if (slot != 0 && memory.space.isEvacuated(Slots.ref(slot))) {
                slots[i] = Slots.moved(slot, memory.move(Slots.ref(slot)));
                cost += MOVE_COST;
            }
        }
        return cost;
    }
}
