package zabra.interop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.interop.server.JavaCommand;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;
import zabra.interop.server.ServerProcess;

/** Scripts that use {@code zkCli.sh} find the same words and exit codes, whoever made it. */
final class ShellTest {
    private static final int PATIENCE_SECONDS = 120;

    /** Each in a shell of its own, for its exit code. */
    private static final List<List<String>> ALONE =
            List.of(List.of("get", "/nope"), List.of("bogus"), List.of("delquota", "/nope"));

    private record Shell(String mainClass, List<String> arguments) {}

    private static final Shell REFERENCE =
            new Shell("org.apache.zookeeper.ZooKeeperMain", List.of());
    private static final Shell OURS = new Shell("zabra.cli.Main", List.of("shell"));

    @TempDir private Path directory;

    @Test
    void bothShellsSayTheSameOfBothServers() throws Exception {
        Transcript expected = null;
        for (ServerKind kind : List.of(ServerKind.REFERENCE, ServerKind.ZABRA)) {
            try (ServerProcess server = start(kind)) {
                for (Shell shell : List.of(REFERENCE, OURS)) {
                    Transcript transcript =
                            run(shell, server, List.of("-waitforconnection"), script());
                    if (expected == null) {
                        expected = transcript;
                        assertThat(expected.out()).hasSizeGreaterThan(200);
                        assertThat(expected.err()).hasSizeGreaterThan(100);
                    }
                    assertThat(transcript.differences(expected))
                            .as("%s on %s, beside the first", shell, kind)
                            .isEmpty();
                }
            }
        }
    }

    @Test
    void aShellWithOneCommandEndsWithTheSameCode() throws Exception {
        try (ServerProcess server = start(ServerKind.ZABRA)) {
            for (List<String> command : ALONE) {
                Transcript expected = run(REFERENCE, server, command, "").withoutConnected();
                assertThat(run(OURS, server, command, "").withoutConnected().differences(expected))
                        .as("%s", command)
                        .isEmpty();
            }
        }
    }

    private ServerProcess start(ServerKind kind) {
        return ServerProcess.start(
                kind,
                directory.resolve(kind.name()),
                ServerOptions.defaults().unsynced().with("extendedTypesEnabled", "true"));
    }

    private static String script() throws IOException {
        try (InputStream commands = ShellTest.class.getResourceAsStream("/shell/commands")) {
            return new String(commands.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private Transcript run(Shell shell, ServerProcess server, List<String> words, String input)
            throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(shell.arguments());
        arguments.addAll(List.of("-server", server.connectString()));
        arguments.addAll(words);
        Path in = Files.writeString(directory.resolve("in"), input);
        Path out = directory.resolve("out");
        Path err = directory.resolve("err");
        Process process =
                new ProcessBuilder(
                                JavaCommand.of(
                                        shell.mainClass(),
                                        Map.of("interop.child.log", "OFF"),
                                        64,
                                        arguments))
                        .redirectInput(in.toFile())
                        .redirectOutput(out.toFile())
                        .redirectError(err.toFile())
                        .start();
        if (!process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new AssertionError(shell + " hangs:\n" + Files.readString(out));
        }
        return Transcript.of(process.exitValue(), Files.readString(out), Files.readString(err));
    }
}
