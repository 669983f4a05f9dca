package zabra.cli.canary;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import zabra.bench.canary.Event;
import zabra.bench.canary.Summary;
import zabra.cli.client.ConnectionOptions;
import zabra.cli.history.PathConverter;
import zabra.cli.terminal.Durations;
import zabra.cli.terminal.Failure;
import zabra.cli.terminal.ShutdownHook;
import zabra.cli.terminal.Subcommand;
import zabra.client.ConnectString;
import zabra.network.http.HttpPortOptions;
import zabra.protocol.Paths;
import zabra.storage.DurableFiles;
import zabra.tools.canary.CanaryJson;
import zabra.tools.canary.CanaryMetrics;
import zabra.tools.canary.CanaryRun;
import zabra.tools.canary.CanaryText;
import zabra.tools.canary.StateDirectory;
import zabra.tools.canary.StateFile;
import zabra.tools.connect.ClientSettings;
import zabra.tools.connect.Connector;
import zabra.tools.metrics.MetricsPort;

/** Checks the guarantees of an ensemble for as long as it runs. */
@Command(
        name = "canary",
        description = {
            "Checks an ensemble's guarantees and outages, for weeks.",
            "",
            "It is an ordinary client of Zabra or ZooKeeper. Name each server in --server."
        },
        sortOptions = false,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:no guarantee was broken",
            "1:it failed, or a fault has prevented a check",
            "2:wrong arguments",
            "3:a guarantee was broken, in this run or an earlier one"
        },
        footer = {
            "",
            "Example:",
            "  zabra canary -s zk1:2181,zk2:2181,zk3:2181 --duration 1w --chart week.svg"
        })
public final class CanaryCommand extends Subcommand {
    private static final int FAILED = 1;
    private static final int BROKEN = 3;
    private static final Duration STEP = Duration.ofMillis(100);
    private static final long CHART_MILLIS = 60_000;
    private static final long STOP_SECONDS = 20;

    /** A new canary that has not written by now probably has a wrong address. */
    private static final long FIRST_WRITE_MILLIS = 30_000;

    /** It checks what clients see, so it has no local access. */
    @Mixin
    private ConnectionOptions connection =
            ConnectionOptions.without("--local", ConnectionOptions.LOCAL_ARGUMENT);

    @Option(
            names = "--duration",
            paramLabel = "DURATION",
            converter = Durations.Seconds.class,
            description = "How long to run (until Ctrl-C).")
    private @Nullable Duration duration;

    @Option(
            names = "--path",
            paramLabel = "PATH",
            converter = PathConverter.class,
            description = "It writes only below this znode (${DEFAULT-VALUE}).")
    private String path = "/zabra-canary";

    @Option(
            names = "--state",
            paramLabel = "FILE",
            description = "Where it keeps what all its runs have seen (zabra-canary.json).")
    private @Nullable Path state;

    @Option(names = "--reset", description = "Begin a new check, and keep a copy of the old state.")
    private boolean reset;

    @Option(
            names = "--rate",
            paramLabel = "N",
            description = "The most requests a second (${DEFAULT-VALUE}).")
    private int rate = 20;

    @Option(names = "--chart", paramLabel = "FILE", description = "Draw the run over time (SVG).")
    private @Nullable Path chart;

    @Option(names = "--metrics-port", paramLabel = "PORT", description = "Serve /metrics.")
    private int metricsPort;

    @Option(
            names = "--metrics-address",
            paramLabel = "HOST",
            description = "The address of the metrics port (all addresses).")
    private @Nullable String metricsAddress;

    private volatile boolean isInterrupted;

    @Override
    protected int run() throws IOException, InterruptedException {
        if (rate < 1) {
            throw report.usage("--rate must be at least 1");
        }
        if (duration != null && !duration.isPositive()) {
            throw report.usage("--duration must be more than 0");
        }
        if (path.equals(Paths.ROOT) || Paths.isIn(path, "/zookeeper")) {
            throw report.usage("--path must be a znode of the canary's own, such as /zabra-canary");
        }
        HttpPortOptions port;
        try {
            port = MetricsPort.options(metricsPort, metricsAddress);
        } catch (IllegalArgumentException e) {
            throw report.usage(e.getMessage(), e);
        }
        List<String> servers =
                connection.addresses().stream()
                        .map(address -> ConnectString.of(address).toString())
                        .distinct()
                        .toList();
        connection.announce();
        Connector connector = connector();
        checkChart();
        CompletableFuture<Integer> exitCode = new CompletableFuture<>();
        try (StateFile file =
                        state == null
                                ? new StateDirectory(Path.of(""), path, servers).open(connector)
                                : StateFile.open(state, path, servers);
                var _ = new ShutdownHook(() -> stopAndExit(exitCode))) {
            exitCode.complete(watch(connector, file, port));
            return exitCode.join();
        } finally {
            exitCode.complete(FAILED);
        }
    }

