package zabra.peer.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import zabra.peer.ensemble.LinkStats;

/** A leader writes 100 MB each second, unless it must wait. Its learner reads nothing. */
final class JoinBacklogTest {
    private static final int JOIN_MILLIS = 20_000;
    private static final int STEP_MILLIS = 10;

    private final VirtualLoop loop = new VirtualLoop();
    private final FakeWire wire = new FakeWire("learner");
    private final LinkOutput output =
            new LinkOutput(
                    wire,
                    loop,
                    null,
                    new LinkOptions(1, 1 << 20, 128 << 20, 256 << 20, 1 << 20, JOIN_MILLIS),
                    new LinkStats(),
                    () -> {});
    private int longestWaitMillis;

    JoinBacklogTest() {
        wire.setFull(true);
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
        output.backlog().begin();
        assertThat(write(JOIN_MILLIS)).isTrue();
        assertThat(longestWaitMillis).isBetween(100, 200);
    }

    @Test
    void aZooKeeperThatNeverReadsIsDroppedAfterThatTime() {
        output.backlog().begin();
        assertThat(write(JOIN_MILLIS + 2_000)).isFalse();
    }

    @Test
    void theUsualLimitHoldsAgainWhenZooKeeperHasReadTheBacklog() {
        output.backlog().begin();
        assertThat(write(15_000)).isTrue();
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
