package zabra.cli.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import zabra.cli.terminal.Report;

final class MaxAgeTest {
    private static final class Options {
        @Mixin private final MaxAge maxAge = new MaxAge();
        @Mixin private final Report report = new Report();
    }

    private final StringWriter out = new StringWriter();

    private boolean isFresh(Instant start, Instant... times) {
        Options options = new Options();
        new CommandLine(options).setOut(new PrintWriter(out)).parseArgs("--max-age", "15m");
        return options.maxAge.check("it", List.of(times), start, options.report);
    }

    @Test
    void theTimeThatTheCommandTakesDoesNotCount() {
        Instant start = Instant.now().minus(Duration.ofHours(1));
        assertThat(isFresh(start, start.minus(Duration.ofMinutes(14)))).isTrue();
        assertThat(isFresh(start, start.plus(Duration.ofMinutes(50)))).isTrue();
        assertThat(isFresh(start, start.minus(Duration.ofMinutes(16)))).isFalse();
    }

    @Test
    void anEndInTheFutureIsNotFresh() {
        Instant now = Instant.now();
        Instant future = now.plus(Duration.ofDays(1));
        assertThat(isFresh(now, future)).isFalse();
        assertThat(out.toString()).contains("Check the clocks");
        assertThat(isFresh(now, future, now)).isTrue();
    }
}