    private Connector connector() throws IOException {
        ClientSettings settings = connection.settings();
        Connector first = settings.connector();
        return new Connector(
                settings.renewingSockets(),
                first.usesTls(),
                first.login(),
                connection.credentials());
    }

    /** A mistake must not show only after a week. */
    private void checkChart() {
        if (chart != null
                && ((Files.exists(chart) && !Files.isRegularFile(chart))
                        || !Files.isWritable(chart.toAbsolutePath().resolveSibling("."))
                        || chart.equals(state))) {
            throw report.usage("--chart must name a file of its own in a writable directory");
        }
    }

    /** Ctrl-C is the usual end of a run, so the exit code is the result and not the signal. */
    private void stopAndExit(CompletableFuture<Integer> exitCode) {
        isInterrupted = true;
        int code = exitCode.copy().completeOnTimeout(FAILED, STOP_SECONDS, TimeUnit.SECONDS).join();
        report.out().flush();
        Runtime.getRuntime().halt(code);
    }

    private int watch(Connector connector, StateFile file, HttpPortOptions port)
            throws IOException, InterruptedException {
        if (reset) {
            file.reset().ifPresent(old -> report.say("The old state is now in " + old + "."));
        }
        boolean isNew = file.state().lastWrites().isEmpty();
        report.say(CanaryText.start(file));
        CanaryRun run = CanaryRun.start(connector, file, rate, this::print);
        Optional<String> failure;
        try (run;
                var _ =
                        port.isListening()
                                ? MetricsPort.serve(port, () -> CanaryMetrics.text(run.summary()))
                                : null) {
            failure = await(run, isNew);
        } catch (IOException e) {
            failure = Optional.of(Failure.text(e));
        }
        Summary summary = run.summary();
        if (failure.isEmpty() || summary.at().ensemble().writes() > 0) {
            report.result(() -> CanaryJson.of(summary), () -> "\n" + CanaryText.of(summary));
        }
        failure.ifPresent(reason -> fail("zabra: ", Failure.failed(reason), FAILED));
        boolean hasPassed = draw(run) && failure.isEmpty() && summary.hasPassed();
        return summary.isBroken() ? BROKEN : hasPassed ? 0 : FAILED;
    }

    /** Returns the reason if the canary gives up. */
    private Optional<String> await(CanaryRun run, boolean isNew) throws InterruptedException {
        long endMillis = duration == null ? Long.MAX_VALUE : duration.toMillis();
        long drawnMillis = 0;
        Optional<String> failure = Optional.empty();
        while (failure.isEmpty() && !isInterrupted) {
            Summary now = run.summary();
            long millis = now.run().durationMillis();
            boolean isStarting = now.run().awakeMillis() < FIRST_WRITE_MILLIS;
            // Even the shortest run gives each check time to happen.
            if (millis >= endMillis && !(isStarting && now.run().awaitsCheck())) {
                break;
            }
            if (isNew && !isStarting && now.at().ensemble().writes() == 0) {
                return Optional.of(
                        "no server has acknowledged a write. Check --server, --tls and the login");
            }
            synchronized (this) {
                report.progress(CanaryText.progress(now));
            }
            if (millis - drawnMillis >= CHART_MILLIS) {
                drawnMillis = millis;
                draw(run);
            }
            failure = run.awaitFailure(STEP);
        }
        return failure;
    }

    private synchronized void print(Event event) {
        report.result(() -> CanaryJson.of(event), () -> CanaryText.of(event));
    }

    /** Returns false if the picture could not be written. */
    private boolean draw(CanaryRun run) {
        try {
            if (chart != null) {
                byte[] svg = run.chart().getBytes(UTF_8);
                DurableFiles.replace(chart, out -> out.write(svg));
            }
            return true;
        } catch (IOException e) {
            synchronized (this) {
                report.warn("cannot write the chart: " + Failure.text(e));
            }
            return false;
        }
    }
}
