package zabra.peer.network;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class LinkOutputTest {
    private final VirtualLoop loop = new VirtualLoop();
    private final LinkOutput output =
            new LinkOutput(new FakeWire("learner"), loop, null, null, null, () -> {});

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
}
