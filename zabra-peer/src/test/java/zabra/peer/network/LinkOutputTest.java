package zabra.peer.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.peer.ensemble.LinkStats;

final class LinkOutputTest {
    private final VirtualLoop loop = new VirtualLoop();
    private final FakeWire wire = new FakeWire("learner");
    private final LinkStats stats = new LinkStats();
    private final LinkOutput output =
            new LinkOutput(
                    wire,
                    loop,
                    null,
                    new LinkOptions(1, 1 << 20, 64 << 20, 64 << 20, 1 << 20, 1_000),
                    stats,
                    () -> {});

    @Test
    void muchOutputLeavesInSeveralTurnsOfTheLoop() {
        int half = LinkOutput.TURN_BYTES / 2;
        for (int i = 0; i < 3; i++) {
            assertThat(output.add(Collections.nCopies(3, new Bytes(half)))).isTrue();
        }
        assertThat(stats.queuedBytes()).isEqualTo(7L * half);
        loop.pass(1);
        assertThat(stats.queuedBytes()).isZero();
    }

    @Test
    void onlyAStateThatStandsStillIsGivenUp() {
        loop.pass(5_000);
        assertThat(output.giveUpState(0)).as("no state is sent").isFalse();
        output.expectState();
        loop.pass(1_999);
        assertThat(output.giveUpState(2_000)).isFalse();
        output.moved();
        loop.pass(1_999);
        assertThat(output.giveUpState(2_000)).isFalse();
        loop.pass(1);
        assertThat(output.giveUpState(2_000)).isTrue();
        assertThat(output.isSendingState()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"false, 500", "true, 2000"})
    void writesWaitOnlyBrieflyForALearnerThatIsBehind(boolean reads, int millis) {
        output.add(Collections.nCopies(60, new Bytes(1 << 20)));
        wire.setFull(true);
        for (int passed = 0; passed < millis; passed += 100) {
            assertThat(output.isCongested()).isTrue();
            loop.pass(100);
            wire.setFull(!reads);
            output.pump();
            wire.setFull(true);
        }
        assertThat(stats.queuedBytes()).isGreaterThan(32L << 20);
        assertThat(output.isCongested()).isFalse();
    }
}
