package zabra.threads;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import zabra.peer.durable.DurableStep;
import zabra.peer.durable.LogHost;
import zabra.peer.durable.LogWriter;
import zabra.peer.durable.StepResult;

/**
 * The replica passes a transaction and a step to the log thread, which is falling asleep. Both are
 * done, in order, and nothing stays charged.
 */
final class LogQueueRace implements Race, LogHost {
    private final LogWriter writer =
            new LogWriter(
                    MemoryLog.create(),
                    MemoryLog.room(),
                    _ -> new StepResult(true, null),
                    LogWriter.SYNC_BYTES_MAX,
                    this);
    private final AtomicBoolean permit = new AtomicBoolean(true);
    private final List<String> reports = new ArrayList<>();

    /** The loop of {@code JournalThread}, which returns where that one sleeps. */
    private void runLog() {
        try {
            while (permit.getAndSet(false)) {
                boolean more = true;
                while (more) {
                    more = writer.work();
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public List<Class<?>> classes() {
        return List.of(LogWriter.class);
    }

    @Override
    public List<Step> steps() {
        return List.of(
                new Step(LogWriter.class, "append", "next", "appendUpToLimit", "sync"),
                new Step(ConcurrentLinkedQueue.class, "add", "poll"));
    }

    @Override
    public List<Runnable> threads() {
        return List.of(
                this::runLog,
                () -> {
                    MemoryLog.flush(writer, 1);
                    writer.perform(new DurableStep.AcceptedEpoch(2));
                });
    }

    @Override
    public void check() {
        runLog();
        assertThat(reports).containsExactly("durable 1", "step");
        assertThat(writer.queuedBytes()).isZero();
    }

    @Override
    public void wakeUp() {
        permit.set(true);
    }

    @Override
    public void durable(long zxid) {
        reports.add("durable " + zxid);
    }

    @Override
    public void performed(DurableStep step, StepResult result) {
        reports.add("step");
    }

    @Override
    public long nanoTime() {
        return 1;
    }

    @Override
    public void waited(long nanos) {}

    @Override
    public void synced(long nanos, int txns, long lastZxid) {}
}
