package zabra.server.console;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import zabra.peer.port.Clock;

/** Keeps one call of a search below half of a core, and ends that call in time. One thread. */
final class SearchPace {
    private static final int WORK_MILLIS = 10;
    private static final int PAUSE_MILLIS_MAX = 100;

    /** Less than another member waits for a call that it has forwarded. */
    private static final int CALL_MILLIS_MAX = 8000;

    /**
     * The call has taken too long, or its user has left. It is unchecked, because it passes a
     * visitor of snapshots.
     */
    static final class TooLong extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private final Clock clock;
    private final BooleanSupplier isLeft;
    private final long begun;
    private long resumed;

    SearchPace(Clock clock, BooleanSupplier isLeft) {
        this.isLeft = isLeft;
        this.clock = clock;
        begun = clock.monotonicMillis();
        resumed = begun;
    }

    long elapsedMillis() {
        return clock.monotonicMillis() - begun;
    }

    /** Call it for each record. After some work, it pauses for as long as that work has taken. */
    void step() {
        long now = clock.monotonicMillis();
        if (now - begun > CALL_MILLIS_MAX || isLeft.getAsBoolean()) {
            throw new TooLong();
        }
        if (now - resumed >= WORK_MILLIS) {
            pause(Math.min(now - resumed, PAUSE_MILLIS_MAX));
        }
    }

    /** Gives the server's log thread time to write. */
    void awaitLog() {
        pause(PAUSE_MILLIS_MAX);
    }

    private void pause(long millis) {
        try {
            Thread.sleep(Duration.ofMillis(millis));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new TooLong();
        }
        resumed = clock.monotonicMillis();
    }
}
