package zabra.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Set;

/**
 * Runs servers in a child process, which ends when its input closes. Each command and each answer
 * is a line of Base64.
 */
final class ChildHost extends Host {
    private static final String OK = "zabra-ok ";
    private static final String FAILED = "zabra-failed ";

    private final Process process;

    ChildHost(Path java) throws IOException {
        String classPath =
                Files.isDirectory(location())
                        ? System.getProperty("java.class.path")
                        : location().toString();
        ProcessBuilder builder =
                new ProcessBuilder(
                        java.toString(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "--sun-misc-unsafe-memory-access=allow",
                        "--enable-native-access=ALL-UNNAMED",
                        "-Djava.io.tmpdir=" + System.getProperty("java.io.tmpdir"),
                        "-cp",
                        classPath,
                        ChildHost.class.getName());
        // These hold the agents and flags of the test's own JVM.
        builder.environment()
                .keySet()
                .removeAll(Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
        process = builder.redirectErrorStream(true).start();
    }

    boolean isAlive() {
        return process.isAlive();
    }

    @Override
    synchronized String execute(String command) {
        StringBuilder output = new StringBuilder();
        try {
            process.outputWriter().append(encode(command)).append('\n').flush();
            BufferedReader answers = process.inputReader();
            for (String line = answers.readLine(); line != null; line = answers.readLine()) {
                if (line.startsWith(OK)) {
                    return decode(line.substring(OK.length()));
                }
                if (line.startsWith(FAILED)) {
                    throw new IllegalStateException(decode(line.substring(FAILED.length())));
                }
                output.append('\n').append(line);
            }
        } catch (IOException e) {
            output.append('\n').append(e);
        }
        throw new IllegalStateException("The process of the test servers has ended." + output);
    }

    /** The child process. */
    public static void main(String[] arguments) throws IOException {
        Host host = new IsolatedHost();
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String line = commands.readLine(); line != null; line = commands.readLine()) {
            try {
                System.out.println(OK + encode(host.execute(decode(line))));
            } catch (IllegalStateException e) {
                System.out.println(FAILED + encode(String.valueOf(e.getMessage())));
            }
        }
        System.exit(0);
    }

    private static String encode(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private static String decode(String line) {
        return new String(Base64.getDecoder().decode(line), UTF_8);
    }
}
