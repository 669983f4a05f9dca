package zabra.peer.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class ExpiredSessionsTest {
    private final ExpiredSessions expired = new ExpiredSessions();

    private int closedAt(long millis) {
        List<Long> closed = new ArrayList<>();
        expired.close(millis, closed::add);
        return closed.size();
    }

    @Test
    void twoAreClosedInEachMillisecond() {
        LongStream.range(0, 9).forEach(expired::add);
        assertThat(List.of(closedAt(10), closedAt(10), closedAt(11))).containsExactly(2, 0, 2);
        expired.clear();
        assertThat(closedAt(12)).isZero();
    }

    @Test
    void manyAreClosedWithinASecond() {
        LongStream.range(0, 5_000).forEach(expired::add);
        assertThat(IntStream.range(0, 1_000).map(this::closedAt)).containsOnly(5);
        LongStream.range(0, 9).forEach(expired::add);
        assertThat(closedAt(1_000)).isEqualTo(2);
    }
}
