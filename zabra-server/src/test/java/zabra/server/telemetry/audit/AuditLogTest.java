package zabra.server.telemetry.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import zabra.server.telemetry.events.ManualClock;

/** An audit log whose file hangs. */
final class AuditLogTest {
    private final ManualClock clock = new ManualClock();
    private final Semaphore disk = new Semaphore(0);
    private final AtomicInteger written = new AtomicInteger();
    private final AuditLog log = new AuditLog(true, 10_000, clock, _ -> write());
    private boolean ended;
    private int added;

    AuditLogTest() {
        log.whenStuck(() -> ended = true);
        for (; !log.isBehind(); added++) {
            log.expired(1, "/a");
        }
    }

    private void write() {
        disk.acquireUninterruptibly();
        written.incrementAndGet();
    }

    @Test
    void aPauseOfTheProcessIsNoHangingFile() {
        clock.millis += 10 * AuditLog.STUCK_MILLIS;
        assertThat(log.isBehind()).isTrue();
        disk.release(added);
        log.close();
        assertThat(log.isBehind()).isFalse();
        assertThat(written).hasValue(added);
        assertThat(ended).isFalse();
    }

    @Test
    void theServerEndsAtTheBoundAndNoEntryIsDroppedSilently() {
        long start = clock.millis;
        while (!ended && clock.millis - start <= AuditLog.STUCK_MILLIS) {
            clock.millis += 10;
            assertThat(log.isBehind()).isTrue();
        }
        assertThat(clock.millis - start)
                .isBetween(AuditLog.STUCK_MILLIS - 100, AuditLog.STUCK_MILLIS);
        assertThatIllegalStateException().isThrownBy(() -> log.expired(1, "/a".repeat(5_000)));
        log.close();
        disk.release(added);
    }
}
