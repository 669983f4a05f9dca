package zabra.cli.bench;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import zabra.bench.BenchException;
import zabra.bench.load.Bench;
import zabra.bench.load.BenchOptions;
import zabra.bench.load.BenchReport;
import zabra.bench.load.BenchResult;
import zabra.bench.load.LatencyChart;
import zabra.bench.load.Workload;
import zabra.cli.client.ConnectionOptions;
import zabra.cli.terminal.Durations;
import zabra.cli.terminal.Failure;
import zabra.cli.terminal.ProgressLine;
import zabra.cli.terminal.ShutdownHook;
import zabra.cli.terminal.Subcommand;

/**
 * {@code zabra bench}: loads a server and reports. Exits with 0 after a clean run, 1 if the run
 * failed or the server answered with errors, 2 for a wrong command line.
 */
@Command(
        name = "bench",
        description = "Measures a server's throughput, latency and CPU cost.",
        sortOptions = false,
        subcommands = {CrowdCommand.class, LimitCommand.class},
        footer = {
            "",
            "Workloads:",
            "  read      getData of a random znode",
            "  exists    exists of a random znode",
            "  children  getChildren of one znode with --znodes children (10 unless told)",
            "  write     setData of a random znode",
            "  create    create of persistent znodes, one parent per connection",
            "  ephemeral  create and delete of ephemeral znodes, in turns",
            "  mix       getData and setData, --reads percent of the former",
            "  depth1    setData, one outstanding request per connection",
            "",
            "Examples:",
            "  zabra bench write",
            "      writes per second of the server on localhost:2181",
            "  zabra bench --server a:2181,b:2181,c:2181 --duration 1m mix --reads 95",
            "      reads and some writes, over an ensemble",
            "  zabra bench --rate 20000 --chart latency.svg read",
            "      latency at a steady 20,000 reads a second (open loop)",
            "  zabra bench --pid $(pgrep -f zoo.cfg) --json read",
            "      with the server's CPU time per operation, for a program to read",
            "",
            "The znodes are created below /bench-ID and removed at the end.",
            "Exit codes: 0 done, 1 failed or errors were answered, 2 wrong usage."
        })
public final class BenchCommand extends Subcommand {
    private static final long CLEAN_UP_SECONDS = 30;

    @Parameters(
            paramLabel = "WORKLOAD",
            description = "Such as write, read or mix. The help lists all.",
            arity = "0..1")
    private String workload;

    /** It measures what clients see, so it has no local access. */
    @Mixin
    final ConnectionOptions connection =
            ConnectionOptions.without("--local", ConnectionOptions.LOCAL_ARGUMENT);

    @Mixin private TargetOptions servers;

    @Option(names = "--connections", description = "Sessions (${DEFAULT-VALUE}).")
    private int connections = 64;

    @Option(
            names = "--outstanding",
            description = "Requests in flight per connection (${DEFAULT-VALUE}).")
    private int outstanding = 16;

    @Option(names = "--size", description = "Bytes of data per znode (${DEFAULT-VALUE}).")
    private int size = 100;

    @Option(
            names = "--path",
            description = "Bytes of the paths of created znodes, at least (${DEFAULT-VALUE}).")
    private int pathLength;

    @Option(names = "--znodes", description = "Znodes to work on (1000).")
    private int znodes;

    @Option(names = "--reads", description = "Percent of reads in mix (${DEFAULT-VALUE}).")
    private int reads = 90;

    @Option(
            names = "--duration",
            paramLabel = "DURATION",
            converter = Durations.Seconds.class,
            description = "How long to measure (10s). A bare number is seconds.")
    private Duration duration = Duration.ofSeconds(10);

    @Option(
            names = "--warmup",
            paramLabel = "DURATION",
            converter = Durations.Seconds.class,
            description = "How long to run before measuring (3s). A bare number is seconds.")
    private Duration warmup = Duration.ofSeconds(3);

    @Option(
            names = "--rate",
            description =
                    "Operations a second at fixed times, latency counted from those times;"
                            + " without it each connection sends as replies come.")
    private double rate;

    @Option(
            names = "--burst",
            description =
                    "Requests that a connection sends at once with --rate (${DEFAULT-VALUE}).")
    private int burst = 1;

    @Option(names = "--operations", description = "End after so many, warm-up included.")
    private long operations;

    @Option(names = "--threads", description = "Threads of the generator (${DEFAULT-VALUE}).")
    private int threads = 1;

    @Option(
            names = "--pid",
            split = ",",
            description = "Server processes on this machine whose CPU time and memory to report.")
    private List<Long> pids = List.of();

    @Option(names = "--keep", description = "Leave the znodes behind.")
    private boolean keep;

    @Option(names = "--chart", paramLabel = "FILE", description = "Draw the run over time (SVG).")
    private Path chart;

    @Option(names = "--quiet", description = "Show no progress.")
    private boolean quiet;

    @Override
    protected int run() throws IOException {
        BenchOptions options = options();
        PrintWriter out = report.out();

        ProgressLine line = ProgressLine.on(report.err(), !quiet);
        Bench bench = new Bench(options, interval -> line.show(BenchReport.progress(interval)));
        CountDownLatch ended = new CountDownLatch(1);
        try (var _ = new ShutdownHook(() -> stopAndWait(bench, ended))) {
            BenchResult result = bench.run();
            line.clear();
            out.print(report.isJson() ? BenchReport.json(result) + "\n" : BenchReport.text(result));
            out.flush();
            if (chart != null) {
                Files.writeString(chart, LatencyChart.svg(result));
            }
            return result.errorCount() == 0 ? 0 : 1;
        } catch (BenchException e) {
            line.clear();
            return fail("zabra bench: ", Failure.failed(e.getMessage()), 1);
        } catch (IOException e) {
            return fail("zabra bench: ", Failure.failed("cannot write the chart: " + e), 1);
        } finally {
            ended.countDown();
        }
    }

    /** Ctrl-C ends the run early; the znodes are still removed. */
    private static void stopAndWait(Bench bench, CountDownLatch ended) {
        bench.stop();
        try {
            if (!ended.await(CLEAN_UP_SECONDS, TimeUnit.SECONDS)) {
                System.err.println("zabra bench: not all znodes below /bench-... were removed");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private BenchOptions options() throws IOException {

        if (workload == null) {
            throw report.usage("Which workload? See 'zabra bench --help'.");
        }
        Workload chosen =
                Workload.of(workload)
                        .orElseThrow(() ->
                                report.usage(
                                        "There is no workload '"
                                                + workload
                                                + "'; see 'zabra bench --help'."));
        try {
            return new BenchOptions(
                    servers.target(connection),
                    new BenchOptions.Requests(chosen, size, pathLength, znodes, reads),
                    new BenchOptions.Load(connections, outstanding, threads, rate, burst),
                    new BenchOptions.Length(warmup, duration, operations),
                    pids,
                    keep);
        } catch (IllegalArgumentException e) {
            throw report.usage(e.getMessage(), e);
        }
    }
}
