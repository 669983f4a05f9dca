package zabra.peer.limits;

import java.util.concurrent.atomic.AtomicLong;

/**
 * A limit for what all lanes together have in use, such as requests in flight.
 *
 * <p>Each lane counts its own part without touching memory that other lanes write, and adds it to
 * the sum in steps of a hundredth of the limit. So the limit is exact for one lane, and may be
 * exceeded by one step for each further lane.
 */
public sealed class SharedLimit permits Account {
    private static final int STEPS = 100;

    private volatile long max;
    private volatile long step;
    private final AtomicLong told = new AtomicLong();

    public SharedLimit(long max) {
        resize(max);
    }

    /** Sets the limit, and the step that follows from the limit. */
    public final void resize(long limit) {
        max = limit;
        step = Math.max(1, limit / STEPS);
    }

    public long max() {
        return max;
    }

    void setMax(long max) {
        this.max = max;
    }

    /** Adds to the sum at once. Any thread. */
    public void add(long change) {
        told.addAndGet(change);
    }

    /** How much of it is used, as far as the lanes have told. Any thread. */
    public long used() {
        return Math.max(0, told.get());
    }

    /** The part of one lane. Lane thread only. */
    public final class Part {
        private long untold;

        /**
         * @param change negative for what is not in use any more
         */
        public void add(long change) {
            untold += change;
            if (untold >= step || untold <= -step) {
                publish();
            }
        }

        /** Adds the rest of a step to the sum. */
        public void publish() {
            if (untold != 0) {
                told.addAndGet(untold);
                untold = 0;
            }
        }

        /** Whether all lanes together have reached the limit. */
        public boolean isReached() {
            return told.get() + untold >= max;
        }
    }
}
