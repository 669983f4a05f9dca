package zabra.server.telemetry.events;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StallDetectorTest {
    private final ManualClock clock = new ManualClock();
    private long collected = 400;
    private final StallDetector standStill = new StallDetector(clock, () -> collected);

    @Test
    void aServerThatRunsHasNothingToSay() {
        for (int i = 0; i < 10; i++) {
            assertThat(standStill.tick()).isEmpty();
            clock.millis += 1000;
        }
    }

    @Test
    void saysHowLongItStoodStillAndHowMuchOfItWasGarbageCollection() {
        assertThat(standStill.tick()).isEmpty();
        clock.millis += 25_130;
        collected += 210;
        assertThat(standStill.tick())
                .get()
                .asString()
                .startsWith("This server stood still for 25.1 s, 0.2 s of them in garbage");
        clock.millis += 1000;
        assertThat(standStill.tick()).isEmpty();
    }

    @Test
    void reportsASuspendThatOnlyTheWallClockShows() {
        assertThat(standStill.tick()).isEmpty();
        clock.millis += 1000;
        clock.wallOffsetMillis += 60_000;
        assertThat(standStill.tick()).get().asString().contains("60.0 s", "suspended");
        assertThat(standStill.tick()).isEmpty();
        clock.wallOffsetMillis -= 60_000;
        assertThat(standStill.tick()).isEmpty();
    }
}
