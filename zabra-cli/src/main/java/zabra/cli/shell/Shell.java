package zabra.cli.shell;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.LineNumberReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import zabra.cli.terminal.Failure;
import zabra.cli.terminal.TextEncoding;
import zabra.client.ClientException;
import zabra.json.EditedLines;

/** Runs commands, one after the other, and remembers them. */
final class Shell {
    /** The exit code where there is no such command. */
    private static final int UNKNOWN = 127;

    private static final int FAILED = 1;
    private static final int REMEMBERED = 11;

    private final Connection connection;
    private final Output output;
    private final boolean attended;
    private final Map<String, Command> commands = new TreeMap<>();
    private final List<String> lines = new ArrayList<>();
    private int exitCode;
    private boolean over;

    /**
     * @param attended whether somebody sits there, who needs no list of all commands for a typo
     */
    Shell(Connection connection, Output output, boolean attended) {
        this.attended = attended;
        this.connection = connection;
        this.output = output;
        Stream.of(
                        ReadCommands.ALL,
                        SubtreeCommands.ALL,
                        WriteCommands.ALL,
                        AclCommands.ALL,
                        QuotaCommands.ALL,
                        WatchCommands.ALL,
                        ConfigCommands.ALL,
                        new SessionCommands(this).all())
                .flatMap(List::stream)
                .forEach(command -> commands.put(command.name(), command));
    }

    /** All commands by their names, in alphabetical order. */
    Map<String, Command> commands() {
        return commands;
    }

    /**
     * Runs each line of the input until its end or {@code quit}; the last command's exit code.
     *
     * @throws IOException at the first line that cannot be decoded
     */
    int run(InputStream input, TextEncoding encoding) throws IOException, InterruptedException {
        // Latin-1 keeps each byte, so that each line can be decoded by itself.
        LineNumberReader raw = new LineNumberReader(new InputStreamReader(input, ISO_8859_1));
        String line;
        while (!over && (line = raw.readLine()) != null) {
            String place = "line " + raw.getLineNumber() + " of the input";
            run(EditedLines.withoutMark(encoding.decode(line.getBytes(ISO_8859_1), place)));
        }
        return exitCode;
    }

    /** Runs one line; an empty one does nothing. */
    void run(String line) throws InterruptedException {
        List<String> words = Tokenizer.of(line);
        if (!words.isEmpty()) {
            lines.add(line);
            run(words);
        }
    }

    /** Runs one command; the exit code. */
    int run(List<String> words) throws InterruptedException {
        try {
            Command command = commands.get(words.getFirst());
            if (command == null) {
                exitCode = UNKNOWN;
                output.refusal(unknown(words.getFirst()), "UNKNOWN", null);
            } else if (command.online() && connection.isClosed()) {
                output.line("Not connected");
                output.fact("error", "CLOSED");
                exitCode = 0;
            } else {
                Arguments arguments =
                        Arguments.parse(command.options(), words.subList(1, words.size()));
                exitCode = 0;
                command.action().run(new Request(command, arguments, connection, output));
                if (output.isIncomplete()) {
                    exitCode = FAILED;
                }
            }
        } catch (ShellException e) {
            exitCode = FAILED;
            output.refusal(e.getMessage(), e.code(), null);
        } catch (ClientException e) {
            exitCode = FAILED;
            output.refusal(ErrorMessages.text(e), e.code().name(), e.path());
        } catch (IOException e) {
            exitCode = FAILED;
            output.refusal(Failure.text(e), "IO", null);
        } finally {
            output.end();
        }
        return exitCode;
    }

    private String unknown(String name) {
        return attended
                ? "Command not found: " + name + "; help lists all"
                : usage() + "\nCommand not found: Command not found " + name;
    }

    /** What scripts get for an unknown command. As in ZooKeeper, it has no subtree commands. */
    private String usage() {
        StringBuilder text =
                new StringBuilder(
                        "ZooKeeper -server host:port -client-configuration properties-file cmd"
                                + " args");
        for (Command command : commands.values()) {
            if (!SubtreeCommands.ALL.contains(command)) {
                text.append("\n\t").append(command.synopsis());
            }
        }
        return text.toString();
    }

    /** The last lines with their numbers. */
    void printHistory() {
        for (int i = Math.max(0, lines.size() - REMEMBERED); i < lines.size(); i++) {
            output.line(i + " - " + lines.get(i));
        }
        output.fact("history", List.copyOf(lines));
    }

    /** Runs a line that was run before, and remembers that one in the place of this. */
    void redo(int number) throws ShellException, InterruptedException {
        if (number < 0 || number >= lines.size()) {
            throw new ShellException("Command index out of range");
        }
        List<String> words = Tokenizer.of(lines.get(number));
        if (words.getFirst().equals("redo")) {
            throw new ShellException("No redoing redos");
        }
        lines.set(lines.size() - 1, lines.get(number));
        run(words);
    }

    /** No line is run after this one. */
    void quit() {
        connection.close();
        over = true;
    }

    boolean isOver() {
        return over;
    }

    /** How many lines were run. */
    int count() {
        return lines.size();
    }
}
