package zabra.cli.check;

import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import zabra.cli.client.TlsOption;
import zabra.cli.launcher.LogSettings;
import zabra.protocol.MarshallingException;
import zabra.protocol.quorum.PeerAddress;
import zabra.tools.check.CheckReport;
import zabra.tools.check.Preflight;
import zabra.tools.connect.ServerAddress;
import zabra.tools.data.BackupTool;

/** Finds problems that block a move from ZooKeeper to Zabra, or back. */
@Command(
        name = "check",
        description = {
            "Finds problems that block replacing a ZooKeeper server by Zabra, or going back."
                    + " Changes nothing.",
            "",
            "It checks a zoo.cfg with the files and servers that it names, or a data directory, a"
                    + " backup, or running servers. The servers may be running."
        },
        mixinStandardHelpOptions = true,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:no blocking problems",
            "1:a blocking problem, or an unknown result",
            "2:wrong arguments"
        },
        footer = {
            "",
            "Examples:",
            "  zabra check zoo.cfg",
            "  zabra check --log=/var/log/zookeeper /var/lib/zookeeper",
            "  zabra check zk1:2181,zk2:2181,zk3:2181"
        })
public final class CheckCommand implements Callable<Integer> {
    private static final Pattern ADDRESSES = Pattern.compile("[^/]+:\\d+(,[^/]+:\\d+)*");

    /** What an argument may be. */
    enum Kind {
        CONFIG,
        DATA,
        BACKUP,
        SERVERS
    }

    @Parameters(
            paramLabel = "zoo.cfg|DATADIR|BACKUP|HOST:PORT,…",
            description =
                    "A server's configuration, its dataDir, a backup, or the client ports of all"
                            + " servers of an ensemble.")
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
    private final List<String> overrides = new ArrayList<>();

    @Option(
            names = "--offline",
            description = "With a zoo.cfg: ask none of the servers that it names.")
    private boolean offline;

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            description = "Wait until all servers serve and nothing blocks, for at most so long.")
    private int waitSeconds;

    @Option(
            names = "--accept",
            paramLabel = "ID",
            split = ",",
            description =
                    "Treat these unknown findings as warnings, because you have checked them.")
    private final Set<String> accepted = new TreeSet<>();

    @Mixin private TlsOption tls;

    @Option(names = "--json", description = "Print one JSON object.")
    private boolean json;

    @Spec private CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        Preflight preflight =
                new Preflight(
                        tls.settings(null).withClientFlags(System.getenv()), waitSeconds, accepted);
        // bin/zabra sets this variable.
        System.getenv()
                .getOrDefault("ZABRA_CHECK_PROBLEMS", "")
                .lines()
                .forEach(preflight::addEnvironmentProblem);
        CheckReport report =
                switch (kind == null ? guess() : kind) {
                    case CONFIG -> {
                        refuse(log != null, "--log", "the configuration says where the log is");
                        Path file = Path.of(subject);
                        LogSettings.check(file)
                                .ifPresent(problem -> preflight.addLogProblem(file, problem));
                        yield preflight.checkConfig(file, overrides, offline);
                    }
                    case DATA -> {
                        refuse(!overrides.isEmpty(), "--set", "it belongs to a configuration");
                        refuse(waitSeconds > 0, "--wait", "a directory does not change by itself");
                        yield preflight.checkData(
                                Path.of(subject), log == null ? Path.of(subject) : log);
                    }
                    case BACKUP -> preflight.checkBackup(Path.of(subject));
                    case SERVERS -> preflight.checkServers(servers());
                };
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
            out.println(report.json());
        } else {
            report.print(out);
        }
        return report.passed() ? 0 : 1;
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
        throw new ParameterException(
                spec.commandLine(), "'" + subject + "' is no file, no directory and no HOST:PORT");
    }

    private List<ServerAddress> servers() {
        refuse(log != null, "--log", "it belongs to a data directory");
        refuse(!overrides.isEmpty(), "--set", "it belongs to a configuration");
        List<ServerAddress> targets = new ArrayList<>();
        for (String address : subject.split(",", -1)) {
            try {
                PeerAddress server = PeerAddress.parse(address.strip());
                targets.add(
                        new ServerAddress(
                                OptionalLong.empty(),
                                InetSocketAddress.createUnresolved(server.host(), server.port()),
                                false));
            } catch (MarshallingException e) {
                throw new ParameterException(
                        spec.commandLine(), "'" + address + "' is no HOST:PORT", e);
            }
        }
        return targets;
    }

    private void refuse(boolean given, String option, String why) {
        if (given) {
            throw new ParameterException(spec.commandLine(), "Leave " + option + " out: " + why);
        }
    }
}
