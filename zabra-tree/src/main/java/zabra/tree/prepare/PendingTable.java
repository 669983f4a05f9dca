package zabra.tree.prepare;

/**
 * The pending znodes by path, in a table with linear probing. Nearly every write adds one and
 * removes one. Unlike a HashMap, this allocates nothing for that, and a search reads only hashes.
 */
final class PendingTable {
    private static final int CAPACITY_MIN = 64;

    /** Marks a slot as taken, because 0 is an empty one. */
    private static final int TAKEN = Integer.MIN_VALUE;

    private int[] hashes = new int[CAPACITY_MIN];
    private PendingZnode[] znodes = new PendingZnode[CAPACITY_MIN];
    private int size;

    /** Null if there is none. Clients must not be able to choose the hash. */
    PendingZnode get(String path, int hash) {
        int mask = hashes.length - 1;
        for (int slot = hash & mask; hashes[slot] != 0; slot = (slot + 1) & mask) {
            if (hashes[slot] == (hash | TAKEN) && znodes[slot].path.equals(path)) {
                return znodes[slot];
            }
        }
        return null;
    }

    /** Adds a znode whose path is not here yet. */
    void add(PendingZnode znode) {
        if (3L * size >= hashes.length) {
            grow();
        }
        insert(znode);
        size++;
    }

    private void insert(PendingZnode znode) {
        int mask = hashes.length - 1;
        int slot = znode.pathHash & mask;
        while (hashes[slot] != 0) {
            slot = (slot + 1) & mask;
        }
        hashes[slot] = znode.pathHash | TAKEN;
        znodes[slot] = znode;
    }

    private void grow() {
        PendingZnode[] before = znodes;
        hashes = new int[2 * before.length];
        znodes = new PendingZnode[2 * before.length];
        for (PendingZnode znode : before) {
            if (znode != null) {
                insert(znode);
            }
        }
    }

    /** Removes a znode that is here. */
    @SuppressWarnings("ReferenceEquality")
    void remove(PendingZnode znode) {
        int mask = hashes.length - 1;
        int gap = znode.pathHash & mask;
        while (znodes[gap] != znode) {
            if (hashes[gap] == 0) {
                throw new IllegalStateException("not pending: " + znode.path);
            }
            gap = (gap + 1) & mask;
        }
        for (int next = (gap + 1) & mask; hashes[next] != 0; next = (next + 1) & mask) {
            // A search for this entry would end at the gap.
            if (((next - hashes[next]) & mask) >= ((next - gap) & mask)) {
                hashes[gap] = hashes[next];
                znodes[gap] = znodes[next];
                gap = next;
            }
        }
        hashes[gap] = 0;
        znodes[gap] = null;
        size--;
    }

    void clear() {
        hashes = new int[CAPACITY_MIN];
        znodes = new PendingZnode[CAPACITY_MIN];
        size = 0;
    }

    int size() {
        return size;
    }
}
