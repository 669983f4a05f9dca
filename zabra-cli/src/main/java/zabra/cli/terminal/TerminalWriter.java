package zabra.cli.terminal;

import java.io.Console;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import zabra.protocol.Printable;
import zabra.storage.Processes;

/**
 * The standard output or the standard error of a command, if that is a terminal. It escapes
 * invisible characters, and control characters except tabs and line breaks, because commands print
 * what other clients wrote. Pipes and files get the text unchanged.
 */
public final class TerminalWriter extends PrintWriter {
    private final PrintWriter terminal;

    public TerminalWriter(PrintWriter terminal) {
        super(terminal, true);
        this.terminal = terminal;
    }

    /** Where a command prints its own escape codes. The caller escapes the text between them. */
    public static PrintWriter forCodes(PrintWriter out) {
        return out instanceof TerminalWriter writer ? writer.terminal : out;
    }

    /** Whether standard output (1) or standard error (2) is a terminal. */
    // Since JDK 25 the console is null again if there is no terminal.
    @SuppressWarnings("SystemConsoleNull")
    public static boolean isTerminal(int descriptor) {
        Path descriptors = Processes.directory(Processes.SELF).resolve("fd");
        if (!Files.isDirectory(descriptors)) {
            Console console = System.console();
            return descriptor == 1 && console != null && console.isTerminal();
        }
        try {
            String target =
                    descriptors.resolve(Integer.toString(descriptor)).toRealPath().toString();
            return target.startsWith("/dev/pts/")
                    || target.startsWith("/dev/tty")
                    || target.equals("/dev/console");
        } catch (IOException e) {
            return false;
        }
    }

    /** Keeps {@code text} in one line, if {@code out} is a terminal. */
    public static String oneLine(PrintWriter out, String text) {
        return out instanceof TerminalWriter ? Printable.line(text) : text;
    }

    @Override
    public void write(String text, int offset, int length) {
        String shown = Printable.lines(text.substring(offset, offset + length));
        super.write(shown, 0, shown.length());
    }

    @Override
    public void write(char[] text, int offset, int length) {
        write(new String(text, offset, length));
    }

    @Override
    public void write(int c) {
        write(String.valueOf((char) c));
    }
}
