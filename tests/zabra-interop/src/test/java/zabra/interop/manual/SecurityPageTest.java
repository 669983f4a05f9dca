package zabra.interop.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import zabra.fixtures.OwnPorts;

/** Types all shell commands of {@code docs/tls.md} and then of {@code docs/logins.md}. */
final class SecurityPageTest {
    private static final Pattern COMMANDS =
            Pattern.compile("^```sh\\n(.*?)^```$", Pattern.DOTALL | Pattern.MULTILINE);

    /** What the page calls, on this class path; the server keeps running, as in a terminal. */
    private static final String INSTALLED =
            """
            set -euo pipefail
            cd "$1"
            server=
            trap 'kill $server; wait' EXIT
            mkdir bin
            cat >bin/zabra <<'END'
            exec JAVA zabra.cli.Main "$@"
            END
            cat >bin/zkCli.sh <<'END'
            exec JAVA $CLIENT_JVMFLAGS zabra.cli.Main shell "$@"
            END
            chmod +x bin/*
            PATH=$PWD/bin:$PATH
            serve() {
                [ -z "$server" ] || { kill "$server"; wait "$server"; } 2>/dev/null || true
                JAVA ${SERVER_JVMFLAGS:-} zabra.cli.Main server zoo.cfg >server.log 2>&1 &
                server=$!
                until (: </dev/tcp/127.0.0.1/2181) 2>/dev/null; do
                    kill -0 "$server" || { cat server.log; exit 1; }
                    sleep 0.2
                done
            }
            """;

    @TempDir Path directory;

    @Test
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    void everyCommandWorks() throws Exception {
        String page =
                Files.readString(Path.of("../..", "docs", "tls.md"))
                        + Files.readString(Path.of("../..", "docs", "logins.md"));
        List<String> commands =
                COMMANDS.matcher(page)
                        .results()
                        .map((MatchResult found) -> found.group(1))
                        .toList();
        assertThat(commands).hasSizeGreaterThan(8);
        String port = Integer.toString(OwnPorts.next());
        String script =
                (INSTALLED + String.join("", commands))
                        .replace("bin/zabra server zoo.cfg", "serve")
                        .replace("2181", port)
                        .replace(
                                "get /hello --tls",
                                "get /hello --server localhost:" + port + " --tls")
                        .replace(
                                "create /hello world --tls",
                                "create /hello world --server localhost:" + port + " --tls")
                        .replace("JAVA", Shell.java(Map.of()));
        assertThat(run(script))
                .contains("certificate CN=server, valid until ")
                .contains("The configuration is good")
                .contains("\nworld\n")
                .contains("Mode: standalone")
                .contains("state:SaslAuthenticated")
                .contains("sasl: alice");
    }

    private String run(String script) throws IOException, InterruptedException {
        Path file = Files.writeString(directory.resolve("script"), script);
        Path output = directory.resolve("output");
        Path place = Files.createDirectory(directory.resolve("a reader's"));
        Process shell =
                new ProcessBuilder("bash", file.toString(), place.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
        int status = shell.waitFor();
        String said = Files.readString(output);
        assertThat(status).as(said).isZero();
        return said;
    }
}
