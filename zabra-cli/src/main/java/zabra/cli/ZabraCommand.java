package zabra.cli;

import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;
import zabra.cli.aot.AotCommand;
import zabra.cli.bench.BenchCommand;
import zabra.cli.check.CheckCommand;
import zabra.cli.client.AskCommand;
import zabra.cli.client.CreateCommand;
import zabra.cli.client.DeleteCommand;
import zabra.cli.client.GetCommand;
import zabra.cli.client.ListCommand;
import zabra.cli.client.SetCommand;
import zabra.cli.data.BackupCommand;
import zabra.cli.data.IdleCommand;
import zabra.cli.data.PurgeCommand;
import zabra.cli.data.RestoreCommand;
import zabra.cli.data.StopCommand;
import zabra.cli.ensemble.EnsembleCommand;
import zabra.cli.files.LogCommand;
import zabra.cli.files.SnapshotCommand;
import zabra.cli.history.DiffCommand;
import zabra.cli.history.ExportCommand;
import zabra.cli.history.ImportCommand;
import zabra.cli.history.RescueCommand;
import zabra.cli.history.UndoCommand;
import zabra.cli.history.VerifyCommand;
import zabra.cli.load.LimitsCommand;
import zabra.cli.load.SessionCommand;
import zabra.cli.load.TopCommand;
import zabra.cli.load.WhoCommand;
import zabra.cli.shell.ShellCommand;
import zabra.cli.terminal.Failure;

/** The command {@code zabra} and its subcommands. */
@Command(
        name = "zabra",
        description = "A coordination server that replaces Apache ZooKeeper.",
        mixinStandardHelpOptions = true,
        versionProvider = VersionCommand.Text.class,
        synopsisSubcommandLabel = "COMMAND",
        footer = {
            "",
            "Examples:",
            "  zabra dev                   three local servers for development",
            "  zabra server zoo.cfg        a server in the foreground",
            "  zabra check zoo.cfg         what blocks a move from ZooKeeper",
            "  zabra create /hello world",
            "  zabra top                   who makes the load",
            "  zabra backup /data > backup.zip",
            "  zabra bench write           measure writes per second",
            "  zabra simulate --seeds 100  simulated ensembles with faults",
            "",
            "For more about a command: zabra COMMAND --help"
        })
final class ZabraCommand implements Runnable {
    private static final Map<String, Class<?>> COMMANDS = new LinkedHashMap<>();
    private static final Set<String> TAKES_DATA = Set.of("create", "set", "shell");

    static {
        COMMANDS.put("dev", DevCommand.class);
        COMMANDS.put("server", ServerCommand.class);
        COMMANDS.put("check", CheckCommand.class);
        COMMANDS.put("stop", StopCommand.class);
        COMMANDS.put("ensemble", EnsembleCommand.class);
        COMMANDS.put("top", TopCommand.class);
        COMMANDS.put("who", WhoCommand.class);
        COMMANDS.put("session", SessionCommand.class);
        COMMANDS.put("limit", LimitsCommand.class);
        COMMANDS.put("shell", ShellCommand.class);
        COMMANDS.put("ask", AskCommand.class);
        COMMANDS.put("create", CreateCommand.class);
        COMMANDS.put("get", GetCommand.class);
        COMMANDS.put("set", SetCommand.class);
        COMMANDS.put("delete", DeleteCommand.class);
        COMMANDS.put("ls", ListCommand.class);
        COMMANDS.put("backup", BackupCommand.class);
        COMMANDS.put("restore", RestoreCommand.class);
        COMMANDS.put("verify", VerifyCommand.class);
        COMMANDS.put("rescue", RescueCommand.class);
        COMMANDS.put("log", LogCommand.class);
        COMMANDS.put("diff", DiffCommand.class);
        COMMANDS.put("undo", UndoCommand.class);
        COMMANDS.put("export", ExportCommand.class);
        COMMANDS.put("import", ImportCommand.class);
        COMMANDS.put("snapshot", SnapshotCommand.class);
        COMMANDS.put("purge", PurgeCommand.class);
        COMMANDS.put("idle", IdleCommand.class);
        COMMANDS.put("aot", AotCommand.class);
        COMMANDS.put("bench", BenchCommand.class);
        COMMANDS.put("simulate", SimulateCommand.class);
        COMMANDS.put("version", VersionCommand.class);
    }

    @Spec private CommandSpec spec;

    private ZabraCommand() {}

    /**
     * The command line, to be executed or looked at. It has all subcommands, unless the arguments
     * begin with the name of one: to read the options of each by reflection takes its time.
     */
    static CommandLine line(String... args) {
        CommandLine commandLine = new CommandLine(new ZabraCommand());
        Class<?> asked = args.length == 0 ? null : COMMANDS.get(args[0]);
        if (asked == null) {
            COMMANDS.forEach(commandLine::addSubcommand);
        } else {
            commandLine.addSubcommand(args[0], asked);
        }
        CommandLine server = commandLine.getSubcommands().get("server");
        if (server != null) {
            server.getCommandSpec().usageMessage().exitCodeList(ServerCommand.exitCodes());
        }
        CommandLine shell = commandLine.getSubcommands().get("shell");
        if (shell != null) {
            // What follows its first word are the shell's own options.
            shell.setStopAtPositional(true);
        }
        // Data that begins with @ is data, not a file with arguments.
        commandLine.setExpandAtFiles(args.length == 0 || !TAKES_DATA.contains(args[0]));
        commandLine.setCaseInsensitiveEnumValuesAllowed(true);
        commandLine.setExecutionExceptionHandler((failure, command, _) -> {
            command.getErr().println("zabra: " + Failure.text(failure));
            return ExitCode.FAILED;
        });
        commandLine.setParameterExceptionHandler((wrong, _) -> explain(wrong));
        return commandLine;
    }

    /** The whole help of a command would push the reason off the screen. */
    private static int explain(ParameterException wrong) {
        CommandLine command = wrong.getCommandLine();
        PrintWriter err = command.getErr();
        err.println(wrong.getMessage());
        if (!UnmatchedArgumentException.printSuggestions(wrong, err)) {
            if (command.getParent() == null) {
                command.usage(err);
            } else {
                err.println("Help: " + command.getCommandSpec().qualifiedName() + " --help");
            }
        }
        return command.getCommandSpec().exitCodeOnInvalidInput();
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "Which command?");
    }
}
