package zabra.server.serving.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.fixtures.OwnPorts;
import zabra.server.config.ConfigReader;
import zabra.server.config.ServerConfig;

/** The next start would listen on a loopback address, and another member has another machine. */
final class MoveToLoopbackTest {
    private final List<String> warnings = new ArrayList<>();

    @TempDir private Path data;
    private int electionPort;

    @BeforeEach
    void choosePort() throws Exception {
        electionPort = OwnPorts.next();
    }

    private ServerConfig next() throws Exception {
        Files.writeString(data.resolve("myid"), "1");
        Path file =
                Files.write(
                        data.resolve("zoo.cfg"),
                        List.of(
                                "dataDir=" + data,
                                "initLimit=5",
                                "syncLimit=5",
                                "server.1=127.0.0.1:" + OwnPorts.next() + ":" + electionPort,
                                "server.2=192.0.2.2:2888:3888"));
        return ConfigReader.of(Map.of(), new Properties()).read(file, List.of()).config();
    }

    @Test
    void aRestartThatMovesThePortsThereFails() throws Exception {
        ServerConfig next = next();
        assertThatIOException()
                .isThrownBy(() -> StartTrial.checkMoveToLoopback(next, warnings::add))
                .withMessageContaining("could no longer connect");
    }

    /** A proxy may pass the connections on, and a restart changes nothing. */
    @Test
    void aServerThatListensThereAlreadyGetsOnlyAWarning() throws Exception {
        try (var _ = new ServerSocket(electionPort, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            StartTrial.checkMoveToLoopback(next(), warnings::add);
        }
        assertThat(warnings).singleElement().asString().startsWith("Other machines cannot connect");
    }
}
