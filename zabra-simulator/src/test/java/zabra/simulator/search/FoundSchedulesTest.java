package zabra.simulator.search;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Schedules with which the search has found a defect. */
final class FoundSchedulesTest {
    @Test
    void aReplacedLeaderRefusesNoLivingSession() {
        Schedule schedule = Schedule.parse("cut-off s3; c1 connect s2; c1 connect s3");
        assertThat(Replay.run(schedule, null).violation()).isNull();
    }
}
