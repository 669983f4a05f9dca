package zabra.network.threads;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class WorkersTest {
    private final List<Thread> started = new CopyOnWriteArrayList<>();
    private final BlockingQueue<Runnable> pauses = new LinkedBlockingQueue<>();
    private final CompletableFuture<Void> gate = new CompletableFuture<>();
    private final Workers workers = new Workers(1, 2, this::startThread, pauses::add);
    private volatile boolean refusing;

    private void startThread(Runnable task) {
        if (refusing) {
            throw new OutOfMemoryError("unable to create native thread");
        }
        started.add(
                Thread.ofPlatform().daemon().uncaughtExceptionHandler((_, _) -> {}).start(task));
    }

    @BeforeEach
    void reserve() {
        workers.reserve();
    }

    @AfterEach
    void allThreadsEndWithTheRelease() throws InterruptedException {
        gate.complete(null);
        workers.release();
        for (Thread thread : started) {
            thread.join();
        }
    }

    private CompletableFuture<Void> task() {
        return CompletableFuture.runAsync(() -> {}, workers);
    }

    @Test
    void theReservedThreadOutlivesFailuresAndInterrupts() throws Exception {
        refusing = true;
        workers.execute(() -> {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("planted");
        });

        assertThat(CompletableFuture.supplyAsync(Thread::interrupted, workers).get()).isFalse();
        assertThat(started).hasSize(1);
    }

    @Test
    void aWaitingTaskGetsAThreadWhenThreadsCanStartAgain() throws Exception {
        refusing = true;
        workers.execute(gate::join);
        CompletableFuture<Void> second = task();
        pauses.take().run();
        assertThat(second).isNotDone();

        refusing = false;
        pauses.take().run();

        second.get();
    }

    @Test
    void threadsAndOfferedTasksAreBounded() {
        int taken = 0;
        while (workers.offer(gate::join)) {
            taken++;
        }

        assertThat(taken).isBetween(Workers.WAITING_MAX, Workers.WAITING_MAX + 2);
        assertThat(started).hasSize(2);
    }
}
