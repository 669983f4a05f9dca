package zabra.cli.check;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import zabra.cli.client.ConnectionOptions;
import zabra.cli.launcher.LogSettings;
import zabra.cli.launcher.ServerJars;
import zabra.cli.terminal.Durations;
import zabra.cli.terminal.Failure;
import zabra.cli.terminal.Subcommand;
import zabra.cli.terminal.TextEncoding;
import zabra.protocol.MarshallingException;
import zabra.protocol.quorum.PeerAddress;
import zabra.server.serving.start.JvmFiles;
import zabra.tools.check.CheckReport;
import zabra.tools.check.Preflight;
import zabra.tools.connect.ServerAddress;
import zabra.tools.data.BackupTool;

/** Finds problems that block a stop, a start, or a move from ZooKeeper to Zabra and back. */
@Command(
        name = "check",
        description = {
            "Says whether a server may stop, and tests its start.",
            "",
            "Run it with the server's zoo.cfg before you stop that server, and with --wait after"
                + " the start. It also finds what blocks a move from ZooKeeper to Zabra, or back."
                + " If the servers run and nothing blocks, it prints only what needs an action;"
                + " --json has everything.",
            "",
            "It changes nothing. It checks a zoo.cfg with the files and servers that it names, or a"
                    + " data directory, a backup, or running servers. The servers may be running."
                    + " It reads only the data files that a start needs; zabra verify reads all."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:no blocking problems",
            "1:a blocking problem, or an unknown result",
            "2:wrong arguments"
        },
        footer = {
            "",
            "Examples:",
            "  zabra check zoo.cfg              before the stop",
            "  zabra check --wait=60 zoo.cfg    after the start",
            "  zabra check --log=/var/log/zookeeper /var/lib/zookeeper",
            "  zabra check zk1:2181,zk2:2181,zk3:2181"
        })
public final class CheckCommand extends Subcommand {
    static final Pattern ADDRESSES = Pattern.compile("[^/]+:\\d+(,[^/]+:\\d+)*");

    private static final String FULL_HEAP =
            "the heap is full. Raise ZK_SERVER_HEAP, or -Xmx in SERVER_JVMFLAGS";

    /** What an argument may be. */
    enum Kind {
        CONFIG,
        DATA,
        BACKUP,
        SERVERS
    }

    @Parameters(
            arity = "0..1",
            paramLabel = "zoo.cfg|DATADIR|BACKUP|HOST:PORT,…",
            description =
                    "A server's configuration, its dataDir, a backup, or the client ports of all"
                            + " servers of an ensemble. --server also takes these.")
    private String subject;

    @Option(
            names = "--as",
            paramLabel = "config|data|backup|servers",
            description = "What the argument is, where its name does not tell.")
    private Kind kind;

