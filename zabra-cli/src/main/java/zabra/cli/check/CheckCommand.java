package zabra.cli.check;

import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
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
import zabra.protocol.MarshallingException;
import zabra.protocol.quorum.PeerAddress;
import zabra.tools.check.CheckReport;
import zabra.tools.check.Preflight;
import zabra.tools.connect.ServerAddress;

/** Says what stands in the way of a move from ZooKeeper to Zabra, or back. */
@Command(
        name = "check",
        description = {
            "Says what will happen when a server of ZooKeeper is replaced by one of Zabra, or the"
                    + " other way round, and what is in the way. Changes nothing.",
            "",
            "It looks at a zoo.cfg, its data directory and the servers it names, or at a data"
                + " directory, or at running servers. Servers may run meanwhile, of either product."
        },
        mixinStandardHelpOptions = true,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:the way is free", "1:something is in the way", "2:wrong arguments"},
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
        SERVERS
    }

    @Parameters(
            paramLabel = "zoo.cfg|DATADIR|HOST:PORT,…",
            description =
                    "A server's configuration, its dataDir, or the client ports of all servers of"
                            + " an ensemble.")
    private String subject;

    @Option(
            names = "--as",
            paramLabel = "config|data|servers",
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
            description =
                    "Wait until all servers serve and nothing is in the way, for at most so long.")
    private int waitSeconds;

    @Mixin private TlsOption tls;

    @Option(names = "--json", description = "Print one JSON object.")
    private boolean json;

    @Spec private CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        Preflight preflight =
                new Preflight(tls.settings(null).withClientFlags(System.getenv()), waitSeconds);
        CheckReport report =
                switch (kind == null ? guess() : kind) {
                    case CONFIG -> {
                        refuse(log != null, "--log", "the configuration says where the log is");
                        yield preflight.checkConfig(Path.of(subject), overrides, offline);
                    }
                    case DATA -> {
                        refuse(!overrides.isEmpty(), "--set", "it belongs to a configuration");
                        refuse(waitSeconds > 0, "--wait", "a directory does not change by itself");
                        yield preflight.checkData(
                                Path.of(subject), log == null ? Path.of(subject) : log);
                    }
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
            return Kind.CONFIG;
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
