package zabra.interop.ensemble;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** How fast the clients of a {@link Load} work. */
enum Pace {
    /** As {@link #BUSY}, but a writer sends its next request as soon as it has the reply. */
    RESTLESS(1),

    /** A fault meets many writes in flight, and a server that returns has missed thousands. */
    BUSY(1),

    /** For tests whose subject is not the load. The clients leave the cores mostly idle. */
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
