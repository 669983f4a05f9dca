package zabra.client.socket;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class SuspendDetectorTest {
    private long monotonic;
    private long offset = 1_000_000;
    private long pausePerReading;
    private final SuspendDetector detector = new SuspendDetector(this::read, () -> read() + offset);

    private long read() {
        monotonic += pausePerReading;
        return monotonic;
    }

    @Test
    void countsOnlyForwardJumps() {
        offset += 7_000;
        assertThat(detector.suspendedMillis()).isEqualTo(7_000);
        offset -= 60_000;
        assertThat(detector.suspendedMillis()).isEqualTo(7_000);
        offset += 2_000;
        assertThat(detector.suspendedMillis()).isEqualTo(9_000);
    }

    @Test
    void ignoresAPauseBetweenReadings() {
        pausePerReading = 5_000;
        assertThat(detector.suspendedMillis()).isZero();
        pausePerReading = 0;
        assertThat(detector.suspendedMillis()).isZero();
    }
}
