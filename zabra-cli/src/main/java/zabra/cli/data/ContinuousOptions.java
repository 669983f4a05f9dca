package zabra.cli.data;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import zabra.cli.client.ConnectionOptions;
import zabra.cli.history.KeyOptions;
import zabra.cli.history.PlaceConverter;
import zabra.cli.terminal.Report;
import zabra.json.JsonObject;
import zabra.network.http.HttpPortOptions;
import zabra.protocol.Zxid;
import zabra.tools.backup.BackupLoop;
import zabra.tools.backup.BackupMetrics;
import zabra.tools.backup.BackupMetricsPort;
import zabra.tools.backup.BackupNotice;
import zabra.tools.backup.BackupStart;
import zabra.tools.backup.ContinuousBackup;
import zabra.tools.backup.LocalServer;
import zabra.tools.backup.ObjectStore;
import zabra.tools.backup.StoreCheck;
import zabra.tools.backup.Supervisor;
import zabra.tools.backup.WriteCheck;
import zabra.tools.data.DataLocation;
import zabra.tools.data.Ticker;
import zabra.tools.keys.BackupKeys;
import zabra.tools.metrics.MetricsPort;
import zabra.tools.s3.Retries;
import zabra.tools.settings.WrongSettingException;
import zabra.tools.text.Dates;
import zabra.tools.text.Periods;

/** The options of {@code zabra backup --to}. */
final class ContinuousOptions {
    @Option(
            names = "--to",
            required = true,
            paramLabel = "STORE",
            converter = PlaceConverter.class,
            description =
                    "Keep copying to this directory or s3://BUCKET/PREFIX. S3 needs"
                            + " AWS_ENDPOINT_URL or AWS_REGION, and a key or a role (docs/s3.md).")
    private String place;

