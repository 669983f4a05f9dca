package zabra.server.console;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import zabra.peer.port.Clock;

final class SearchPaceTest {
    @Test
    void endsACallAfterEightSeconds() {
        AtomicLong now = new AtomicLong(500);
        SearchPace pace =
                new SearchPace(
                        new Clock() {
                            @Override
                            public long wallMillis() {
                                return 0;
                            }

                            @Override
                            public long monotonicMillis() {
                                return now.get();
                            }
                        });
        now.addAndGet(8000);
        pace.step();
        now.incrementAndGet();
        assertThatThrownBy(pace::step).isInstanceOf(SearchPace.TooLong.class);
    }
}
