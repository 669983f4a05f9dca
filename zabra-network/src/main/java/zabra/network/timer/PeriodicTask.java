package zabra.network.timer;

import java.time.Duration;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats a task on its own thread. It logs a failure, and runs the task again. Thread-safe. */
public final class PeriodicTask implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PeriodicTask.class);
    private final String name;
    private final ScheduledThreadPoolExecutor timer;

    /** The failure of the last run; empty if it succeeded. Only the task's thread uses it. */
    private String failure = "";

    /**
     * @param name of the thread
     */
    public PeriodicTask(String name) {
        this.name = name;
        timer =
                new ScheduledThreadPoolExecutor(
                        1, Thread.ofPlatform().daemon().name(name).factory());
    }

    /** For an owner whose first task may come late, when the machine refuses a new thread. */
    public void startThread() {
        timer.prestartCoreThread();
    }

    /** Runs the task after each pause, until {@link #close}. It does nothing after that. */
    public synchronized void start(Duration pause, Runnable task) {
        if (!timer.isShutdown()) {
            LOG.debug("The periodic task {} pauses for {} ms between runs", name, pause.toMillis());
            timer.scheduleWithFixedDelay(
                    () -> run(task), pause.toNanos(), pause.toNanos(), TimeUnit.NANOSECONDS);
        }
    }

    /** Runs a task once, after the one that is running. It does nothing after {@link #close}. */
    public synchronized void runSoon(Runnable task) {
        if (!timer.isShutdown()) {
            timer.execute(() -> run(task));
        }
    }

    private void run(Runnable task) {
        try {
            task.run();
            failure = "";
        } catch (RuntimeException | Error e) {
            // The executor would silently cancel the task.
            if (!e.toString().equals(failure) && !timer.isShutdown()) {
                LOG.error("The periodic task {} failed, and will run again", name, e);
            }
            failure = e.toString();
        }
    }

    @Override
    public synchronized void close() {
        timer.shutdownNow();
    }
}
