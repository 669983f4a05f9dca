package zabra.consensus.zab.handover;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ShutdownTest {
    private final FakeServer server = new FakeServer();
    private final Shutdown shutdown = server.shutdown();

    @Test
    void aServerThatDoesNotStopReportsNothing() {
        shutdown.resigned();
        assertThat(server.asked()).isEmpty();
    }

    @Test
    void reportsEachStepOnceAndInOrder() {
        shutdown.begin();
        shutdown.left();
        shutdown.begin();
        shutdown.resigned();
        shutdown.left();
        assertThat(server.asked()).containsExactly("resigned", "left");
    }
}
