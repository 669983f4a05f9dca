package zabra.cli;

import java.io.PrintWriter;
import java.io.StringWriter;

/** The result of a {@code zabra} command that ran in this JVM, which saves the start of another. */
public record CommandInProcess(int exitCode, String output) {
    public static CommandInProcess run(String... words) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);
        return new CommandInProcess(Main.execute(out, out, false, words), text.toString());
    }
}
