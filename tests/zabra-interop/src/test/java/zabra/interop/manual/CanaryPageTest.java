package zabra.interop.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.cli.InProcess;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;
import zabra.interop.server.ServerProcess;

/** The canary works on ZooKeeper, and finds old data that is put back while it is stopped. */
final class CanaryPageTest {
    private static final ServerOptions OPTIONS =
            ServerOptions.defaults().with("preAllocSize", "64");

    @TempDir Path directory;

    @Test
    void anOldDataDirectoryIsALoss() throws IOException {
        Path old = Files.createDirectory(directory.resolve("old"));
        Path home = Files.createDirectory(directory.resolve("server"));
        try (ServerProcess server = ServerProcess.start(ServerKind.REFERENCE, home, OPTIONS)) {
            canary(server, 0);
            try (Stream<Path> files = Files.list(server.versionDirectory())) {
                for (Path file : files.toList()) {
                    Files.copy(file, old.resolve(file.getFileName()));
                }
            }
            canary(server, 0);
            server.kill();
            Files.move(server.versionDirectory(), directory.resolve("new"));
            Files.move(old, server.versionDirectory());
            server.start(ServerKind.REFERENCE, OPTIONS);

            ShownOutput.of("canary.md", "lost")
                    .varying("(?<=canary/)[\\w-]+", "\"\\w+ \\d+\"", "version \\d+")
                    .check(canary(server, 3));
        }
    }

    private String canary(ServerProcess server, int exitCode) {
        InProcess run =
                InProcess.run(
                        List.of(
                                "canary",
                                "--server=127.0.0.1:" + server.port(),
                                "--state=" + directory.resolve("state.json"),
                                "--rate=200",
                                "--duration=1ms"));
        assertThat(run.code()).as(run.output()).isEqualTo(exitCode);
        return run.output();
    }
}
