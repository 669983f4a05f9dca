package zabra.consensus.zab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An elected server waits for its quorum while the other voters wait for that server. */
final class CandidacyWaitTest {
    @ParameterizedTest
    @CsvSource({
        "2000,   5, '[5, 10, 20, 40, 80]'",
        "2000,  10, '[10, 20, 40, 80, 100]'",
        "2000, 100, '[10, 20, 40, 80, 100]'",
        " 100, 100, '[40, 80, 100, 100, 100]'"
    })
    void aHighSyncLimitDoesNotLengthenTheFirstWaits(int tickMillis, int syncLimit, String ticks) {
        ZabOptions.Timing timing = new ZabOptions.Timing(tickMillis, 100, syncLimit, 200, 500);
        Candidacy candidacy = new Candidacy();
        List<Integer> waits = new ArrayList<>();

        while (waits.size() < 5) {
            waits.add(candidacy.discoveryTicks(timing));
            candidacy.timedOut();
        }

        assertThat(waits).hasToString(ticks);
    }
}
