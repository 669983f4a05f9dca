package zabra.peer.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SharedLimitTest {
    private static final int MAX = 10_000;

    private final SharedLimit limit = new SharedLimit(MAX);

    private static int fill(SharedLimit.Part lane) {
        int count = 0;
        while (!lane.isReached()) {
            lane.add(1);
            count++;
        }
        return count;
    }

    @Test
    void oneBusyLaneOfManyMayHaveAll() {
        List<SharedLimit.Part> lanes = new ArrayList<>();
        for (int i = 0; i < 15; i++) {
            lanes.add(limit.new Part());
        }
        assertThat(fill(lanes.getFirst())).isEqualTo(MAX);
        assertThat(lanes).allMatch(SharedLimit.Part::isReached);
        lanes.getFirst().add(-MAX / 2);
        assertThat(lanes).noneMatch(SharedLimit.Part::isReached);
    }

    @Test
    void manyLanesPassItByAStepEachAtMost() {
        int sum = 0;
        for (int i = 0; i < 15; i++) {
            SharedLimit.Part lane = limit.new Part();
            for (int count = 0; count < MAX / 15 && !lane.isReached(); count++) {
                lane.add(1);
                sum++;
            }
        }
        SharedLimit.Part last = limit.new Part();
        sum += fill(last);
        assertThat(sum).isBetween(MAX, MAX + 15 * MAX / 100);
    }

    @Test
    void aSmallLimitIsExact() {
        SharedLimit small = new SharedLimit(3);
        SharedLimit.Part one = small.new Part();
        SharedLimit.Part other = small.new Part();
        one.add(1);
        other.add(1);
        assertThat(other.isReached()).isFalse();
        other.add(1);
        assertThat(one.isReached()).isTrue();
        one.add(-1);
        assertThat(other.isReached()).isFalse();
    }
}
