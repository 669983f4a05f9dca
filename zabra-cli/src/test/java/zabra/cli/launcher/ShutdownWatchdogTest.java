package zabra.cli.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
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

    @Test
    void endsAlsoIfNobodyReadsStandardError() throws Exception {
        PrintStream before = System.err;
        Semaphore reader = new Semaphore(0);
        System.setErr(
                new PrintStream(OutputStream.nullOutputStream()) {
                    @Override
                    public void println(String line) {
                        reader.acquireUninterruptibly();
                    }
                });
        try {
            ShutdownWatchdog.after(Duration.ZERO, 3, ended::add).join(30_000);
            assertThat(ended).containsExactly(3);
        } finally {
            System.setErr(before);
            reader.release(Integer.MAX_VALUE);
        }
    }
}
