package zabra.consensus.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ResendingTest {
    @Test
    void anObserverAsksOftenDuringTheFirstSecondsOfAnElection() {
        Resending resending = new Resending();
        resending.begin();
        List<Long> pauses = new ArrayList<>();
        for (long now = 0; pauses.size() < 15; now = resending.at()) {
            resending.sent(now);
            pauses.add(resending.at() - now);
            resending.heard(1, now);
            resending.slowDown(false);
        }
        assertThat(pauses).endsWith(200L, 400L, 800L, 1_600L, 2_000L);
    }

    @Test
    void thePausesGrowLongIfAVoterHasAnsweredOnlyOnce() {
        Resending resending = new Resending();
        resending.begin();
        resending.heard(1, 0);
        for (int i = 0; i < 12; i++) {
            resending.slowDown(true);
            resending.sent(0);
        }
        assertThat(resending.at()).isEqualTo(Resending.MAX_MILLIS);
    }
}
