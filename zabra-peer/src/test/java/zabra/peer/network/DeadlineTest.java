package zabra.peer.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DeadlineTest {
    private final VirtualLoop time = new VirtualLoop();
    private final List<Long> ran = new ArrayList<>();
    private int wakeUps;

    private final Deadline deadline =
            new Deadline(new CountingLoop(), () -> ran.add(time.nanos() / 1_000_000));

    private final class CountingLoop implements Loop {
        @Override
        public void execute(Runnable task) {
            after(0, task);
        }

        @Override
        public Timer after(long millis, Runnable task) {
            return time.after(
                    millis,
                    () -> {
                        wakeUps++;
                        task.run();
                    });
        }

        @Override
        public long nanos() {
            return time.nanos();
        }
    }

    @Test
    void theActionRunsOnceAtTheLastTimeThatWasSet() {
        deadline.set(100);
        time.pass(50);
        deadline.set(200);
        time.pass(1_000);
        assertThat(ran).containsExactly(250L);

        deadline.set(500);
        time.pass(10);
        deadline.set(20);
        time.pass(1_000);
        assertThat(ran).containsExactly(250L, 1_080L);
    }

    @Test
    void aLoopThatCatchesUpDoesNotWakeForAnOldTime() {
        deadline.set(150);
        time.pass(0);
        wakeUps = 0;
        for (int heartbeat = 0; heartbeat < 10; heartbeat++) {
            time.pass(100);
            deadline.set(150);
            deadline.catchUp();
        }
        assertThat(wakeUps).isZero();
        time.pass(150);
        assertThat(ran).containsExactly(1_150L);
    }

    @Test
    void aCancelledActionDoesNotRun() {
        deadline.set(100);
        deadline.cancel();
        time.pass(1_000);
        assertThat(ran).isEmpty();
    }
}
