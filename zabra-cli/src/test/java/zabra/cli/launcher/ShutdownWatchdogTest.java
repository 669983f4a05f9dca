package zabra.cli.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ShutdownWatchdogTest {
    private final List<Integer> ended = new ArrayList<>();

    @Test
    void endsWithTheCodeOfTheFailure() throws Exception {
        ShutdownWatchdog.after(Duration.ZERO, 3, ended::add).join();

        assertThat(ended).containsExactly(3);
    }

    @Test
    void doesNothingWhereItIsNotNeededAnyMore() throws Exception {
        Thread waiting = ShutdownWatchdog.after(Duration.ofHours(1), 3, ended::add);
        assertThat(waiting.isDaemon()).isTrue();
        waiting.interrupt();
        waiting.join();

        assertThat(ended).isEmpty();
    }
}
