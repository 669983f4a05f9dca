package zabra.tools.canary;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import zabra.admin.survey.MemberStatus;
import zabra.bench.canary.Canary;
import zabra.bench.canary.Event;
import zabra.bench.canary.Gap;
import zabra.bench.canary.History;
import zabra.bench.canary.Host;
import zabra.bench.canary.Summary;
import zabra.bench.canary.Write;
import zabra.client.ConnectString;
import zabra.client.FourLetterWord;
import zabra.client.SessionListener;
import zabra.client.ZabraClient;
import zabra.consensus.quorum.InvalidMembershipException;
import zabra.consensus.quorum.Membership;
import zabra.protocol.WordAnswer;
import zabra.tools.connect.Connector;

/**
 * A canary that runs on real servers, for the command and for tests. It keeps its state file
 * current. Thread-safe, but the consumer of the events must not call it.
 */
public final class CanaryRun implements AutoCloseable {
    private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration CLOSE_WAIT = Duration.ofSeconds(3);

    private static final int WORD_MILLIS = 2_000;

    /** Without an event, the state file lags by at most so many seconds. */
    private static final int SAVE_SECONDS = 10;

    /** What the state file gets. A later one has a higher number. */
    private record Snapshot(long number, List<Write> lastWrites, History history) {}

    private final ScheduledExecutorService thread = executor("zabra-canary");
    private final ScheduledExecutorService saver = executor("zabra-canary-state");
    private final StateFile state;
    private final Consumer<Event> events;
    private final Canary canary;
    private final AtomicBoolean hasFailedToSave = new AtomicBoolean();
    private final AtomicInteger secondsToSave = new AtomicInteger();
    private final Object saving = new Object();
    private long snapshots;
    private long savedSnapshot;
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
                                stored.lastWrites(),
                                stored.past()),
                        new SystemHost(connector),
                        event -> {
                            secondsToSave.set(0);
                            events.accept(event);
                        });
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
        var _ = run.saver.scheduleWithFixedDelay(run::onSecond, 1, 1, TimeUnit.SECONDS);
        return run;
    }

    private static ScheduledExecutorService executor(String name) {
        return new ScheduledThreadPoolExecutor(
                1,
                Thread.ofPlatform().name(name).daemon().factory(),
                new ThreadPoolExecutor.DiscardPolicy());
    }

    private void onSecond() {
        try {
            state.syncNewest();
            if (secondsToSave.decrementAndGet() <= 0) {
                secondsToSave.set(SAVE_SECONDS);
                save(CompletableFuture.supplyAsync(this::snapshot, thread).join());
                hasFailedToSave.set(false);
            }
        } catch (IOException e) {
            onFailedSave(e);
        }
    }

    /** Only the canary's thread calls it. */
    private Snapshot snapshot() {
        return new Snapshot(++snapshots, canary.lastWrites(), canary.historyToKeep());
    }

    private void save(Snapshot snapshot) throws IOException {
        synchronized (saving) {
            if (snapshot.number() > savedSnapshot) {
                state.save(snapshot.lastWrites(), snapshot.history());
                savedSnapshot = snapshot.number();
            }
        }
    }

    private void onFailedSave(IOException failure) {
        secondsToSave.set(0);
        if (!hasFailedToSave.getAndSet(true)) {
            String message = "The canary cannot save its state: " + failure.getMessage();
            Event notice = new Event.Notice(System.currentTimeMillis(), Gap.LAST_WRITES, message);
            thread.execute(() -> events.accept(notice));
        }
    }

    /** What the run has seen so far, or until it was closed. */
    public Summary summary() {
        return ask(canary::summary, () -> last);
    }

    /** A picture of the run, as SVG. */
    public String chart() {
        return ask(() -> CanaryChart.svg(canary.summary(), canary.history()), () -> lastChart);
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

    /** Closes the sessions, and saves the state. */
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
        Snapshot end = CompletableFuture.supplyAsync(this::snapshot, thread).join();
        synchronized (this) {
            last = summary;
            thread.shutdownNow();
        }
        try (state) {
            save(end);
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

        @Override
        public void askProducts(List<String> servers, Consumer<List<String>> answers) {
            Thread.ofPlatform()
                    .name("zabra-canary-products")
                    .daemon()
                    .start(() -> answers.accept(servers.stream().map(this::product).toList()));
        }

        private String product(String server) {
            InetSocketAddress address = ConnectString.parse(server).servers().getFirst();
            try {
                String text = FourLetterWord.ask(address, "srvr", WORD_MILLIS, connector.sockets());
                return MemberStatus.version(new WordAnswer(text).build());
            } catch (IOException e) {
                return "";
            }
        }

        @Override
        public Optional<Set<Long>> voters(String config) {
            try {
                return Optional.of(config.isBlank() ? Set.of() : Membership.parse(config).voters());
            } catch (InvalidMembershipException e) {
                return Optional.empty();
            }
        }

        @Override
        public void remember(Write write) {
            try {
                state.remember(write);
            } catch (IOException e) {
                onFailedSave(e);
            }
        }

        @Override
        public void save() {
            try {
                CanaryRun.this.save(snapshot());
            } catch (IOException e) {
                onFailedSave(e);
            }
        }
    }
}
