package zabra.cli.data;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import zabra.cli.client.TlsOption;
import zabra.client.ConnectString;
import zabra.json.JsonObject;
import zabra.network.http.HttpPortOptions;
import zabra.protocol.Zxid;
import zabra.tools.backup.BackupLoop;
import zabra.tools.backup.BackupMetrics;
import zabra.tools.backup.ContinuousBackup;
import zabra.tools.backup.LocalServer;
import zabra.tools.backup.ObjectStore;
import zabra.tools.backup.Supervisor;
import zabra.tools.data.DataLocation;
import zabra.tools.data.Ticker;
import zabra.tools.text.Dates;
import zabra.tools.text.Periods;

/** The options of {@code zabra backup --to}. */
final class ContinuousOptions {
    @Option(
            names = "--to",
            required = true,
            paramLabel = "STORE",
            description =
                    "Keep copying to this directory or s3://BUCKET/PREFIX. S3 needs"
                            + " AWS_ENDPOINT_URL, AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.")
    private String place;

    @Option(
            names = "--keep",
            paramLabel = "PERIOD",
            description =
                    "How far back a restore must be possible (7d). With --once, nothing is deleted"
                            + " unless you give it.")
    private String keep;

    @Option(
            names = {"-s", "--server"},
            paramLabel = "HOST:PORT",
            description =
                    "The client port of the server that owns the files. Not needed with a zoo.cfg.")
    private String address;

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

    @Option(names = "--once", description = "Copy what is committed now, and exit.")
    private boolean once;

    @Option(
            names = "--dry-run",
            description =
                    "Check that the server answers and the store can be listed. Change nothing.")
    private boolean dryRun;

    void run(DataLocation location, TlsOption tls, boolean json, CommandLine command)
            throws IOException, InterruptedException {
        Consumer<String> notes = notes(json, command);
        String supervise = once || dryRun ? null : System.getenv(Supervisor.VARIABLE);
        if ("true".equals(supervise)) {
            new Supervisor(
                            sameCommand(command),
                            InstantSource.system(),
                            command.getOut()::println,
                            notes)
                    .run(metricsPort, Thread::sleep);
            return;
        }
        boolean supervised = Supervisor.CHILD.equals(supervise);
        if (supervised) {
            Supervisor.endWithSupervisor();
        }
        Optional<Duration> period = period(command);
        if (name != null && !name.matches("\\w[\\w.-]*")) {
            throw new ParameterException(command, "--name may have only letters, digits and . _ -");
        }
        if (metricsPort < 0 || metricsPort > 65_535) {
            throw new ParameterException(command, "--metrics-port must be a port number");
        }
        LocalServer server =
                address == null
                        ? LocalServer.configured(location, tls.settings(null))
                        : new LocalServer(
                                location, oneAddress(command), tls.settings(null)::sockets);
        server.checkOutside(place);
        ContinuousBackup.Settings settings =
                new ContinuousBackup.Settings(
                        ObjectStore.open(place, System.getenv()),
                        name == null ? server.name() : name,
                        period);
        if (dryRun) {
            server.files().snapshots();
            settings.store().scan(settings.server(), _ -> {});
            notes.accept(
                    "The backup would copy up to "
                            + Zxid.toString(server.committed())
                            + " into "
                            + place
                            + ". Nothing was changed");
            return;
        }
        BackupLoop loop =
                new BackupLoop(
                        server,
                        settings,
                        InstantSource.system(),
                        once
                                ? Runnable::run
                                : Thread.ofPlatform().name("zabra-upkeep").daemon()::start,
                        notes,
                        new BackupMetrics(
                                InstantSource.system(),
                                supervised ? command.getOut()::println : _ -> {}));
        Ticker ticker = Ticker.every(BackupLoop.INTERVAL);
        if (once) {
            notes.accept("The backup has everything up to " + Zxid.toString(loop.copyAll(ticker)));
            return;
        }
        try (var _ =
                metricsPort == 0 || supervised
                        ? null
                        : loop.metrics().serve(new HttpPortOptions(metricsPort, ""))) {
            loop.run(ticker);
        }
    }

    private static Consumer<String> notes(boolean json, CommandLine command) {
        return note -> {
            String time = Dates.ISO.text(System.currentTimeMillis());
            command.getOut()
                    .println(
                            json
                                    ? new JsonObject()
                                            .put("time", time)
                                            .put("message", note)
                                            .toString()
                                    : time + " " + note);
        };
    }

    /** The command line of this process. */
    private static List<String> sameCommand(CommandLine command) {
        List<String> words = new ArrayList<>();
        words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        words.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        words.addAll(List.of("-cp", System.getProperty("java.class.path"), "zabra.cli.Main"));
        words.addAll(command.getParent().getParseResult().originalArgs());
        return words;
    }

    /** A single run must not delete what a running backup keeps for longer. */
    private Optional<Duration> period(CommandLine command) {
        if (keep == null) {
            return once ? Optional.empty() : Optional.of(Duration.ofDays(7));
        }
        Optional<Duration> period = Periods.parse(keep).filter(Duration::isPositive);
        if (period.isEmpty()) {
            throw new ParameterException(command, "--keep must be a period, such as 36h or 7d");
        }
        return period;
    }

    private InetSocketAddress oneAddress(CommandLine command) {
        try {
            List<InetSocketAddress> servers = ConnectString.parse(address).servers();
            if (servers.size() > 1) {
                throw new ParameterException(
                        command, "--server must name only the server that owns the files");
            }
            return servers.getFirst();
        } catch (IllegalArgumentException e) {
            throw new ParameterException(command, e.getMessage(), e);
        }
    }
}
