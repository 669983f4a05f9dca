package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A client ends its input while the server works for it. */
final class InputEndTest {
    private final PeerHarness server = new PeerHarness();

    private static void endInput(PeerHarness.Client client) {
        client.connection.onInputEnded();
        client.connection.closeAfterReplies();
    }

    @Test
    void requestsInFlightAreAnsweredAndHalfARequestIsNotAwaited() {
        PeerHarness.Client client = server.connect();
        client.create(1, "/a", "x");
        client.getData(2, "/a", false);
        client.send(new byte[] {0, 0, 0, 20, 0});
        endInput(client);
        server.sync();

        assertThat(client.frames()).hasSize(2);
        assertThat(client.connection.isOpen()).isFalse();
    }

    @Test
    void aReturningClientThatHasLeftDoesNotTakeItsSession() {
        PeerHarness.Client owner = server.connect();
        PeerHarness.Client late = server.new Client();
        late.connect(owner.sessionId, owner.password);
        endInput(late);
        assertThat(late.connection.isOpen()).isFalse();
        late.connection.onClosed();
        server.sync();

        assertThat(late.frames()).isEmpty();
    }
}
