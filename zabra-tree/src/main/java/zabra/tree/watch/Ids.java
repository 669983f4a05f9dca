package zabra.tree.watch;

import java.util.Arrays;

/**
 * Small dense ids for things in use, each with a count of its uses. An id whose last use is
 * {@linkplain #release released} is free for another thing; the id freed last is taken first, so
 * the same calls always give the same ids.
 */
abstract class Ids<T> {
    private static final int NO_ID = -1;

    private static final int CAPACITY_MIN = 16;

    private T[] values;

    /** Uses by id; of a free id {@code -2 - next free id}. */
    private int[] uses = new int[CAPACITY_MIN];

    /**
     * Hashes by id, so that {@link #makeSlots} need not read the values. The entry of a free id
     * holds the previous free id.
     */
    private int[] hashes = new int[CAPACITY_MIN];

    private int end;
    private int firstFree = NO_ID;
    private int count;

    /** {@link #dropLast} looks for a free id from here. */
    private int nextLow;

    /** Open addressing with linear probing: 0, or an id + 1. */
    private int[] slots = new int[2 * CAPACITY_MIN];

    Ids(T[] empty) {
        values = Arrays.copyOf(empty, uses.length);
    }

    abstract int hash(T value);

    abstract boolean same(T a, T b);

    /** A thing came into use (+1), or went out of it (-1). */
    void counted(T value, int change) {}

    /** The number of things in use. */
    final int count() {
        return count;
    }

    /** All ids are below. */
    final int end() {
        return end;
    }

    /** The thing with this id; null where the id is free. */
    final T get(int id) {
        return values[id];
    }

    /** How often the id is retained; 0 if it is free. */
    final int uses(int id) {
        return Math.max(0, uses[id]);
    }

    /** The id, or -1. */
    final int find(T value) {
        int hash = hash(value);
        for (int slot = home(hash); slots[slot] != 0; slot = after(slot)) {
            int id = slots[slot] - 1;
            if (hashes[id] == hash && same(values[id], value)) {
                return id;
            }
        }
        return NO_ID;
    }

    /** The id, given now if need be; then {@link #retain} it. */
    final int intern(T value) {
        int id = find(value);
        return id >= 0 ? id : insert(value);
    }

    private int insert(T value) {
        if ((count + 1) * 2 > slots.length) {
            makeSlots(slots.length * 2);
        }
        int id = firstFree;
        if (id >= 0) {
            unlinkFree(id);
        } else {
            id = end++;
            if (id == uses.length) {
                resize(id + (id >> 1));
            }
        }
        values[id] = value;
        hashes[id] = hash(value);
        uses[id] = 0;
        count++;
        counted(value, 1);
        place(id);
        return id;
    }

    final void retain(int id) {
        uses[id]++;
    }

    /** Takes back one use. */
    final void release(int id) {
        if (--uses[id] > 0) {
            return;
        }
        if (uses[id] < 0) {
            throw new IllegalStateException("id " + id + " released too often");
        }
        unplace(id);
        counted(values[id], -1);
        values[id] = null;
        uses[id] = -2 - firstFree;
        hashes[id] = NO_ID;
        if (firstFree != NO_ID) {
            hashes[firstFree] = id;
        }
        firstFree = id;
        count--;
    }

    private void unlinkFree(int id) {
        int previous = hashes[id];
        int next = -2 - uses[id];
        if (previous == NO_ID) {
            firstFree = next;
        } else {
            uses[previous] = -2 - next;
        }
        if (next != NO_ID) {
            hashes[next] = previous;
        }
    }

    /**
     * Lowers {@link #end} by one. Some id must be free. If the last id is in use, its thing moves
     * to a low free id.
     *
     * @return that id, or -1 if the last id was free
     */
    final int dropLast() {
        int last = --end;
        if (uses[last] < 0) {
            unlinkFree(last);
            return NO_ID;
        }
        while (nextLow >= end || uses[nextLow] >= 0) {
            nextLow = nextLow >= end ? 0 : nextLow + 1;
        }
        int low = nextLow;
        unlinkFree(low);
        slots[slotOf(last)] = low + 1;
        values[low] = values[last];
        uses[low] = uses[last];
        hashes[low] = hashes[last];
        values[last] = null;
        return low;
    }

    /** Frees the room for the ids from {@link #end} on. */
    final void trim() {
        resize(Math.max(CAPACITY_MIN, end));
        makeSlots(4 * Integer.highestOneBit(uses.length));
        nextLow = 0;
    }

    private void resize(int capacity) {
        values = Arrays.copyOf(values, capacity);
        uses = Arrays.copyOf(uses, capacity);
        hashes = Arrays.copyOf(hashes, capacity);
    }

    final int home(int hash) {
        int mixed = hash * 0x9e3779b9;
        return (mixed ^ (mixed >>> 15)) & (slots.length - 1);
    }

    final int after(int slot) {
        return (slot + 1) & (slots.length - 1);
    }

    /** The id in a slot, or -1 where the run of full slots ends. */
    final int at(int slot) {
        return slots[slot] - 1;
    }

    private void place(int id) {
        int slot = home(hashes[id]);
        while (slots[slot] != 0) {
            slot = after(slot);
        }
        slots[slot] = id + 1;
    }

    private int slotOf(int id) {
        int slot = home(hashes[id]);
        while (slots[slot] != id + 1) {
            slot = after(slot);
        }
        return slot;
    }

    private void unplace(int id) {
        int hole = slotOf(id);
        // Pull back each later one of the run that would no longer be found across the hole.
        for (int slot = after(hole); slots[slot] != 0; slot = after(slot)) {
            int home = home(hashes[slots[slot] - 1]);
            int mask = slots.length - 1;
            if (((slot - home) & mask) >= ((slot - hole) & mask)) {
                slots[hole] = slots[slot];
                hole = slot;
            }
        }
        slots[hole] = 0;
    }

    private void makeSlots(int length) {
        slots = new int[length];
        for (int id = 0; id < end; id++) {
            if (uses[id] >= 0) {
                place(id);
            }
        }
    }
}
