package zabra.cli.terminal;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import zabra.json.JsonObject;

/**
 * The option {@code --json}, and a command's output. Results go to standard output, and everything
 * else to standard error.
 */
public final class Report implements AutoCloseable {
    @Option(
            names = "--json",
            description = "Print results and failures as JSON, one object on each line.")
    private boolean json;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    private ProgressLine progress;

    /** Null unless the command prints its results in blocks. */
    private PrintWriter blocks;

    private final Map<String, JsonObject> failureFields = new LinkedHashMap<>();

    public boolean isJson() {
        return json;
    }

    public PrintWriter out() {
        return blocks == null ? spec.commandLine().getOut() : blocks;
    }

    /**
     * Lets the following results reach a pipe or a file in blocks, because a system call costs more
     * than a line. A note and the end of the command write the rest. A terminal still gets each
     * line at once.
     */
    public void printInBlocks() {
        if (!(out() instanceof TerminalWriter)) {
            blocks = new PrintWriter(out(), false);
        }
    }

    public PrintWriter err() {
        return spec.commandLine().getErr();
    }

    /** Where {@link #say} prints, for code that writes its own lines. */
    public PrintWriter text() {
        return json ? err() : out();
    }

    /** The words of the command line, as the user has given them. */
    public List<String> arguments() {
        return spec.commandLine().getParseResult().originalArgs();
    }

    /** The exception for wrong arguments. */
    public ParameterException usage(String message) {
        return usage(message, null);
    }

    public ParameterException usage(String message, Exception cause) {
        return new ParameterException(spec.commandLine(), message, cause);
    }

    public void progress(String text) {
        if (progress == null) {
            progress = ProgressLine.on(err(), !json);
        }
        progress.show(text);
    }

    public void note(String line) {
        close();
        err().println(line);
    }

    public void warn(String line) {
        note("warning: " + line);
    }

    /** Prints a line for people. With {@code --json} it goes to standard error. */
    public void say(String line) {
        clearProgress();
        text().println(line);
    }

    public void result(Supplier<JsonObject> object, Supplier<String> text) {
        clearProgress();
        out().println(json ? object.get() : text.get());
    }

    /** Prints a result for which people need no line, or have got their lines already. */
    public void jsonResult(JsonObject object) {
        if (json) {
            out().println(object);
        }
    }

    /** Adds a field to the JSON of the failure that follows. */
    public void addToFailure(String name, JsonObject value) {
        failureFields.put(name, value);
    }

    JsonObject json(Failure failure) {
        JsonObject object = failure.json();
        failureFields.forEach(object::put);
        return object;
    }

    /** Prints the result on standard error, because standard output has the data. */
    public void summary(JsonObject object, String text) {
        note(json ? object.toString() : text);
    }

    /** Whether a person reads the output and can answer. */
    public boolean canAsk() {
        return !json && TerminalWriter.isTerminal(0) && TerminalWriter.isTerminal(2);
    }

    /** Returns the answer, which is empty at the end of the input. */
    public String ask(String question) throws IOException {
        return ask(question, System.in);
    }

    private String ask(String question, InputStream in) throws IOException {
        note(question);
        String answer =
                new BufferedReader(new InputStreamReader(in, Charset.defaultCharset())).readLine();
        return answer == null ? "" : answer.strip();
    }

    /** Fails unless the user answers yes. */
    public void confirm() throws IOException {
        confirm(System.in);
    }

    /** The same with the answer from another input. */
    public void confirm(InputStream in) throws IOException {
        if (!ask("Type yes to continue:", in).matches("(?i)y|yes")) {
            throw new IOException("nothing was changed. Answer yes, or use --yes");
        }
    }

    /** Removes the progress line, and writes the results that wait. */
    @Override
    public void close() {
        clearProgress();
        if (blocks != null) {
            blocks.flush();
        }
    }

    private void clearProgress() {
        if (progress != null) {
            progress.clear();
            progress = null;
        }
    }
}
