package zabra.cli.bench;

import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import zabra.bench.BenchException;
import zabra.bench.crowd.CrowdOptions;
import zabra.bench.crowd.CrowdScenario;
import zabra.bench.crowd.Cue;
import zabra.cli.client.ConnectionOptions;
import zabra.cli.terminal.Durations;
import zabra.cli.terminal.Failure;
import zabra.cli.terminal.Report;
import zabra.cli.terminal.Subcommand;
import zabra.json.JsonObject;

/** {@code zabra bench crowd}: what only shows with thousands of sessions. */
@Command(
        name = "crowd",
        description = "Loads a server with thousands of sessions, and prints JSON.",
        sortOptions = false,
        footer = {
            "",
            "Occasions:",
            "  fanout    one znode is watched by all sessions, and changed",
            "  watches   each session watches --each znodes, which all are changed",
            "  storm     all connect at once, are cut off at once, and come back at once",
            "  expiry    all have --each ephemerals and expire together, while others write",
            "  idle      all do nothing",
            "  hold      each session watches --each znodes, and again after each reconnect",
            "  gap       one writer per server, and the longest time without an acknowledged write",
            "",
            "With --cues it prints 'cue NAME' at each step where you can act on the server, and"
                    + " continues when a line comes in.",
            "The server must allow as many connections (maxClientCnxns=0), and both ends as many"
                    + " file handles (ulimit -n)."
        })
final class CrowdCommand extends Subcommand {
    @Parameters(
            paramLabel = "OCCASION",
            description = "Such as fanout or idle. The help lists all.")
    private String scenario;

    /** It measures what clients see, so it has no local access. */
    @Mixin
    private final ConnectionOptions connection =
            ConnectionOptions.without("--local", ConnectionOptions.LOCAL_ARGUMENT);

    @Mixin private TargetOptions servers;

    @Option(names = "--sessions", description = "How many sessions (${DEFAULT-VALUE}).")
    private int sessions = 1000;

    @Option(
            names = "--each",
            description = "Watches or ephemerals of each session (${DEFAULT-VALUE}).")
    private int each = 10;

    @Option(names = "--rounds", description = "Repetitions (${DEFAULT-VALUE}).")
    private int rounds = 9;

    @Option(names = "--rate", description = "Writes a second of onlookers (${DEFAULT-VALUE}).")
    private double rate = 2000;

    @Option(
            names = "--patience",
            paramLabel = "DURATION",
            converter = Durations.Seconds.class,
            description = "How long each step may take (2m). A bare number is seconds.")
    private Duration timeout = Duration.ofMinutes(2);

    @Option(names = "--cues", description = "Wait for a line of input at each cue.")
    private boolean cues;

    @CommandLine.ParentCommand private BenchCommand bench;

    @Override
    protected int run() throws IOException {
        if (bench != null && (bench.connection.hasServers() || bench.connection.hasIdentity())) {
            throw report.usage("Put the options after the word crowd");
        }

        CrowdScenario chosen =
                CrowdScenario.of(scenario)
                        .orElseThrow(
                                () -> report.usage("There is no scenario '" + scenario + "'."));
        PrintWriter out = report.out();
        try {
            Cue cue = cues ? new TypedCue(report) : Cue.NOBODY;
            out.println(chosen.run(options(), cue).json());
            out.flush();
            return 0;
        } catch (BenchException e) {
            return fail("zabra bench crowd: ", Failure.failed(e.getMessage()), 1);
        }
    }

    private CrowdOptions options() throws IOException {
        try {
            return new CrowdOptions(
                    servers.target(connection), sessions, each, rounds, rate, timeout);

        } catch (IllegalArgumentException e) {
            throw report.usage(e.getMessage(), e);
        }
    }

    /** A cue is a line on standard input. */
    private record TypedCue(Report report) implements Cue {
        @Override
        public void reached(String point) {
            report.result(() -> new JsonObject().put("cue", point), () -> "cue " + point);
        }

        @Override
        public boolean given() {
            try {
                while (System.in.available() > 0) {
                    if (System.in.read() == '\n') {
                        return true;
                    }
                }
                return false;
            } catch (IOException e) {
                throw new BenchException("cannot wait for a cue: " + e.getMessage(), e);
            }
        }
    }
}
