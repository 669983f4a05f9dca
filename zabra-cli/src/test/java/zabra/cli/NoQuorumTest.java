package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.fixtures.OwnPorts;

/** What an operator reads of a server whose ensemble is not there. */
@Tag("slow")
final class NoQuorumTest {
    private static final int PATIENCE_SECONDS = 60;

    private static final int WARNINGS_MAX = 5;

    @TempDir Path directory;

    @Test
    void namesEachServerThatDoesNotAnswer() throws Exception {
        List<Integer> ports = OwnPorts.next(7);
        Process server = start(ports);
        try (BufferedReader out = server.inputReader()) {
            ServerJvm.awaitLine(out, "Listening for clients on port " + ports.get(6));
            String refused = "127.0.0.1:%d): connection refused";
            assertThat(awaitReasons(out))
                    .contains(" WARN ")
                    .contains("1 of 3 voters answer")
                    .contains("Server 2 (" + refused.formatted(ports.get(3)))
                    .contains("Server 3 (" + refused.formatted(ports.get(5)));
            Run status = Run.of("status", "127.0.0.1:" + ports.get(6));
            assertThat(status.code()).isEqualTo(2);
            assertThat(status.out())
                    .startsWith("No quorum.")
                    .contains("Server 2 (" + refused.formatted(ports.get(3)));
            assertThat(Run.of("ensemble", "-s", "127.0.0.1:" + ports.get(6)).err())
                    .contains("1 of 3 voters answer")
                    .doesNotContain("TLS");
            assertThat(Run.of("ensemble", "lead", "1", "-s", "127.0.0.1:" + ports.get(6)).err())
                    .contains("No server has taken the request", "1 of 3 voters answer");
            // Process.destroy would close what it says.
            server.toHandle().destroy();
            ServerJvm.awaitLine(out, "Asked to stop: ");
            ServerJvm.awaitLine(out, "Stopped");
            assertThat(server.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)).isTrue();
        } finally {
            server.destroyForcibly();
        }
    }

    /** The first warning may come before both servers were tried. */
    private static String awaitReasons(BufferedReader out) throws IOException {
        String line = ServerJvm.awaitLine(out, "No quorum for ");
        for (int i = 0; i < WARNINGS_MAX && line.contains("no answer yet"); i++) {
            line = ServerJvm.awaitLine(out, "No quorum for ");
        }
        return line;
    }

    private Process start(List<Integer> ports) throws IOException {
        Path data = Files.createDirectory(directory.resolve("data"));
        Files.writeString(data.resolve("myid"), "1\n");
        Path config = directory.resolve("zoo.cfg");
        Files.writeString(
                config,
                """
                dataDir=%s
                tickTime=200
                initLimit=10
                syncLimit=5
                preAllocSize=64
                server.1=127.0.0.1:%d:%d;127.0.0.1:%d
                server.2=127.0.0.1:%d:%d
                server.3=127.0.0.1:%d:%d
                """
                        .formatted(
                                data,
                                ports.get(0),
                                ports.get(1),
                                ports.get(6),
                                ports.get(2),
                                ports.get(3),
                                ports.get(4),
                                ports.get(5)));
        return ServerJvm.start(config);
    }
}
