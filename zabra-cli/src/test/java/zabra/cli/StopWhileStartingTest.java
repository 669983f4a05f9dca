package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.fixtures.OwnPorts;

/** A server that is told to stop (SIGTERM) before or when its start is over. */
@Tag("slow")
final class StopWhileStartingTest {
    private static final int PATIENCE_SECONDS = 60;

    @TempDir Path directory;

    /**
     * @param said what the server says when it is told to stop
     */
    @ParameterizedTest
    @ValueSource(strings = {"Zabra ", "clientPort = ", "Recovered ", "Serving clients "})
    void endsAsOneThatIsStoppedLater(String said) throws Exception {
        Process server = start();
        try (BufferedReader out = server.inputReader()) {
            ServerJvm.awaitLine(out, said);
            // Process.destroy would close what it says.
            server.toHandle().destroy();
            out.transferTo(Writer.nullWriter());
            assertThat(server.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)).isTrue();
            assertThat(server.exitValue()).isEqualTo(ExitCode.OK);
        } finally {
            server.destroyForcibly();
        }
    }

    private Process start() throws IOException {
        int port = OwnPorts.next();
        Path config = directory.resolve("zoo.cfg");
        Files.writeString(
                config,
                """
                dataDir=%s
                clientPort=%d
                clientPortAddress=127.0.0.1
                preAllocSize=64
                """
                        .formatted(directory.resolve("data"), port));
        return ServerJvm.start(config);
    }
}
