package zabra.cli;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import zabra.cli.launcher.ForegroundServer;
import zabra.cli.launcher.LogSettings;
import zabra.cli.launcher.ServerJars;
import zabra.cli.terminal.Failure;
import zabra.cli.terminal.Subcommand;
import zabra.json.JsonObject;
import zabra.network.http.HttpPortOptions;
import zabra.network.tls.Certificates;
import zabra.server.PeerLimits;
import zabra.server.config.ConfigReader;
import zabra.server.config.LoadedConfig;
import zabra.server.config.ServerConfig;
import zabra.server.run.ServerExit;
import zabra.server.serving.start.JvmFiles;
import zabra.server.serving.start.NeededPort;
import zabra.server.serving.start.ProcessFlags;
import zabra.server.serving.start.StartInputs;
import zabra.server.serving.start.StartTrial;
import zabra.server.serving.start.StartTrial.Step;
import zabra.storage.StorageException;
import zabra.tools.check.ConfigSummary;

/** A server in the foreground, as a supervisor wants it. */
@Command(
        name = "server",
        description = {
            "Runs a server in the foreground.",
            "",
            "It logs to standard output. You can set a key in four ways. --set overrides the"
                + " environment (ZABRA_SET_TICKTIME for tickTime), the environment overrides the"
                + " file, and the file overrides Java system properties (-Dzookeeper.KEY in"
                + " JVMFLAGS)."
        },
        exitCodeListHeading = "%nExit codes:%n",
        footer = {
            "",
            "Examples:",
            "  zabra server zoo.cfg",
            "  zabra server --check zoo.cfg",
            "  zabra server --set dataDir=/tmp/z --set clientPort=2181"
        })
final class ServerCommand extends Subcommand {
    /** The scripts set this variable if they run the check as the server's user. */
    private static final boolean AS_SERVER = System.getenv("ZABRA_CHECK_AS_SERVER") != null;

    /** Whether the check binds the ports. zkServer.sh asks for that before it changes the user. */
    private static final boolean TRIES_PORTS = System.getenv("ZABRA_CHECK_PORTS") != null;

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
    private List<String> overrides = new ArrayList<>();

    @Option(
            names = "--until-eof",
            description =
                    "Stop when standard input is closed, so that the server ends with its parent"
                            + " process.")
    private boolean untilEof;

    @Parameters(arity = "0..1", paramLabel = "zoo.cfg", description = "The configuration file.")
    private Path file;

    private final List<String> warnings = new ArrayList<>();

    /** A running server's log is on standard output. */
    @Override
    protected boolean printsData() {
        return !check;
    }

    @Override
    protected int run() {
        if (file == null && overrides.isEmpty()) {
            String message = "Which configuration? Give a zoo.cfg, or --set KEY=VALUE.";
            report.note(message + "\nTry: zabra server --help");
            printJsonIfAsked(Failure.invalid(message));
            return ExitCode.INVALID;
        }
        List<String> problems = new ArrayList<>();
        if (!check) {
            return ended(
                    ForegroundServer.run(file, overrides, untilEof, report.err(), problems),
                    problems);
        }
        Optional<String> damaged = ServerJars.findDamaged();
        if (damaged.isPresent()) {
            return refuse(damaged.get());
        }
        LoadedConfig loaded =
                ForegroundServer.read(
                        ConfigReader.ofThisProcess().strict(),
                        file,
                        overrides,
                        report.err(),
                        problems);
        return loaded == null ? ended(ExitCode.INVALID, problems) : check(loaded);
    }

    /** A server that fails after its start has logged why, and leaves no problems here. */
    private int ended(int code, List<String> problems) {
        if (code != ExitCode.OK) {
            String message =
                    problems.isEmpty()
                            ? "the server has failed; see its log"
                            : String.join("\n", problems);
            printJsonIfAsked(
                    code == ExitCode.INVALID ? Failure.invalid(message) : Failure.failed(message));
        }
        return code;
    }

