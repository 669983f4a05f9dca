package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The real {@code bin/zabra} in a process, with which a test talks through its pipes. */
final class RunningCommand implements AutoCloseable {
    private final Process process;
    private final BufferedReader out;
    private final BufferedReader err;

    /** Installs the script in {@code home}, and starts it with only these further variables. */
    RunningCommand(Path home, Map<String, String> variables, List<String> words)
            throws IOException {
        this(home, variables, List.of(), words);
    }

    /** The same, with a program that gets the script and the words as its last arguments. */
    RunningCommand(
            Path home, Map<String, String> variables, List<String> caller, List<String> words)
            throws IOException {
        if (Files.notExists(home.resolve("lib"))) {
            Scripts.install(home, "zabra");
            Files.createDirectory(home.resolve("lib"));
        }
        List<String> line = new ArrayList<>(caller);
        line.add(home.resolve("bin/zabra").toString());
        line.addAll(words);
        ProcessBuilder builder = new ProcessBuilder(line).directory(home.toFile());
        builder.environment().clear();
        builder.environment().put("PATH", Scripts.PATH);
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        builder.environment().put("ZABRA_JAVA_HOME", System.getProperty("java.home"));
        builder.environment().putAll(variables);
        process = builder.start();
        out = process.inputReader(StandardCharsets.UTF_8);
        err = process.errorReader(StandardCharsets.UTF_8);
    }

    String line() throws IOException {
        return out.readLine();
    }

    String errorLine() throws IOException {
        return err.readLine();
    }

    void type(String line) throws IOException {
        Writer in = process.outputWriter();
        in.write(line + "\n");
        in.flush();
    }

    void closeOutput() throws IOException {
        out.close();
    }

    void signal(String name) throws IOException, InterruptedException {
        assertThat(
                        new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid())
                                .start()
                                .waitFor())
                .isZero();
    }

    private static String rest(BufferedReader reader) {
        return reader.lines().map(line -> line + "\n").collect(Collectors.joining());
    }

    int exitCode() throws InterruptedException {
        return process.waitFor();
    }

    Run end() throws InterruptedException {
        String output = rest(out);
        String errors = rest(err);
        return new Run(exitCode(), output, errors);
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
