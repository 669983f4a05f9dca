package zabra.tools.canary;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import zabra.bench.canary.Canary;
import zabra.bench.canary.Event;
import zabra.bench.canary.Host;
import zabra.bench.canary.Summary;
import zabra.client.ConnectString;
import zabra.client.SessionListener;
import zabra.client.ZabraClient;
import zabra.tools.connect.Connector;

/**
 * A canary that runs on real servers, for the command and for tests. It saves its last writes every
 * second. Thread-safe, but the consumer of the events must not call it.
 */
public final class CanaryRun implements AutoCloseable {
    private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration CLOSE_WAIT = Duration.ofSeconds(3);

    private final ScheduledExecutorService thread = executor("zabra-canary");
    private final ScheduledExecutorService saver = executor("zabra-canary-state");
    private final StateFile state;
    private final Consumer<Event> events;
    private final Canary canary;
    private boolean hasFailedToSave;
    private volatile @Nullable Summary last;
    private volatile @Nullable String lastChart;

    private CanaryRun(Connector connector, StateFile state, double rate, Consumer<Event> events) {
        this.state = state;
        this.events = events;
        StateFile.State stored = state.state();
        canary =
                new Canary(
                        new Canary.Plan(
                                stored.servers(),
                                stored.znode(),
                                StateFile.randomName(),
                                rate,
                                stored.lastWrites()),
                        new SystemHost(connector),
                        events);
    }

    /**
     * Starts a canary for the servers of the state file. Closing the run also closes that file.
     *
     * @param rate the most requests a second
     * @param events is called on one thread
     */
    public static CanaryRun start(
            Connector connector, StateFile state, double rate, Consumer<Event> events) {
        CanaryRun run = new CanaryRun(connector, state, rate, events);
        run.canary.start();
        var _ = run.saver.scheduleWithFixedDelay(run::save, 1, 1, TimeUnit.SECONDS);
        return run;
    }

    private static ScheduledExecutorService executor(String name) {
        return new ScheduledThreadPoolExecutor(
                1,
                Thread.ofPlatform().name(name).daemon().factory(),
                new ThreadPoolExecutor.DiscardPolicy());
    }

    private void save() {
        try {
            state.save(summary().lastWrites());
            hasFailedToSave = false;
        } catch (IOException e) {
            if (!hasFailedToSave) {
                String message = "The canary cannot save its last writes: " + e.getMessage();
                thread.execute(
                        () -> events.accept(new Event.Notice(System.currentTimeMillis(), message)));
            }
            hasFailedToSave = true;
        }
    }

    /** What the run has seen so far, or until it was closed. */
    public Summary summary() {
        return ask(canary::summary, () -> last);
    }

    /** A picture of the run, as SVG. */
    public String chart() {
        return ask(() -> CanaryChart.svg(canary.summary(), canary.timeline()), () -> lastChart);
    }

    private synchronized <T> T ask(Supplier<T> question, Supplier<@Nullable T> afterTheEnd) {
        T known = afterTheEnd.get();
        return known != null ? known : CompletableFuture.supplyAsync(question, thread).join();
    }

    /** Waits until the canary has given up, or for this time. Returns its reason. */
    public Optional<String> awaitFailure(Duration wait) throws InterruptedException {
        try {
            return canary.ended().get(wait.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            return Optional.empty();
        } catch (ExecutionException e) {
            throw new IllegalStateException("the canary has a bug", e.getCause());
        }
    }

    /** Closes the sessions, and saves the last writes. */
    @Override
    public void close() throws IOException {
        if (last != null) {
            return;
        }
        saver.close();
        thread.execute(canary::stop);
        canary.ended()
                .handle((_, _) -> true)
                .completeOnTimeout(false, CLOSE_WAIT.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        Summary summary = summary();
        lastChart = chart();
        synchronized (this) {
            last = summary;
            thread.shutdownNow();
        }
        try (state) {
            state.save(summary.lastWrites());
        }
    }

    private final class SystemHost implements Host {
        private final Connector connector;

        SystemHost(Connector connector) {
            this.connector = connector;
        }

        @Override
        public long nowMicros() {
            return System.nanoTime() / 1_000;
        }

        @Override
        public long wallMillis() {
            return System.currentTimeMillis();
        }

        @Override
        public void schedule(long delayMicros, Runnable task) {
            var _ = thread.schedule(() -> runOrFail(task), delayMicros, TimeUnit.MICROSECONDS);
        }

        private void runOrFail(Runnable task) {
            try {
                task.run();
            } catch (RuntimeException | Error bug) {
                canary.ended().completeExceptionally(bug);
            }
        }

        @Override
        public ZabraClient connect(String servers, SessionListener listener) {
            ZabraClient client =
                    connector
                            .client(ConnectString.parse(servers), SESSION_TIMEOUT)
                            .events(Runnable::run)
                            .listener(listener)
                            .connect();
            // The listener hears of a refusal.
            connector.credentials().forEach(credential -> credential.addTo(client));
            return client;
        }
    }
}
