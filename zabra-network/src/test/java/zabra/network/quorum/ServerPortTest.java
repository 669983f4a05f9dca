package zabra.network.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import zabra.peer.network.Wire;
import zabra.protocol.quorum.PeerAddress;

@Timeout(60)
class ServerPortTest {
    private static final PeerAddress HERE = new PeerAddress("127.0.0.1", 0);
    private static final PeerAddress LATER = new PeerAddress("later", 0);

    private final QuorumLoop loop = new QuorumLoop(new RecordedBugs());
    private final FakeHostNames names = new FakeHostNames();
    private final Resolver resolver = new Resolver(loop, names);

    @AfterEach
    void stop() {
        resolver.stop();
        loop.stop();
    }

    private ServerPort port(int attempts) {
        return new ServerPort(
                ServerPort.Kind.ELECTION,
                loop,
                resolver,
                new QuorumOptions(false, attempts, 1, 5000, TestEnsemble.OPTIONS.connections()),
                QuorumTls.OFF,
                QuorumSasl.OFF,
                Wire::close);
    }

    @Test
    void aNameIsResolvedAgainForEachAttempt() throws QuorumBindException {
        names.putLater("later", 3, "127.0.0.1");
        ServerPort port = port(3);
        port.open(List.of(LATER));
        assertThat(port.number()).isPositive();
    }

    @Test
    void aNameThatStaysUnknownIsAnErrorThatNamesIt() {
        assertThatExceptionOfType(QuorumBindException.class)
                .isThrownBy(() -> port(2).open(List.of(LATER)))
                .withMessage(
                        "Cannot open the election port on later:0: the host name cannot be"
                            + " resolved. Check that myid names the server line of this machine,"
                            + " and that no other process uses the port");
    }

    @Test
    void aNameWithAForeignAddressIsAnErrorThatNamesTheAddress() {
        names.put("later", "192.0.2.7");
        assertThatExceptionOfType(QuorumBindException.class)
                .isThrownBy(() -> port(1).open(List.of(LATER)))
                .withMessageContaining("(later has the address 192.0.2.7). Check that myid");
    }

    @Test
    void oneOfSeveralAddressesIsEnoughAndTheOthersFollow() throws QuorumBindException {
        names.putLater("later", 5, "127.0.0.1");
        ServerPort port = port(1);
        port.open(List.of(LATER, HERE));
        while (port.listenerCount() < 2) {
            Thread.onSpinWait();
        }
        port.close();
    }
}