    @Option(
            names = "--keep",
            paramLabel = "DURATION",
            description =
                    "How far back a restore must be possible (7d). With --once, nothing is deleted"
                            + " or merged unless you give it.")
    private String keep;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "The name of this server in the store (server and its myid).")
    private String name;

    @Option(
            names = "--metrics-port",
            paramLabel = "PORT",
            description = "Serve /metrics with the age of the backup.")
    private int metricsPort;

    @Option(
            names = "--metrics-address",
            paramLabel = "HOST",
            description = "The address of the metrics port (all addresses).")
    private String metricsAddress;

    @Option(names = "--once", description = "Copy what is committed now, and exit.")
    private boolean once;

    @Option(
            names = "--dry-run",
            description =
                    "Check that the server answers, and try the store with a small object that is"
                            + " deleted again.")
    private boolean dryRun;

    @Spec private CommandSpec spec;

    void run(DataLocation location, ConnectionOptions connection, KeyOptions key, Report report)
            throws IOException, InterruptedException {
        Consumer<String> notes = notes(report);
        HttpPortOptions metrics = metricsPort(report);
        String supervise = once || dryRun ? null : System.getenv(Supervisor.VARIABLE);
        boolean supervised = Supervisor.CHILD.equals(supervise);
        if (!supervised) {
            // The date in this note loads the time zones now, before an update of Java removes
            // them.
            notes.accept(
                    key.namesKey()
                            ? "The backup is encrypted"
                            : "The backup is not encrypted, because it has no key");
        }
        if ("true".equals(supervise)) {
            new Supervisor(sameCommand(), InstantSource.system(), report.out()::println, notes)
                    .run(metrics, Thread::sleep);
            return;
        }
        if (supervised) {
            Supervisor.endWithSupervisor();
        }
        Optional<Duration> period = period(report);
        checkOptions(report);
        BackupMetrics counts =
                new BackupMetrics(
                        InstantSource.system(), supervised ? report.out()::println : _ -> {});
        boolean repeats = !once && !dryRun;
        try (BackupMetricsPort port =
                new BackupMetricsPort(
                        repeats && !supervised ? metrics : HttpPortOptions.OFF, counts, notes)) {
            port.tryToOpen();
            Ticker interval = Ticker.every(BackupLoop.INTERVAL);
            Ticker ticker =
                    () -> {
                        interval.await();
                        port.tryToOpen();
                    };
            BackupStart start =
                    repeats ? BackupStart.waiting(ticker, counts, notes) : BackupStart.once();
            BackupKeys keys = start.get(() -> keysOutsideTheStore(key));
            ObjectStore store = start.get(() -> store(report));
            LocalServer server = start.get(() -> server(location, connection, report));
            ContinuousBackup.Settings settings =
                    new ContinuousBackup.Settings(
                            store, name == null ? start.get(server::name) : name, period, keys);
            ObjectStore.syncWarning(place).ifPresent(report::warn);
            if (dryRun) {
                check(server, settings, report);
                return;
            }
            BackupLoop loop =
                    new BackupLoop(
                            server, settings, InstantSource.system(), background(), notes, counts);
            loop.whenComplete(notice(loop, server, settings, key, notes));
            if (once) {
                notes.accept(
                        "The backup has everything up to " + Zxid.toString(loop.copyAll(ticker)));
            } else {
                repeat(loop, ticker);
            }
        }
    }

    private ObjectStore store(Report report) throws IOException {
        return ObjectStore.open(
                place,
                System.getenv(),
                once && !dryRun ? Retries.forTwoMinutes(report::note) : Retries.few(report::note));
    }

    /** Fails until the server answers. Before that, its disk with {@code myid} may be absent. */
    private LocalServer server(DataLocation location, ConnectionOptions connection, Report report)
            throws IOException {
        LocalServer server =
                connection.hasServers()
                        ? new LocalServer(
                                location,
                                oneAddress(connection, report),
                                connection.settings()::sockets)
                        : LocalServer.configured(location, connection.settings());
        server.checkOutside(place);
        server.committed();
        return server;
    }

    private Executor background() {
        return once
                ? Runnable::run
                : task -> Thread.ofPlatform().name("zabra-upkeep").daemon().start(task);
    }

    /** Tells the server how old the backup is, and whether a restore would take the store. */
    private Consumer<Instant> notice(
            BackupLoop loop,
            LocalServer server,
            ContinuousBackup.Settings settings,
            KeyOptions key,
            Consumer<String> notes) {
        boolean inFile = settings.keys().file().filter(Files::isRegularFile).isPresent();
        StoreCheck check =
                new StoreCheck(
                        settings.store(),
                        inFile ? key::keys : settings::keys,
                        InstantSource.system(),
                        background(),
                        notes);
        BackupNotice notice = new BackupNotice(server::ask, !once, InstantSource.system());
        return time -> notice.completeAt(time, check.poll(loop.stored()));
    }

    private static void repeat(BackupLoop loop, Ticker ticker) throws InterruptedException {
        Thread watch =
                Thread.ofPlatform()
                        .name("zabra-backup-watch")
                        .daemon()
                        .start(() -> loop.watch(Ticker.every(BackupLoop.INTERVAL)));
        try {
            loop.run(ticker);
        } finally {
            watch.interrupt();
        }
    }

    private void check(LocalServer server, ContinuousBackup.Settings settings, Report report)
            throws IOException {
        server.files().snapshots();
        ContinuousBackup.check(settings);
        String committed = Zxid.toString(server.committed());
        WriteCheck.run(settings.store(), settings.server(), Instant.now(), report::warn);
        notes(report)
                .accept(
                        "The backup would copy up to "
                                + committed
                                + " into "
                                + place
                                + ". Nothing was changed");
    }

    private void checkOptions(Report report) {
        if (name != null && !name.matches("\\w[\\w.-]*")) {
            throw report.usage("--name may have only letters, digits and . _ -");
        }
    }

    private HttpPortOptions metricsPort(Report report) {
        try {
            return MetricsPort.options(metricsPort, metricsAddress);
        } catch (IllegalArgumentException e) {
            throw report.usage(e.getMessage(), e);
        }
    }

    private BackupKeys keysOutsideTheStore(KeyOptions key) throws IOException {
        BackupKeys keys = key.keys();
        Path file = keys.file().filter(Files::isRegularFile).orElse(null);
        if (file != null
                && !ObjectStore.isRemote(place)
                && Files.exists(Path.of(place))
                && file.toRealPath().startsWith(Path.of(place).toRealPath())) {
            throw new WrongSettingException(
                    file + " is inside the store. Keep the key somewhere else");
        }
        return keys;
    }

    private static Consumer<String> notes(Report report) {
        return note -> {
            String time = Dates.ISO.text(System.currentTimeMillis());
            report.result(
                    () -> new JsonObject().put("time", time).put("message", note),
                    () -> time + " " + note);
        };
    }

    /** This command again. {@code bin/zabra} finds a Java that has moved. An image has no shell. */
    private List<String> sameCommand() {
        List<String> words = new ArrayList<>();
        String launcher = System.getProperty("zabra.launcher");
        if (launcher != null) {
            words.add(launcher);
        } else {
            words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
            words.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
            words.addAll(List.of("-cp", System.getProperty("java.class.path"), "zabra.cli.Main"));
        }
        words.addAll(spec.commandLine().getParent().getParseResult().originalArgs());
        return words;
    }

    /** A single run must not delete what a running backup keeps for longer. */
    private Optional<Duration> period(Report report) {
        if (keep == null) {
            return once ? Optional.empty() : Optional.of(Duration.ofDays(7));
        }
        String expected = "--keep must be a period, such as 36h or 7d";
        try {
            return Optional.of(
                    Periods.parse(keep)
                            .filter(Duration::isPositive)
                            .orElseThrow(() -> report.usage(expected)));
        } catch (IllegalArgumentException e) {
            throw report.usage(expected + ": " + e.getMessage(), e);
        }
    }

    private static InetSocketAddress oneAddress(ConnectionOptions connection, Report report) {
        List<InetSocketAddress> servers = connection.servers().servers();
        if (servers.size() > 1) {
            throw report.usage("--server must name only the server that owns the files");
        }
        return servers.getFirst();
    }
}
