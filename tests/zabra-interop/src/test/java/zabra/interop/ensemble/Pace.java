package zabra.interop.ensemble;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** How fast the clients of a {@link Load} work. */
enum Pace {
    /** For faults: a fault meets writes in flight, and a server that returns has missed many. */
    BUSY(1),

    /** For planned steps, such as a round of restarts. The clients leave the cores mostly idle. */
    CALM(8);

    private final int factor;

    Pace(int factor) {
        this.factor = factor;
    }

    /** Pauses between two steps of a client. A busy client would pause for {@code busyMillis}. */
    void pause(int busyMillis) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos((long) factor * busyMillis));
    }

    /** How many steps a client makes while a busy client makes {@code busySteps}. */
    int steps(int busySteps) {
        return busySteps / factor;
    }
}
