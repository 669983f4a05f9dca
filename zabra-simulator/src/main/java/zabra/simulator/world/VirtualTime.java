package zabra.simulator.world;

import java.util.ArrayDeque;

/**
 * The clock and the only loop of a simulation: what is to happen at a moment happens then, and of
 * two things at one moment the one that was asked for first. Nothing else decides an order.
 */
public final class VirtualTime {

    private final EventQueue later = new EventQueue();

    /** Events without a delay. They follow those in {@link #later} that are due now. */
    private final ArrayDeque<Runnable> atOnce = new ArrayDeque<>();

    private long nowMicros;
    private long steps;

    /** Microseconds since the simulation began. */
    public long nowMicros() {
        return nowMicros;
    }

    public long nowMillis() {
        return nowMicros / 1000;
    }

    /** Events that happened so far. */
    public long steps() {
        return steps;
    }

    /** Has {@code action} happen that much later; a delay of 0 still lets this event end first. */
    public void after(long delayMicros, Runnable action) {
        if (delayMicros < 0) {
            throw new IllegalArgumentException("a delay of " + delayMicros + " µs");
        }
        if (delayMicros == 0) {
            atOnce.add(action);
        } else {
            later.add(nowMicros + delayMicros, action);
        }
    }

    /** Lets the next event happen; false where nothing is left to. */
    public boolean step() {
        Runnable next;
        if (!atOnce.isEmpty() && (later.isEmpty() || later.firstMicros() > nowMicros)) {
            next = atOnce.remove();
        } else if (later.isEmpty()) {
            return false;
        } else {
            nowMicros = later.firstMicros();
            next = later.removeFirst();
        }
        steps++;
        next.run();
        return true;
    }
}
