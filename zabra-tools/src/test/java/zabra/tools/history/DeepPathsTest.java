package zabra.tools.history;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@link Habits} reads a path once. A pass for each ancestor would take hours here. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class DeepPathsTest {
    private static final String DEEP = "/a".repeat(500_000);

    @Test
    void aSequentialZnodeCountsAtAnyDepthBelowTheRoot() {
        String root = "/q0000000001";
        Habits habits = new Habits(root);
        assertThat(habits.isOrdinary(root + DEEP)).isFalse();
        assertThat(habits.entry(root + DEEP)).isEmpty();
        String job = root + "/job-0000000007";
        assertThat(habits.isOrdinary(job + DEEP)).isTrue();
        assertThat(habits.entry(job + DEEP + "/n0000000002")).isEqualTo(job);
        assertThat(habits.isOrdinary(root + DEEP + "/n0000000002")).isTrue();
    }
}
