package zabra.cli.terminal;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import zabra.json.JsonObject;

/**
 * The option {@code --json}, and a command's output. Results go to standard output, and everything
 * else to standard error.
 */
public final class Report implements AutoCloseable {
    @Option(names = "--json", description = "Print the result as JSON, one object on each line.")
    private boolean json;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    private ProgressLine progress;

    public boolean isJson() {
        return json;
    }

    public void progress(String text) {
        if (progress == null) {
            progress = ProgressLine.on(spec.commandLine().getErr(), !json);
        }
        progress.show(text);
    }

    public void note(String line) {
        close();
        spec.commandLine().getErr().println(line);
    }

    public void warn(String line) {
        note("warning: " + line);
    }

    /** Prints a line for people. With {@code --json} it goes to standard error. */
    public void say(String line) {
        if (json) {
            note(line);
        } else {
            print(line);
        }
    }

    public void result(Supplier<JsonObject> object, Supplier<String> text) {
        print(json ? object.get().toString() : text.get());
    }

    private void print(String line) {
        close();
        spec.commandLine().getOut().println(line);
    }

    /** Fails unless the user answers yes. */
    public void confirm() throws IOException {
        note("Type yes to continue:");
        String answer =
                new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset()))
                        .readLine();
        if (answer == null || !answer.strip().matches("(?i)y|yes")) {
            throw new IOException("nothing was changed. Answer yes, or use --yes");
        }
    }

    /** Removes the progress line. */
    @Override
    public void close() {
        if (progress != null) {
            progress.clear();
            progress = null;
        }
    }
}
