package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import zabra.server.ZabraServer;

/** Runs each job of {@code lock-jobs.txt} under {@code flock} and under {@code zabra lock}. */
@Tag("slow")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@EnabledOnOs(value = OS.LINUX, disabledReason = "flock is a program of Linux")
final class LockBesideFlockTest {
    private static final String FUNCTIONS =
            """
            exec 2>&1
            ended() {
                perl -e 'system @ARGV;
                    print $? & 127 ? "signal " . ($? & 127) : "exit " . ($? >> 8), "\\n"' setsid "$@"
            }
            settled() { flock lock true; }
            at_terminal() {
                { until [ -e ready ] || [ -e over ]; do sleep 0.05; done; printf "$1"
                    until [ -e over ]; do sleep 0.05; done; } |
                    { SHELL=$BASH script -qc "exec $(printf '%q ' "${@:2}")" /dev/null >screen
                    touch over; }
            }
            """;

    @TempDir Path home;

    static Stream<Named<List<String>>> jobs() throws IOException {
        try (InputStream in = LockBesideFlockTest.class.getResourceAsStream("lock-jobs.txt")) {
            String[] jobs =
                    new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\n=== ", -1);
            return Arrays.stream(jobs)
                    .skip(1)
                    .map(job -> job.split("\n", 2))
                    .map(job -> Named.of(job[0], List.of(job[1].split("(?m)^--- .*\n", -1))));
        }
    }

    @ParameterizedTest
    @MethodSource("jobs")
    void aJobRunsAsUnderFlock(List<String> parts) throws Exception {
        try (ZabraServer server =
                TestServer.start(
                        home.resolve("data"), "preAllocSize=0", "maxSessionTimeout=60000")) {
            assertThat(run(parts.getFirst(), "flock", "flock lock")).isEqualTo(parts.get(1));
            String zabra =
                    "\"$0\" lock /a --session-timeout=60s -s 127.0.0.1:%d --"
                            .formatted(server.clientPort());
            assertThat(run(parts.getFirst(), "zabra", zabra)).isEqualTo(parts.getLast());
        }
    }

    private String run(String job, String directory, String wrapper) throws Exception {
        Files.createDirectory(home.resolve(directory));
        String script = "%scd %s; set -- %s\n%s".formatted(FUNCTIONS, directory, wrapper, job);
        List<String> shell = List.of("env", "--default-signal", "bash", "-c", script);
        try (RunningCommand command = new RunningCommand(home, Map.of(), shell, List.of())) {
            return command.end().out();
        }
    }
}
