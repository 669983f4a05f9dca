package zabra.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import zabra.cli.launcher.ForegroundServer;
import zabra.cli.launcher.LogSettings;
import zabra.cli.terminal.Failure;
import zabra.network.tls.Certificates;
import zabra.network.tls.TlsException;
import zabra.server.PeerLimits;
import zabra.server.StartInputs;
import zabra.server.config.ConfigReader;
import zabra.server.config.DataDirException;
import zabra.server.config.LoadedConfig;
import zabra.server.config.ServerConfig;
import zabra.server.load.RootAcl;
import zabra.server.ports.ServerLogins;
import zabra.server.run.ServerExit;
import zabra.storage.StorageException;
import zabra.tools.check.ConfigSummary;

/** A server in the foreground, as a supervisor wants it. */
@Command(
        name = "server",
        description = {
            "Runs a server in the foreground, and logs to standard output.",
            "",
            "You can set a key in four ways. --set overrides the environment (ZABRA_SET_TICKTIME"
                + " for tickTime), the environment overrides the file, and the file overrides Java"
                + " system properties (-Dzookeeper.KEY in JVMFLAGS)."
        },
        mixinStandardHelpOptions = true,
        versionProvider = VersionCommand.Text.class,
        exitCodeListHeading = "%nExit codes:%n",
        footer = {
            "",
            "Examples:",
            "  zabra server zoo.cfg",
            "  zabra server --check zoo.cfg",
            "  zabra server --set dataDir=/tmp/z --set clientPort=2181"
        })
final class ServerCommand implements Callable<Integer> {
    private static final String NO_START = "this user could not start the server here: ";

    /** For the help. */
    static Map<String, String> exitCodes() {
        Map<String, String> codes = new LinkedHashMap<>();
        for (ServerExit exit : ServerExit.values()) {
            codes.put(Integer.toString(exit.number()), exit.meaning());
        }
        return codes;
    }

    @Option(
            names = "--check",
            description =
                    "Check the configuration and the files that it names, print the settings in"
                            + " effect, and exit.")
    private boolean check;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "Set a key of zoo.cfg, overriding the file. May be repeated.")
    private final List<String> overrides = new ArrayList<>();

    @Option(
            names = "--until-eof",
            description =
                    "Stop when standard input is closed, so that the server ends with its parent"
                            + " process.")
    private boolean untilEof;

    @Parameters(arity = "0..1", paramLabel = "zoo.cfg", description = "The configuration file.")
    private Path file;

    @Spec private CommandSpec spec;

    @Override
    public Integer call() {
        PrintWriter err = spec.commandLine().getErr();
        if (file == null && overrides.isEmpty()) {
            err.println("Which configuration? Give a zoo.cfg, or --set KEY=VALUE.");
            err.println("Try: zabra server --help");
            return ExitCode.INVALID;
        }
        if (!check) {
            return ForegroundServer.run(file, overrides, untilEof, err);
        }
        LoadedConfig loaded =
                ForegroundServer.read(
                        ConfigReader.ofThisProcess().strict(),
                        file,
                        overrides,
                        err,
                        new ArrayList<>());
        return loaded == null ? ExitCode.INVALID : report(loaded);
    }

    private int report(LoadedConfig loaded) {
        PrintWriter out = spec.commandLine().getOut();
        Stream.concat(
                        loaded.warnings().stream(),
                        PeerLimits.warnings(loaded.config(), Runtime.getRuntime().maxMemory())
                                .stream())
                .forEach(warning -> out.println("warning: " + warning));
        loaded.settings().forEach(out::println);
        try {
            StartInputs inputs =
                    readInputs(loaded.withFile(), warning -> out.println("warning: " + warning));
            RootAcl.storedWarning(inputs.config())
                    .ifPresent(text -> out.println("warning: " + text));
            tellOfCertificates(inputs.config(), out);
            if (!inputs.logins().isVerified()) {
                return refuse(
                        "no Kerberos KDC answers, so it is unknown whether this server can log in");
            }
            Optional<String> log = LogSettings.check(file);
            if (log.isPresent()) {
                return refuse(log.get());
            }
            out.println(ConfigSummary.sentence(inputs.config()));
            return ExitCode.OK;
        } catch (IOException e) {
            return refuse(Failure.text(e));
        } catch (StorageException e) {
            return refuse(e.getMessage());
        }
    }

    /**
     * People also check a file as another user or on another machine, so its directories cause only
     * warnings, unless a restore was interrupted.
     */
    private static StartInputs readInputs(ServerConfig config, Consumer<String> warnings)
            throws IOException {
        config.dirs().refuseInterrupted();
        try {
            config.dirs().verify();
        } catch (DataDirException e) {
            warnings.accept(NO_START + e.getMessage());
        }
        try {
            return StartInputs.check(config, warnings);
        } catch (AccessDeniedException e) {
            warnings.accept(NO_START + Failure.text(e));
            return new StartInputs(config, ServerLogins.read(config));
        }
    }

    private int refuse(String problem) {
        spec.commandLine().getErr().println("zabra: " + problem);
        return ExitCode.INVALID;
    }

    /**
     * Tells whose certificates they are, and what other servers will find wrong with them.
     *
     * @throws TlsException where a store cannot be used
     */
    private static void tellOfCertificates(ServerConfig config, PrintWriter out)
            throws TlsException {
        Set<String> told = new LinkedHashSet<>();
        for (X509Certificate certificate : ConfigSummary.certificates(config)) {
            told.add("certificate " + Certificates.describe(certificate));
        }
        ConfigSummary.faults(config).forEach(fault -> told.add("warning: " + fault));
        told.forEach(out::println);
    }
}
