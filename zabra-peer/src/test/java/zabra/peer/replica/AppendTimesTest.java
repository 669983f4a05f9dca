package zabra.peer.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class AppendTimesTest {
    private final AppendTimes times = new AppendTimes();

    @BeforeEach
    void append() {
        times.add(1, 100);
        times.add(2, 100);
        times.add(3, 200);
    }

    @Test
    void eachTransactionHasTheTimeOfItsTurn() {
        assertThat(LongStream.of(1, 2, 3).map(times::take)).containsExactly(100L, 100L, 200L);
    }

    @Test
    void aZxidThatIsUsedAgainHasItsNewTime() {
        times.truncate(1);
        times.add(2, 300);
        assertThat(times.take(2)).isEqualTo(300);
        times.clear();
        times.add(1, 400);
        assertThat(times.take(1)).isEqualTo(400);
    }
}
