package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import zabra.server.ZabraServer;

/** Real processes, because only they have a standard output that can fail. */
@Tag("slow")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs /dev/full")
final class LostOutputTest {
    private static final Redirect FULL = Redirect.to(new File("/dev/full"));

    @TempDir static Path data;

    @BeforeAll
    static void runAServer() throws Exception {
        try (ZabraServer server = TestServer.start(data, "preAllocSize=1024")) {
            assertThat(
                            Run.of(
                                            "create",
                                            "/a",
                                            "1",
                                            "--server",
                                            "127.0.0.1:" + server.clientPort())
                                    .code())
                    .isZero();
        }
    }

    /** A pipe is closed at once. The shell waits for that, before it starts the command. */
    private static Run run(Redirect output, String... arguments)
            throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", "read -r line; exec \"$@\"", "sh");
        builder.command().addAll(Run.process(arguments));
        // The system translates its errors, if it has this language.
        builder.environment().putAll(Map.of("LC_ALL", "C.UTF-8", "LANGUAGE", "fr"));
        Process process = builder.redirectOutput(output).start();
        process.getInputStream().close();
        process.getOutputStream().close();
        String err = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Run(process.waitFor(), "", err);
    }

    @Test
    void anArchiveThatWasCutOffIsNoBackup() throws Exception {
        for (Redirect output : List.of(FULL, Redirect.PIPE)) {
            Run run = run(output, "backup", data.toString());
            assertThat(run.code()).isEqualTo(1);
            assertThat(run.err())
                    .contains("standard output is incomplete")
                    .doesNotContain("Backed up");
        }
    }

    @Test
    void anExportThatWasCutOffFails() throws Exception {
        Run run = run(FULL, "export", "/a", "--from", data.toString());
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).contains("standard output is incomplete");
    }

    @Test
    void aFullDiskFailsEveryOtherCommand() throws Exception {
        Run run = run(FULL, "log", data.toString(), "--json");
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).containsOnlyOnce("standard output is incomplete");
    }

    @Test
    void aReaderMayStopEarlyAndThatEndsAnEndlessCommand() throws Exception {
        Run run = run(Redirect.PIPE, "log", data.toString(), "--follow", "--since", "0x1");
        assertThat(run.code()).as(run.err()).isZero();
        assertThat(run.err()).doesNotContain("standard output");
    }
}
