package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.server.ZabraServer;

/** ZABRA_SERVER names the servers, unless the command line does. */
@Tag("slow")
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ServerVariableTest {
    /** A command that looks at this value fails. */
    private static final String INVALID = "http://elsewhere";

    private Path home;
    private ZabraServer server;
    private String address;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        home = directory;
        Path data = home.resolve("data");
        server = TestServer.start(data, "preAllocSize=0");
        address = "127.0.0.1:" + server.clientPort();
        Files.createDirectory(home.resolve("store"));
        Files.writeString(
                home.resolve("zoo.cfg"),
                "clientPortAddress=127.0.0.1\nclientPort="
                        + server.clientPort()
                        + "\ndataDir="
                        + data);
        assertThat(Run.of("create", "/a", "-s", address).code()).isZero();
        assertThat(Run.of("export", "/a", "-o", home + "/export", "-s", address).code()).isZero();
    }

    @AfterAll
    void stop() {
        server.close();
    }

    private Run run(String variable, String line) throws Exception {
        List<String> words = List.of(line.replace("SERVER", address).split(" ", -1));
        try (var command = new RunningCommand(home, Map.of("ZABRA_SERVER", variable), words)) {
            return command.end();
        }
    }

    @ParameterizedTest
    @CsvSource({"ls /, zookeeper", "ask srvr, Mode", "status, ADDRESS", "check, ADDRESS"})
    void aCommandThatReadsTakesTheServersSilently(String line, String result) throws Exception {
        Run run = run(address, line);
        assertThat(run.out()).contains(result.replace("ADDRESS", address));
        assertThat(run.err()).doesNotContain("ZABRA_SERVER");
    }

    @Test
    void aLockWithoutATerminalPrintsNothing() throws Exception {
        Run run = run(address, "lock /lock -- true");
        assertThat(run.err()).isEmpty();
        assertThat(run.code()).isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "create /b",
                "set /a x",
                "delete /none",
                "shell ls /",
                "import export --to /copy --yes",
                "undo /a --from data --dry-run",
                "limit remove none",
                "session expire 0x1",
                "access off",
                "reload",
                "ensemble remove 2",
                "bench write --quiet --connections=1 --znodes=1 --operations=1 --warmup=0"
            })
    void aCommandThatChangesSomethingShowsThem(String line) throws Exception {
        Run run = run(address, line);
        assertThat(run.err()).startsWith("Using ZABRA_SERVER=" + address + "\n");
        assertThat(run.code()).isNotEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "set /a y -s SERVER",
                "set /a y --local zoo.cfg",
                "shell -server SERVER ls /",
                "status SERVER",
                "status zoo.cfg",
                "check SERVER",
                "check --offline zoo.cfg",
                "limit remove none zoo.cfg",
                "ensemble zoo.cfg",
                "undo /a zoo.cfg --dry-run",
                "export /a --from data",
                "backup zoo.cfg --to store --once",
                "bench write -c SERVER --quiet --connections=1 --znodes=1 --operations=1 --warmup=0"
            })
    void whatTheCommandLineNamesIsNeverRedirected(String line) throws Exception {
        Run run = run(INVALID, line);
        assertThat(run.out() + run.err())
                .doesNotContain("ZABRA_SERVER", "elsewhere", "Help: zabra");
    }

    @Test
    void aWrongValueIsNamed() throws Exception {
        Run run = run(INVALID, "get /a");
        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err()).startsWith("Invalid value for ZABRA_SERVER: ");
    }
}
