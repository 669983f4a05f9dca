package zabra.tools.dev;

import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The process of one server; it may be started again when it has ended. */
final class ChildServer {
    private static final int TAIL_LINES = 12;

    // What a JVM that a signal ended exits with: 128 and the signal's number.
    private static final int INTERRUPTED = 130;

    private static final int KILLED = 137;
    private static final int TERMINATED = 143;

    private final EnsembleLayout.Server server;
    private final List<String> command;
    private final boolean inherit;
    private Process process;

    /**
     * @param mainClass the main class of the zabra command
     * @param heapMegabytes of its JVM
     * @param inherit whether it writes where the parent does, not into its log
     */
    ChildServer(
            EnsembleLayout.Server server, String mainClass, int heapMegabytes, boolean inherit) {
        this.server = server;
        this.inherit = inherit;
        this.command = command(server, mainClass, heapMegabytes);
    }

    /** Uses the JVM and flags of this process, except for the heap size. */
    private static List<String> command(EnsembleLayout.Server server, String mainClass, int heap) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        List<String> more = serverFlags();
        // A JVM fails with two collectors, so the one in SERVER_JVMFLAGS wins.
        boolean collector = more.stream().anyMatch(ChildServer::choosesCollector);
        for (String flag : ManagementFactory.getRuntimeMXBean().getInputArguments()) {
            if (!flag.startsWith("-Xmx")
                    && !flag.startsWith("-XX:TieredStopAtLevel")
                    && !(collector && choosesCollector(flag))) {
                command.add(flag);
            }
        }
        command.add("-Xmx" + heap + "m");
        command.addAll(more);
        command.add("-cp");
        command.add(classPath());
        command.add(mainClass);
        command.addAll(List.of("server", "--until-eof", server.config().toString()));
        return command;
    }

    private static List<String> serverFlags() {
        String flags = System.getenv("SERVER_JVMFLAGS");
        return flags == null || flags.isBlank()
                ? List.of()
                : List.of(flags.strip().split("\\s+", -1));
    }

    private static boolean choosesCollector(String flag) {
        return flag.startsWith("-XX:+Use") && flag.endsWith("GC");
    }

    /** Absolute, for the server runs in its own directory. */
    private static String classPath() {
        List<String> entries = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            entries.add(Path.of(entry).toAbsolutePath().toString());
        }
        return String.join(File.pathSeparator, entries);
    }

    EnsembleLayout.Server server() {
        return server;
    }

    void start() throws IOException {
        File log = server.log().toFile();
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .directory(server.directory().toFile())
                        .redirectErrorStream(true)
                        .redirectInput(Redirect.PIPE)
                        .redirectOutput(inherit ? Redirect.INHERIT : Redirect.appendTo(log));
        // They would all write into one file there.
        builder.environment().remove("ZOO_LOG_DIR");
        process = builder.start();
    }

    Process process() {
        return process;
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** {@code server 2 (pid 4711)}. */
    String name() {
        return "server " + server.sid() + " (pid " + process.pid() + ")";
    }

    /** How it ended. */
    String end() {
        int code = process.exitValue();
        return code == KILLED ? "was killed" : "ended with code " + code;
    }

    /** Whether SIGINT or SIGTERM ended it. Ctrl-C reaches every process of a terminal. */
    boolean wasAskedToEnd() {
        int code = process.exitValue();
        return code == INTERRUPTED || code == TERMINATED;
    }

    /** The last lines of its log. */
    List<String> logTail() {
        return ServerFiles.tail(server.log(), TAIL_LINES);
    }

    void askToStop() {
        if (process != null) {
            process.destroy();
        }
    }

    /** Waits for the exit, and kills the process after the timeout. */
    void awaitEnd(long millis) throws InterruptedException {
        if (process != null && !process.waitFor(millis, TimeUnit.MILLISECONDS)) {
            process.destroyForcibly();
            process.waitFor();
        }
    }
}
