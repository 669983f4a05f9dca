package zabra.peer.connection;

import java.util.Arrays;

/** A queue of numbers without an object for each. One thread. */
final class IntQueue {
    private int[] ring = new int[4];
    private int first;
    private int size;

    void add(int value) {
        if (size == ring.length) {
            ring = Arrays.copyOf(ring, 2 * size);
            System.arraycopy(ring, 0, ring, size, first);
        }
        ring[(first + size++) & (ring.length - 1)] = value;
    }

    int remove() {
        if (size == 0) {
            throw new IllegalStateException("the queue is empty");
        }
        int value = ring[first];
        first = (first + 1) & (ring.length - 1);
        size--;
        return value;
    }
}
