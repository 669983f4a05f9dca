package zabra.tools.dev;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import zabra.fixtures.OwnPorts;

final class EnsembleLayoutTest {

    private static int consolePort(int clientPort) throws IOException {
        return EnsembleLayout.withConsoles(
                        Path.of("unused"), "localhost", List.of(clientPort), true)
                .consolePorts()
                .getFirst();
    }

    @Test
    void theConsoleFollowsTheClientPortUnlessItsPortIsTaken() throws IOException {
        int port = OwnPorts.next();
        int clientPort = port - EnsembleLayout.CONSOLE_OFFSET;
        assertThat(consolePort(clientPort)).isEqualTo(port);
        try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            assertThat(consolePort(clientPort)).isNotEqualTo(port);
        }
        assertThat(consolePort(65_535)).isLessThan(65_535);
    }
}
