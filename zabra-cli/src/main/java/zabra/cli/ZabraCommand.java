package zabra.cli;

import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;
import zabra.cli.access.AccessCommand;
import zabra.cli.aot.AotCommand;
import zabra.cli.bench.BenchCommand;
import zabra.cli.canary.CanaryCommand;
import zabra.cli.check.CheckCommand;
import zabra.cli.check.StatusCommand;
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
import zabra.cli.history.BackupKeyCommand;
import zabra.cli.history.BackupsCommand;
import zabra.cli.history.DiffCommand;
import zabra.cli.history.ExportCommand;
import zabra.cli.history.ImportCommand;
import zabra.cli.history.PlaceConverter;
import zabra.cli.history.RescueCommand;
import zabra.cli.history.UndoCommand;
import zabra.cli.history.VerifyCommand;
import zabra.cli.load.LimitsCommand;
import zabra.cli.load.SessionCommand;
import zabra.cli.load.TopCommand;
import zabra.cli.load.WhoCommand;
import zabra.cli.script.LockCommand;
import zabra.cli.script.WatchCommand;
import zabra.cli.settings.CertificatesCommand;
import zabra.cli.settings.ReloadCommand;
import zabra.cli.shell.ShellCommand;
import zabra.cli.terminal.Failure;
import zabra.cli.terminal.Subcommand;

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
            "  zabra status zoo.cfg        whether the ensemble is safe",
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
    private static final Set<String> TAKES_DATA = Set.of("create", "set", "shell", "lock", "watch");
    private static final Pattern CHOICES =
            Pattern.compile("expected one of \\[([\\w, -]+)] \\(case-\\w+\\)");

    /** A heading of the help, and the commands below it. */
    private record Task(String heading, List<Class<? extends Subcommand>> commands) {}

    private static final List<Task> TASKS =
            List.of(
                    new Task(
                            "Run servers",
                            List.of(
                                    DevCommand.class,
                                    ServerCommand.class,
                                    ReloadCommand.class,
                                    StopCommand.class,
                                    StatusCommand.class,
                                    CheckCommand.class,
                                    EnsembleCommand.class)),
                    new Task(
                            "Read and change znodes",
                            List.of(
                                    ShellCommand.class,
                                    ListCommand.class,
                                    GetCommand.class,
                                    CreateCommand.class,
                                    SetCommand.class,
                                    DeleteCommand.class,
                                    WatchCommand.class,
                                    LockCommand.class,
                                    ExportCommand.class,
                                    ImportCommand.class)),
                    new Task(
                            "Watch and limit the load",
                            List.of(
                                    TopCommand.class,
                                    WhoCommand.class,
                                    SessionCommand.class,
                                    LimitsCommand.class,
                                    AskCommand.class)),
                    new Task(
                            "Protect the tree",
                            List.of(AccessCommand.class, CertificatesCommand.class)),
                    new Task(
                            "Back up and recover",
                            List.of(
                                    BackupCommand.class,
                                    BackupsCommand.class,
                                    BackupKeyCommand.class,
                                    VerifyCommand.class,
                                    RestoreCommand.class,
                                    RescueCommand.class,
                                    UndoCommand.class,
                                    DiffCommand.class)),
                    new Task(
                            "Read and tidy a server's files",
                            List.of(LogCommand.class, SnapshotCommand.class, PurgeCommand.class)),
                    new Task(
                            "Measure and test",
                            List.of(
                                    CanaryCommand.class,
                                    BenchCommand.class,
                                    SimulateCommand.class)),
                    new Task(
                            "Look after the installation",
                            List.of(AotCommand.class, IdleCommand.class, VersionCommand.class)));

    @Spec private CommandSpec spec;

    private ZabraCommand() {}

    /**
     * The command line, to be executed or looked at. It has all subcommands, unless the arguments
     * begin with the name of one: to read the options of each by reflection takes its time.
     */
    static CommandLine line(String... args) {
        CommandLine commandLine = new CommandLine(new ZabraCommand());
        List<Class<? extends Subcommand>> all =
                TASKS.stream().flatMap(task -> task.commands().stream()).toList();
        List<Class<? extends Subcommand>> asked =
                all.stream().filter(type -> args.length > 0 && name(type).equals(args[0])).toList();
        (asked.isEmpty() ? all : asked).forEach(commandLine::addSubcommand);
        commandLine
                .getSubcommands()
                .values()
                .forEach(command ->
                        command.getCommandSpec().versionProvider(new VersionCommand.Text()));
        commandLine.getSubcommands().values().forEach(HelpPage::arrange);

        commandLine.getHelpSectionMap().put(SECTION_KEY_COMMAND_LIST_HEADING, _ -> "");
        commandLine.getHelpSectionMap().put(SECTION_KEY_COMMAND_LIST, _ -> commandsByTask());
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
        commandLine.registerConverter(Path.class, PlaceConverter::path);

        commandLine.setParameterExceptionHandler(ZabraCommand::explain);
        return commandLine;
    }

    private static String name(Class<?> command) {
        return command.getAnnotation(Command.class).name();
    }

    private static String commandsByTask() {
        StringBuilder text = new StringBuilder();
        for (Task task : TASKS) {
            text.append("%n%s:%n".formatted(task.heading()));
            for (Class<?> type : task.commands()) {
                Command command = type.getAnnotation(Command.class);
                if (!command.hidden()) {
                    text.append("  %-14s%s%n".formatted(command.name(), command.description()[0]));
                }
            }
        }
        return text.toString();
    }

    /** The whole help of a command would push the reason off the screen. */
    private static int explain(ParameterException wrong, String[] args) {
        CommandLine command = wrong.getCommandLine();
        PrintWriter err = command.getErr();
        String message = withoutSecrets(reason(wrong), args);
        err.println(message);
        Optional<String> later =
                Stream.of(args).filter(command.getSubcommands()::containsKey).findFirst();
        if (command.getParent() == null && later.isPresent() && args[0].startsWith("-")) {
            err.println(
                    "Put the options after the command. Help: zabra " + later.get() + " --help");
        } else if (!UnmatchedArgumentException.printSuggestions(wrong, err)) {
            if (command.getParent() == null) {
                command.usage(err);
            } else {
                err.println("Help: " + command.getCommandSpec().qualifiedName() + " --help");
            }
        }
        printJsonIfAsked(command, message, args);
        return command.getCommandSpec().exitCodeOnInvalidInput();
    }

    private static String reason(ParameterException wrong) {
        if (!(wrong instanceof UnmatchedArgumentException unmatched)
                || unmatched.isUnknownOption()) {
            return withoutJavaNames(wrong.getMessage());
        }
        String word = unmatched.getUnmatched().getFirst();
        CommandLine command = wrong.getCommandLine();
        if (command.getParent() == null) {
            return "'"
                    + word
                    + "' is not a command"
                    + (word.equals("start")
                            ? ". To start a server, use: zabra server zoo.cfg"
                            : "");
        }
        return "'" + word + "' is one argument too many. " + cure(word, command.getCommandSpec());
    }

    private static String cure(String extraWord, CommandSpec command) {
        if (extraWord.matches("\\S+:\\d+") && command.findOption("--server") != null) {
            return "Write --server before the address of a server";
        }
        return extraWord.endsWith(".cfg") && command.findOption("--local") != null
                ? "Write --local before the path of a zoo.cfg"
                : "Put quotes around a value that contains spaces";
    }

    /** The parser names Java's types, and lists the constants of an enum. */
    private static String withoutJavaNames(String message) {
        return CHOICES.matcher(message)
                .replaceFirst(
                        found -> "expected one of " + found.group(1).toLowerCase(Locale.ROOT) + ",")
                .replaceFirst(
                        "' is not (an int|a long)$", "' is not a whole number, or is too large")
                .replaceFirst("' is not a (double|float)$", "' is not a number")
                .replaceFirst("' is not a boolean$", "' is neither true nor false")
                .replaceFirst(
                        "(?s)cannot convert ('.*') to \\w+ \\(java\\..*",
                        "$1 is not a valid value");
    }

    /** The parser repeats the words that it cannot place, and scripts write errors to logs. */
    private static String withoutSecrets(String message, String[] args) {
        String hidden = message;
        for (int i = 0; i < args.length; i++) {
            String word = args[i];
            boolean isIdentity =
                    word.matches("(?s)(-[^=]*=)?digest:.*:.*")
                            || word.startsWith("--auth=")
                            || (i > 0 && args[i - 1].equals("--auth"));
            if (isIdentity && word.contains(":")) {
                hidden = hidden.replace(word, word.substring(0, word.indexOf(':')) + ":***");
            }
        }
        return hidden;
    }

    /** Reports wrong arguments. The parser may have stopped before it reached {@code --json}. */
    static void printJsonIfAsked(CommandLine command, String message, String... args) {
        if (Stream.of(args).takeWhile(word -> !word.equals("--")).noneMatch("--json"::equals)) {
            return;
        }
        if (command.getCommand() instanceof Subcommand subcommand) {
            subcommand.printJson(Failure.invalid(message));
        } else {
            command.getOut().println(Failure.invalid(message).json());
        }
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "Which command?");
    }
}
