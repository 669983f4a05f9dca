package zabra.server.telemetry.events;

import java.util.function.LongSupplier;

/**
 * Splits a growing count into the part that grew on a leader and the part that grew on a learner.
 */
public final class CountByRole {
    private LongSupplier total = () -> 0;
    private boolean leading;
    private long counted;
    private long asLeader;
    private long asLearner;

    /** Sets the source. Call it before the count grows. */
    public synchronized void count(LongSupplier what) {
        total = what;
    }

    synchronized void changed(boolean leads) {
        settle();
        leading = leads;
    }

    private void settle() {
        long now = total.getAsLong();
        if (leading) {
            asLeader += now - counted;
        } else {
            asLearner += now - counted;
        }
        counted = now;
    }

    /** Sets both counters to zero. */
    synchronized void reset() {
        settle();
        asLeader = 0;
        asLearner = 0;
    }

    synchronized long asLeader() {
        settle();
        return asLeader;
    }

    synchronized long asLearner() {
        settle();
        return asLearner;
    }
}
