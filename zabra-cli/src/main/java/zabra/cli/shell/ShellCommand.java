package zabra.cli.shell;

import java.io.Console;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import zabra.cli.client.ConnectionOptions;
import zabra.cli.client.Connections;
import zabra.cli.terminal.Durations;
import zabra.cli.terminal.Subcommand;
import zabra.cli.terminal.TextEncoding;
import zabra.tools.connect.LocalTarget;

/** The shell, with the options of {@code zkCli.sh}. */
@Command(
        name = "shell",
        description = "Reads and changes znodes, like ZooKeeper's zkCli.sh.",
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
public final class ShellCommand extends Subcommand {

    @Option(
            names = {"--timeout", "-timeout"},
            paramLabel = "DURATION",
            defaultValue = "30s",
            converter = Durations.Millis.class,
            description = "The session's timeout (30s). A bare number is milliseconds.")
    private Duration timeout;

    @Option(
            names = {"-r", "--read-only"},
            description = "Accept a server without a quorum, which only answers reads.")
    private boolean readOnly;

    @Option(
            names = {"--wait", "-waitforconnection"},
            description = "Wait for a connection before the first command.")
    private boolean waiting;

    @Mixin
    private final ConnectionOptions options =
            ConnectionOptions.without(ConnectionOptions.LOCAL_ARGUMENT);

    @Parameters(paramLabel = "COMMAND", description = "The command to run; 'help' lists them.")
    private List<String> command = List.of();

    @Option(names = "-server", paramLabel = "HOST:PORT", description = "The same as --server.")
    void servers(String text) {
        options.takeServers(text);
    }

    @Option(
            names = "-client-configuration",
            paramLabel = "FILE",
            description = "The same as --client-configuration.")
    void properties(Path file) {
        options.takeProperties(file);
    }

    @Override
    protected int run() throws IOException, InterruptedException {
        if (timeout.toMillis() > Integer.MAX_VALUE) {
            throw report.usage("--timeout must be at most " + Integer.MAX_VALUE + "ms");
        }
        Console console = command.isEmpty() ? System.console() : null;
        boolean attended = console != null && console.isTerminal();
        boolean coloured = attended && System.getenv("NO_COLOR") == null;

        options.announce();
        Connections.Target target = new Connections(options).target();
        String servers = options.serversText();
        Output output = new Output(report.out(), report.err(), report.isJson(), attended, coloured);
        Connection connection =
                new Connection(
                        new Connection.Options(
                                timeout, readOnly, target.connector(), !command.isEmpty()),
                        output);
        Shell shell = new Shell(connection, output, attended);
        output.line("Connecting to " + target.local().map(LocalTarget::toString).orElse(servers));
        try {
            if (target.local().isPresent()) {
                connection.openLocal();
            } else {
                connection.open(servers);
            }
        } catch (ShellException e) {
            throw report.usage(e.getMessage(), e);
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
        return shell.run(System.in, TextEncoding.ofProcess());
    }
}
