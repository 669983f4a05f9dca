package zabra.peer.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import zabra.peer.limits.Wait;
import zabra.peer.port.PeerEvents;

final class WaitTimesTest {
    @Test
    void eachSampleReportsTheTimeSinceTheLastAndSinceTheWaitBegan() {
        List<String> reports = new ArrayList<>();
        WaitTimes waits =
                new WaitTimes(
                        new PeerEvents() {
                            @Override
                            public void waited(Wait wait, long millis, long totalMillis) {
                                reports.add(millis + " of " + totalMillis);
                            }
                        });
        waits.sample(Wait.LOG, true, 100);
        waits.sample(Wait.LOG, true, 110);
        assertThat(waits.sample(Wait.LOG, true, 115)).isEqualTo(15);
        assertThat(waits.sample(Wait.LOG, false, 120)).isZero();
        assertThat(waits.sample(Wait.LOG, true, 130)).isZero();
        assertThat(reports).containsExactly("10 of 10", "5 of 15");
    }
}
