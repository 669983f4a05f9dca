package zabra.simulator.world;

import java.util.Arrays;

/**
 * Events by their time, and by their arrival if the times are equal. Most events are due soon, and
 * few wait, so a sorted array with the first event at its end is faster than a heap.
 */
final class EventQueue {
    private long[] micros = new long[256];
    private Runnable[] actions = new Runnable[256];
    private int size;

    boolean isEmpty() {
        return size == 0;
    }

    void add(long atMicros, Runnable action) {
        if (size == micros.length) {
            micros = Arrays.copyOf(micros, 2 * size);
            actions = Arrays.copyOf(actions, 2 * size);
        }
        int index = size;
        while (index > 0 && micros[index - 1] <= atMicros) {
            index--;
        }
        System.arraycopy(micros, index, micros, index + 1, size - index);
        System.arraycopy(actions, index, actions, index + 1, size - index);
        micros[index] = atMicros;
        actions[index] = action;
        size++;
    }

    long firstMicros() {
        return micros[size - 1];
    }

    Runnable removeFirst() {
        Runnable first = actions[--size];
        actions[size] = null;
        return first;
    }
}
