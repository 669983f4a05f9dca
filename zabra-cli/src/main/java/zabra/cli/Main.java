package zabra.cli;

import java.io.BufferedWriter;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import picocli.CommandLine;
import zabra.cli.history.MomentConverter;
import zabra.cli.launcher.ForegroundServer;
import zabra.cli.launcher.HiddenArguments;
import zabra.cli.launcher.StaleCache;
import zabra.cli.terminal.StandardOutput;
import zabra.cli.terminal.TerminalWriter;
import zabra.cli.terminal.TextEncoding;

/** Where the process begins. */
public final class Main {
    private Main() {}

    /**
     * Ends the process with the subcommand's exit code, or with 1 if it succeeded and its output is
     * lost.
     */
    public static void main(String[] args) {
        // This must come first, because any earlier class may come from a stale cache.
        if (!StaleCache.ranWithout(Main.class, args)) {
            System.exit(run(HiddenArguments.restore(args)));
        }
    }

    /** Runs a command with the standard streams of this process, and returns its exit code. */
    public static int run(String... args) {
        // Some languages have other digits, and programs read the numbers that Zabra formats.
        // The language stays, because zabra log prints its dates as ZooKeeper's tool does.
        Locale.setDefault(
                Locale.Category.FORMAT,
                new Locale.Builder()
                        .setLanguageTag(Locale.getDefault(Locale.Category.FORMAT).toLanguageTag())
                        .setUnicodeLocaleKeyword("nu", "latn")
                        .build());
        TextEncoding encoding = TextEncoding.ofProcess();
        PrintWriter err = new PrintWriter(System.err, true, encoding.charset());
        Consumer<String> warning = problem -> err.println("zabra: " + problem);
        StandardOutput bytes = new StandardOutput(warning);
        PrintWriter out =
                new PrintWriter(new BufferedWriter(encoding.writer(bytes, warning)), true);
        int code = execute(out, err, TerminalWriter::isTerminal, args);
        out.flush();
        return code == ExitCode.OK && bytes.isLost() ? ExitCode.FAILED : code;
    }

    /**
     * Does what a command line asks for.
     *
     * <p>{@code server zoo.cfg}, the start that is done again and again and that clients wait for,
     * goes past picocli, which reads the options of a command by reflection, and that is slow.
     *
     * @param terminal whether {@code out} (1) or {@code err} (2) is a terminal
     * @return the exit code
     */
    static int execute(PrintWriter out, PrintWriter err, IntPredicate terminal, String... args) {
        for (int i = 0; i < args.length; i++) {
            if (args[i].indexOf(TextEncoding.UNDECODED) >= 0) {
                String message =
                        TextEncoding.invalid(
                                "argument " + (i + 1), System.getProperty("native.encoding"));
                err.println("zabra: " + message);
                CommandLine root = ZabraCommand.line(args).setOut(out).setErr(err);
                ZabraCommand.printJsonIfAsked(
                        root.getSubcommands().getOrDefault(args[0], root), message, args);
                return ExitCode.INVALID;
            }
        }
        if (args.length == 2
                && args[0].equals("server")
                && isFile(args[1])
                && TextEncoding.pathProblem(args[1]).isEmpty()) {
            return ForegroundServer.run(Path.of(args[1]), List.of(), false, err, new ArrayList<>());
        }
        CommandLine commandLine = ZabraCommand.line(args);
        commandLine.setOut(out);
        commandLine.setErr(err);
        commandLine.setExecutionStrategy(parsed -> {
            // The help has colours, and no text of clients, so it is not escaped. Without a
            // subcommand, the help goes to standard error.
            Integer helped = CommandLine.executeHelpRequest(parsed);
            if (helped != null) {
                return helped;
            }
            if (terminal.test(1)) {
                commandLine.setOut(new TerminalWriter(out));
            }
            if (terminal.test(2) && parsed.hasSubcommand()) {
                commandLine.setErr(new TerminalWriter(err));
            }
            return new CommandLine.RunLast().execute(parsed);
        });
        CommandLine command = args.length == 0 ? null : commandLine.getSubcommands().get(args[0]);
        return commandLine.execute(
                command == null ? args : MomentConverter.joinWords(command.getCommandSpec(), args));
    }

    /** Neither an option nor a file of arguments. */
    private static boolean isFile(String argument) {
        return !argument.isEmpty() && argument.charAt(0) != '-' && argument.charAt(0) != '@';
    }
}
