package zabra.cli.shell;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.DefaultParser;
import org.jline.reader.impl.LineReaderImpl;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import zabra.cli.terminal.TextEncoding;

/**
 * Asks somebody at a terminal for commands, with history and completion. Ctrl-C gives up a line or
 * a command, Ctrl-D leaves.
 */
final class Prompt {
    /** Complains with a stack trace after each line where the history cannot be written. */
    private static final Logger JLINE = Logger.getLogger("org.jline");

    private final Shell shell;
    private final Connection connection;
    private final Output output;
    private final Path history;

    /**
     * @param history the file that keeps earlier lines
     */
    Prompt(Shell shell, Connection connection, Output output, Path history) {
        this.shell = shell;
        this.connection = connection;
        this.output = output;
        this.history = history;
    }

    /** At the terminal of this process. */
    void run() throws IOException {
        Charset charset = TextEncoding.ofProcess().charset();
        try (Terminal terminal =
                TerminalBuilder.builder()
                        .system(true)
                        .encoding(charset)
                        .stdinEncoding(charset)
                        .stdoutEncoding(charset)
                        .build()) {
            run(terminal);
        }
    }

    /** Until somebody leaves. */
    void run(Terminal terminal) {
        JLINE.setLevel(Level.OFF);
        // Some container engines give a terminal no size, and JLine would then show no line.
        if (terminal.getSize().getColumns() == 0 || terminal.getSize().getRows() == 0) {
            terminal.setSize(Size.of(80, 24));
        }
        LineReaderImpl reader = reader(terminal);
        Thread running = Thread.currentThread();
        terminal.handle(Terminal.Signal.INT, _ -> running.interrupt());
        while (!shell.isOver()) {
            String line;
            output.typing(event -> {
                // It may say that the connection was lost, or that there is one again.
                reader.setPrompt(text());
                reader.printAbove(event);
            });
            try {
                line = reader.readLine(text());
            } catch (UserInterruptException e) {
                continue;
            } catch (EndOfFileException e) {
                return;
            } finally {
                output.typing(null);
            }
            if (line.indexOf(TextEncoding.UNDECODED) >= 0) {
                output.note(TextEncoding.invalid("this line", terminal.encoding().name()));
            } else {
                run(line);
            }
        }
    }

    private void run(String line) {
        // A Ctrl-C that came late was for the line before.
        Thread.interrupted();
        try {
            shell.run(line);
        } catch (InterruptedException e) {
            output.note("Cancelled, but the server may have done it");
        }
    }

    private LineReaderImpl reader(Terminal terminal) {
        // The shell's words know no escapes.
        DefaultParser parser = new DefaultParser().escapeChars(null);
        parser.setEofOnUnclosedQuote(false);
        LineReader reader =
                LineReaderBuilder.builder()
                        .terminal(terminal)
                        .appName("zabra")
                        .parser(parser)
                        .completer(new WordCompleter(shell, connection))
                        .variable(LineReader.HISTORY_FILE, history)
                        // Secrets are not for files.
                        .variable(LineReader.HISTORY_IGNORE, "*addauth *")
                        // An exclamation mark is data.
                        .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
                        // A second Tab would put the first of several paths into the line, where
                        // Enter may delete it.
                        .option(LineReader.Option.AUTO_MENU, false)
                        // Each pasted line is a command of its own.
                        .option(LineReader.Option.BRACKETED_PASTE, false)
                        .build();
        // Only the class can change the prompt of a line that is being typed.
        return (LineReaderImpl) reader;
    }

    private String text() {
        String state = connection.state();
        Colour colour = state.startsWith("CONNECTED") ? Colour.GREEN : Colour.YELLOW;
        return "[zk: "
                + connection.servers()
                + "("
                + output.paint(colour, state)
                + ") "
                + shell.count()
                + "] ";
    }
}