    @Option(
            names = "--log",
            paramLabel = "DATALOGDIR",
            description = "The server's dataLogDir. Not needed with a zoo.cfg.")
    private Path log;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "Set a key of zoo.cfg, overriding the file. May be repeated.")
    private List<String> overrides = new ArrayList<>();

    @Option(
            names = "--offline",
            description = "With a zoo.cfg: ask none of the servers that it names.")
    private boolean offline;

    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            converter = Durations.Seconds.class,
            description =
                    "Wait until all servers serve and nothing blocks, for at most so long. A bare"
                            + " number is seconds.")
    private Duration wait = Duration.ZERO;

    @Option(
            names = "--accept",
            paramLabel = "ID",
            split = ",",
            description =
                    "Treat these unknown or predicted problems as warnings, because you have"
                            + " checked them.")
    private Set<String> accepted = new TreeSet<>();

    @Mixin
    private final ConnectionOptions connection =
            ConnectionOptions.without(ConnectionOptions.LOCAL_ARGUMENT);

    @Override
    protected int run() throws IOException {
        try {
            return check();
        } catch (OutOfMemoryError e) {
            return fail("zabra: ", Failure.failed(FULL_HEAP), 1);
        }
    }

    private int check() throws IOException {
        Kind checked = kind();
        refuse(
                connection.hasIdentity()
                        && (offline || checked == Kind.DATA || checked == Kind.BACKUP),
                "--auth, --auth-file and --client-configuration",
                "this check asks no server");
        Preflight preflight =
                new Preflight(
                        connection.settings().withClientFlags(System.getenv()),
                        connection.credentials(),
                        wait,
                        accepted);
        // bin/zabra sets these variables.
        System.getenv()
                .getOrDefault("ZABRA_CHECK_PROBLEMS", "")
                .lines()
                .forEach(preflight::addEnvironmentProblem);
        System.getenv()
                .getOrDefault("ZABRA_CHECK_WARNINGS", "")
                .lines()
                .forEach(preflight::addEnvironmentWarning);
        JvmFiles.ofCheck(System.getenv())
                .forEach(problem -> preflight.addEnvironmentProblem(problem.text()));
        CheckReport found =
                switch (checked) {
                    case CONFIG -> {
                        refuse(log != null, "--log", "the configuration says where the log is");
                        yield checkConfig(preflight, Path.of(subject));
                    }
                    case DATA -> {
                        refuse(!overrides.isEmpty(), "--set", "it belongs to a configuration");
                        refuse(
                                wait.isPositive(),
                                "--wait",
                                "a directory does not change by itself");
                        yield preflight.checkData(
                                Path.of(subject), log == null ? Path.of(subject) : log);
                    }
                    case BACKUP -> preflight.checkBackup(Path.of(subject));
                    case SERVERS -> preflight.checkServers(servers());
                };
        if (report.isJson()) {
            report.out().println(found.json());
        } else {
            found.print(report.out());
        }
        return found.passed() ? 0 : 1;
    }

    private CheckReport checkConfig(Preflight preflight, Path file) {
        Optional<String> damaged = ServerJars.findDamaged();
        if (damaged.isPresent()) {
            return preflight.refuseProgram(damaged.get(), file, overrides, offline);
        }
        try {
            LogSettings.check(file).ifPresent(problem -> preflight.addLogProblem(file, problem));
            return preflight.checkConfig(file, overrides, offline, LogSettings.describe(file));
        } catch (VirtualMachineError e) {
            throw e;
        } catch (Error e) {
            // The server runs on the same JDK, whose classes fail like this without their files.
            e.printStackTrace(report.err());
            return preflight.refuseProgram(
                    "Java has failed: " + e + ". Check the JDK and the jars.",
                    file,
                    overrides,
                    offline);
        }
    }

    private Kind kind() {
        if (connection.isLocal()) {
            refuse(subject != null, "--local", "give only one thing to check");
            refuse(
                    Files.isDirectory(connection.location().place()),
                    "--local",
                    "a data directory is checked without its server");
            subject = connection.location().place().toString();
        }
        if (connection.hasServers()
                || (subject == null
                        && (kind == null || kind == Kind.SERVERS)
                        && connection.usesVariable())) {
            refuse(
                    subject != null || (kind != null && kind != Kind.SERVERS),
                    "--server",
                    "give only one thing to check");
            return Kind.SERVERS;
        }
        if (subject == null) {
            throw report.usage(
                    "What to check? Give a zoo.cfg, a data directory, a backup, or servers.");
        }
        return kind == null ? guess() : kind;
    }

    private Kind guess() {
        Path path = Path.of(subject);
        if (Files.isDirectory(path)) {
            return Kind.DATA;
        }
        if (Files.exists(path)) {
            return Files.isRegularFile(path) && BackupTool.isBackup(path)
                    ? Kind.BACKUP
                    : Kind.CONFIG;
        }
        if (ADDRESSES.matcher(subject).matches()) {
            return Kind.SERVERS;
        }
        throw report.usage(
                TextEncoding.pathProblem(subject)
                        .orElse("'" + subject + "' is no file, no directory and no HOST:PORT"));
    }

    private List<ServerAddress> servers() throws IOException {
        refuse(log != null, "--log", "it belongs to a data directory");
        refuse(!overrides.isEmpty(), "--set", "it belongs to a configuration");
        List<InetSocketAddress> addresses =
                subject == null
                        ? connection.addresses()
                        : Stream.of(subject.split(",", -1)).map(this::address).toList();
        return addresses.stream().map(ServerAddress::of).toList();
    }

    private InetSocketAddress address(String text) {
        try {
            PeerAddress server = PeerAddress.parse(text.strip());
            return InetSocketAddress.createUnresolved(server.host(), server.port());
        } catch (MarshallingException e) {
            throw report.usage("'" + text + "' is no HOST:PORT", e);
        }
    }

    private void refuse(boolean given, String option, String why) {
        if (given) {
            throw report.usage("Leave " + option + " out: " + why);
        }
    }
}
