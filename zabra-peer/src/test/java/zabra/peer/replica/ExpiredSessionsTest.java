package zabra.peer.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ExpiredSessionsTest {
    /** A session with a negative id has that many ephemerals. */
    private final ExpiredSessions expired = new ExpiredSessions(id -> id < 0 ? (int) -id : 0);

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

    @ParameterizedTest
    @ValueSource(ints = {10_000, 100_000})
    void theEphemeralsOfAMillisecondDoNotGrowWithTheSessions(int sessions) {
        LongStream.range(0, sessions).forEach(_ -> expired.add(-64));
        assertThat(IntStream.range(0, sessions / 4).map(this::closedAt)).containsOnly(4);
    }

    @Test
    void aSessionWithManyEphemeralsIsClosedAlone() {
        LongStream.of(-100_000, 1, 2).forEach(expired::add);
        assertThat(List.of(closedAt(10), closedAt(11))).containsExactly(1, 2);
    }
}
