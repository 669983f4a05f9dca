package zabra.server.console;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import zabra.peer.port.Clock;

final class SearchPaceTest {
    private final AtomicLong now = new AtomicLong(500);
    private final AtomicBoolean left = new AtomicBoolean();
    private final SearchPace pace =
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
                    },
                    left::get);

    @Test
    void endsACallAfterEightSeconds() {
        now.addAndGet(8000);
        pace.step();
        now.incrementAndGet();
        assertThatThrownBy(pace::step).isInstanceOf(SearchPace.TooLong.class);
    }

    @Test
    void endsACallWhoseUserHasLeft() {
        pace.step();
        left.set(true);
        assertThatThrownBy(pace::step).isInstanceOf(SearchPace.TooLong.class);
    }
}
