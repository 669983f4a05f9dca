package zabra.client.socket;

import java.util.function.LongSupplier;

/**
 * Adds up the forward jumps of the wall clock. The monotonic clock stops while a machine is
 * suspended, so such a jump is the only sign of it. Thread-safe.
 */
final class SuspendDetector {
    /** Smaller differences come from the resolution of the clocks. */
    private static final long JUMP_MILLIS_MIN = 50;

    private final LongSupplier monotonicMillis;
    private final LongSupplier wallMillis;
    private long offsetMillis;
    private long totalMillis;

    SuspendDetector(LongSupplier monotonicMillis, LongSupplier wallMillis) {
        this.monotonicMillis = monotonicMillis;
        this.wallMillis = wallMillis;
        long before = monotonicMillis.getAsLong();
        offsetMillis = wallMillis.getAsLong() - before;
    }

    synchronized long suspendedMillis() {
        // With a reading on each side, a pause of this thread does not look like a jump.
        long before = monotonicMillis.getAsLong();
        long wall = wallMillis.getAsLong();
        long jump = wall - monotonicMillis.getAsLong() - offsetMillis;
        if (jump >= JUMP_MILLIS_MIN) {
            totalMillis += jump;
        }
        offsetMillis = wall - before;
        return totalMillis;
    }
}
