package zabra.tools.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import zabra.network.http.HttpPortOptions;

final class SupervisorTest {
    private final List<String> output = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final List<Long> pauses = new ArrayList<>();

    /** Runs a command so many times, and returns the metrics. */
    private String run(int times, String... command) {
        Supervisor supervisor =
                new Supervisor(
                        List.of(command), () -> Instant.ofEpochSecond(9), output::add, notes::add);
        Supervisor.Pause pause =
                duration -> {
                    pauses.add(duration.toSeconds());
                    if (pauses.size() == times) {
                        throw new InterruptedException();
                    }
                };
        assertThatThrownBy(() -> supervisor.run(HttpPortOptions.OFF, pause))
                .isInstanceOf(InterruptedException.class);
        return supervisor.metrics().text();
    }

    @Test
    void reportsCountsAndRestartsWithGrowingPauses() {
        assertThat(run(8, "sh", "-c", "exit 3"))
                .contains("backup_failures_total 8", "backup_age_seconds +Inf");
        assertThat(pauses).containsExactly(1L, 2L, 4L, 8L, 16L, 32L, 60L, 60L);
        assertThat(notes.getFirst())
                .isEqualTo("The backup has ended with exit code 3. It starts again in 1 s");
    }

    @Test
    void keepsTheMetricsOfAKilledProcessAndPassesItsLinesOn() {
        String script =
                "echo '#complete 2000'; echo '#failed'; echo $ZABRA_BACKUP_SUPERVISE; kill -9 $$";
        assertThat(run(2, "sh", "-c", script))
                .contains("backup_failures_total 4", "backup_age_seconds 7.0");
        assertThat(output).containsExactly(Supervisor.CHILD, Supervisor.CHILD);
    }

    @Test
    void outlivesACommandThatCannotStart() {
        assertThat(run(2, "/no/such/program")).contains("backup_failures_total 2");
        assertThat(notes.getLast()).startsWith("The backup cannot run");
    }
}
