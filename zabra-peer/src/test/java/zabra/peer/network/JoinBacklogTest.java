package zabra.peer.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.peer.ensemble.LinkStats;

/** A leader writes 100 MB each second, unless it must wait. Its learner reads nothing. */
final class JoinBacklogTest {
    private static final int JOIN_MILLIS = 15_000;
    private static final int INIT_LIMIT_MILLIS = 60_000_000;
    private static final int STEP_MILLIS = 10;

    private final VirtualLoop loop = new VirtualLoop();
    private final FakeWire wire = new FakeWire("learner");
    private LinkOutput output = output(INIT_LIMIT_MILLIS);
    private int longestWaitMillis;

    JoinBacklogTest() {
        wire.setFull(true);
    }

    private LinkOutput output(int joinMillis) {
        return new LinkOutput(
                wire,
                loop,
                null,
                new LinkOptions(1, 1 << 20, 128 << 20, 256 << 20, 1 << 20, joinMillis),
                new LinkStats(),
                () -> {});
    }

    /** Returns false if the link has overflowed. */
    private boolean write(int millis) {
        int waitMillis = 0;
        for (int passed = 0; passed < millis; passed += STEP_MILLIS) {
            waitMillis = output.isCongested() ? waitMillis + STEP_MILLIS : 0;
            longestWaitMillis = Math.max(longestWaitMillis, waitMillis);
            if (waitMillis == 0 && !output.add(List.of(new Bytes(1 << 20)))) {
                return false;
            }
            loop.pass(STEP_MILLIS);
        }
        return true;
    }

    @Test
    void writesGoOnSlowlyWhileZooKeeperJoins() {
        output.backlog().begin(0);
        assertThat(write(JOIN_MILLIS)).isTrue();
        assertThat(longestWaitMillis).isBetween(100, 200);
    }

    @ParameterizedTest
    @CsvSource({"60000,0,15", "60000,1,30", "60000,4,240", "60000,40,240", "10,0,10", "20,1,20"})
    void aZooKeeperThatNeverReadsIsDroppedAfterTheTimeOfItsAttempt(
            int initLimitSeconds, int overflows, int seconds) {
        output = output(initLimitSeconds * 1000);
        output.backlog().begin(overflows);
        assertThat(write(seconds * 1000)).isTrue();
        assertThat(write(2_000)).isFalse();
    }

    @Test
    void theUsualLimitHoldsAgainWhenZooKeeperHasReadTheBacklog() {
        output.backlog().begin(0);
        assertThat(write(10_000)).isTrue();
        output.backlog().upToDate();
        assertThat(write(1_000)).isTrue();
        wire.setFull(false);
        output.pump();
        loop.pass(1_000);
        wire.setFull(true);
        assertThat(write(2_000)).isFalse();
    }

    @Test
    void anotherLearnerHasTheUsualLimit() {
        assertThat(write(2_000)).isFalse();
    }
}
