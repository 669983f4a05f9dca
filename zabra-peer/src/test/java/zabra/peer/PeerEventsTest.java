package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import zabra.protocol.ConnectRequest;

/** What a peer reports for operators. */
class PeerEventsTest {
    private final PeerHarness harness = new PeerHarness();

    @Test
    void timeIsToldOnceASecond() {
        harness.run();
        harness.told.clear();
        for (int i = 0; i < 30; i++) {
            harness.millis += 100;
            harness.run();
        }
        assertThat(harness.told)
                .containsExactly("tick at 1001000", "tick at 1002000", "tick at 1003000");
    }

    @Test
    void timeIsToldBeforeWhatIsDueIsDone() {
        harness.connect();
        while (!harness.told.contains("session expired")) {
            harness.told.clear();
            harness.millis += 10_000;
            harness.run();
        }
        assertThat(harness.told).containsExactly("tick at " + harness.millis, "session expired");
    }

    @Test
    void aClientThatIsAheadIsNamed() {
        PeerHarness.Client client = harness.new Client();
        client.send(
                PeerHarness.connectFrame(
                        new ConnectRequest(0, 9, 30_000, 0, new byte[16], true, false)));
        harness.run();
        assertThat(harness.told).endsWith("/127.0.0.1:40000 saw 9, here is 0");
        assertThat(client.transport.aborted).isTrue();
    }
}
