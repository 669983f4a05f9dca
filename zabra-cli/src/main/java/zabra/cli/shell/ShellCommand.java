package zabra.cli.shell;

import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import zabra.cli.client.LocalOption;
import zabra.cli.client.TlsOption;
import zabra.tools.connect.LocalTarget;

/** The shell, with the options of {@code zkCli.sh}. */
@Command(
        name = "shell",
        description = "Reads and changes znodes, like ZooKeeper's zkCli.sh.",
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Without COMMAND the shell is interactive, or reads commands from a pipe.",
            "Its exit code is that of the last command.",
            "",
            "Examples:",
            "  zabra shell",
            "  zabra shell ls -s /",
            "  zabra shell --server zk1:2181,zk2:2181/app --json get /config",
            "  zabra shell set -f - /config < config.json",
            "  echo 'deleteall /old' | zabra shell"
        })
public final class ShellCommand implements Callable<Integer> {
    @Option(
            names = {"-s", "--server", "-server"},
            paramLabel = "HOST:PORT",
            defaultValue = "localhost:2181",
            description = "The servers, with commas, and a chroot (localhost:2181).")
    private String servers;

    @Option(
            names = {"--timeout", "-timeout"},
            paramLabel = "MILLIS",
            defaultValue = "30000",
            description = "The session's timeout (30000).")
    private int timeoutMillis;

    @Option(
            names = {"-r", "--read-only"},
            description = "Accept a server without a quorum, which only answers reads.")
    private boolean readOnly;

    @Option(
            names = {"--wait", "-waitforconnection"},
            description = "Wait for a connection before the first command.")
    private boolean waiting;

    @Option(
            names = {"--client-configuration", "-client-configuration"},
            paramLabel = "FILE",
            description = "A file with properties of ZooKeeper's Java client.")
    private Path properties;

    @Option(names = "--json", description = "Print each result as one line of JSON.")
    private boolean json;

    @Mixin private LocalOption local;

    @Mixin private TlsOption tls;

    @Parameters(paramLabel = "COMMAND", description = "The command to run; 'help' lists them.")
    private List<String> command = List.of();

    @Spec private CommandSpec spec;

    @Override
    public Integer call() throws IOException, InterruptedException {
        PrintWriter out = spec.commandLine().getOut();
        Console console = command.isEmpty() ? System.console() : null;
        boolean attended = console != null && console.isTerminal();
        boolean coloured = attended && System.getenv("NO_COLOR") == null;

        Optional<LocalTarget> target = local.onlyTarget();
        Output output = new Output(out, spec.commandLine().getErr(), json, attended, coloured);
        Connection connection =
                new Connection(
                        new Connection.Options(
                                Duration.ofMillis(timeoutMillis),
                                readOnly,
                                target.isPresent()
                                        ? target.get().connector()
                                        : tls.settings(properties).connector(),
                                !command.isEmpty()),
                        output);
        Shell shell = new Shell(connection, output, attended);
        output.line("Connecting to " + target.map(LocalTarget::toString).orElse(servers));
        try {
            if (target.isPresent()) {
                connection.openLocal();
            } else {
                connection.open(servers);
            }
        } catch (ShellException e) {
            throw new ParameterException(spec.commandLine(), e.getMessage(), e);
        }
        try {
            if (waiting) {
                connection.await();
            }
            return run(shell, connection, output, attended);
        } finally {
            // Nobody wants to read that what is over is over.
            connection.tellEvents(false);
            connection.close();
        }
    }

    private int run(Shell shell, Connection connection, Output output, boolean attended)
            throws IOException, InterruptedException {
        if (!command.isEmpty()) {
            return shell.run(command);
        }
        if (attended) {
            output.line("Type help for the commands. Tab completes, Ctrl-D exits.");
            Path history = Path.of(System.getProperty("user.home"), ".zabra_history");
            new Prompt(shell, connection, output, history).run();
            return 0;
        }
        output.line("Welcome to ZooKeeper!\nJLine support is disabled");
        return shell.run(
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)));
    }
}