    private void warn(String warning) {
        warnings.add(warning);
        report.say("warning: " + warning);
    }

    private int check(LoadedConfig loaded) {
        // bin/zabra has printed these already.
        System.getenv().getOrDefault("ZABRA_CHECK_WARNINGS", "").lines().forEach(warnings::add);
        loaded.warnings().forEach(this::warn);
        PeerLimits.warnings(loaded.config(), Runtime.getRuntime().maxMemory()).forEach(this::warn);
        loaded.settings().forEach(report::say);
        for (JvmFiles.Problem problem : JvmFiles.ofCheck(System.getenv())) {
            if (!problem.ofThisUser() || AS_SERVER) {
                return refuse(problem.text());
            }
            warn(NO_START + problem.text());
        }
        try {
            StartTrial trial =
                    new StartTrial(loaded.config(), this::warn)
                            .replace(Step.LOG, _ -> StartTrial.refuse(LogSettings.check(file)));
            Optional<String> obstacle =
                    obstacle(trial.run()).or(() -> forbiddenPort(trial.config()));
            if (obstacle.isPresent()) {
                return refuse(obstacle.get());
            }
            StartInputs inputs = new StartInputs(trial.config(), trial.logins().orElseThrow());
            List<String> certificates =
                    ConfigSummary.certificates(inputs.config()).stream()
                            .map(Certificates::describe)
                            .distinct()
                            .toList();
            certificates.forEach(text -> report.say("certificate " + text));
            ConfigSummary.faults(inputs.config()).stream().distinct().forEach(this::warn);
            if (!inputs.logins().isVerified()) {
                return refuse(
                        "no Kerberos KDC answers, so it is unknown whether this server can log in");
            }

            String summary = ConfigSummary.sentence(inputs.config());
            report.result(
                    () ->
                            new JsonObject()
                                    .put("summary", summary)
                                    .put("settings", loaded.settings())
                                    .put("certificates", certificates)
                                    .put("warnings", warnings),
                    () -> summary);
            return ExitCode.OK;
        } catch (IOException e) {
            return refuse(Failure.text(e));
        } catch (StorageException e) {
            return refuse(e.getMessage());
        }
    }

    /**
     * People also check a file as another user or on another machine, so permissions and addresses
     * cause only warnings.
     */
    private Optional<String> obstacle(List<StartTrial.Problem> problems) {
        boolean denied = false;
        for (StartTrial.Problem problem : problems) {
            String text =
                    problem.cause() instanceof IOException e
                            ? Failure.text(e)
                            : problem.cause().getMessage();
            if (problem.step() == Step.ADDRESSES) {
                warn("the server could not start on this machine: " + text);
            } else if (AS_SERVER) {
                return Optional.of(text);
            } else if (problem.step() == Step.DIRECTORIES) {
                warn(NO_START + text);
            } else if (problem.cause() instanceof AccessDeniedException
                    && problem.step() != Step.LOGINS) {
                if (!denied) {
                    warn(NO_START + text);
                }
                denied = true;
            } else {
                return Optional.of(text);
            }
        }
        return Optional.empty();
    }

    /**
     * A server starts without its admin port. That port still counts, because root could open it.
     */
    private static Optional<String> forbiddenPort(ServerConfig config) {
        if (!TRIES_PORTS) {
            return Optional.empty();
        }
        List<NeededPort> ports = new ArrayList<>(NeededPort.of(config));
        ports.addAll(ProcessFlags.jmxPorts());
        HttpPortOptions admin = config.http().admin().port();
        if (admin.isListening()) {
            ports.add(new NeededPort("admin.serverPort", admin.address()));
        }
        return ports.stream()
                .filter(port -> port.bindError().filter(NeededPort::isForbidden).isPresent())
                .findFirst()
                .map(port -> "cannot open " + port);
    }

    private int refuse(String problem) {
        return fail("zabra: ", Failure.invalid(problem), ExitCode.INVALID);
    }
}
