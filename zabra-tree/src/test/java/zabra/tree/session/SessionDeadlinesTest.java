package zabra.tree.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When a session expires after a start, a restart, a move, or a late call. */
final class SessionDeadlinesTest {
    private static final int TICK = 100;

    private final SessionTracker tracker = new SessionTracker(TICK);

    /** The first time from then on at which a session expires. */
    private long expiry(long fromMillis) {
        List<Long> expired = new ArrayList<>();
        long millis = fromMillis - TICK;
        while (expired.isEmpty() && millis < fromMillis + 100 * TICK) {
            millis += TICK;
            tracker.expire(millis, expired::add);
        }
        return millis;
    }

    @Test
    void theClockMayBeNegativeAtTheFirstCall() {
        tracker.expire(-50_000, _ -> {});
        tracker.add(1, 1_000, -50_000);
        assertThat(expiry(-50_000)).isEqualTo(-48_900);
    }

    @Test
    void aRestartForgetsTheOldDeadline() {
        tracker.add(1, 1_000, 0);
        tracker.restart(500);
        assertThat(expiry(500)).isEqualTo(1_600);
    }

    @Test
    void aDeadlineThatHasPassedIsDueInTheNextTick() {
        tracker.expire(10_000, _ -> {});
        tracker.add(1, 1_000, 5_000);
        assertThat(expiry(10_000)).isEqualTo(10_100);
    }

    @Test
    void theServerOfANewSessionMayHaveHeardItAfterItsLastReport() {
        SessionReporter server = new SessionReporter();
        tracker.add(1, 1_000, 0);
        tracker.attach(1, server, 1_000, 0);
        server.reported(500, 500);
        assertThat(expiry(0)).isEqualTo(1_600);
    }
}
