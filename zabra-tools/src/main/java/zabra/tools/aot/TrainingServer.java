package zabra.tools.aot;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import zabra.client.ClientException;
import zabra.client.ConnectString;
import zabra.client.ZabraClient;
import zabra.tools.dev.ServerFiles;

/** A temporary server process, started by the same script as a real server. */
final class TrainingServer implements AutoCloseable {
    /** Scripts find a real server by the name zoo.cfg. */
    private static final String CONFIG = "training.cfg";

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int PAUSE_MILLIS = 20;
    private static final int TAIL_LINES = 8;

    private final Process process;
    private final long begunNanos;
    private final File log;
    private final InetSocketAddress clients;
    private final InetSocketAddress pages;

    private TrainingServer(Process process, long begunNanos, File log, int clients, int pages) {
        this.process = process;
        this.begunNanos = begunNanos;
        this.log = log;
        this.clients = new InetSocketAddress(InetAddress.getLoopbackAddress(), clients);
        this.pages = new InetSocketAddress(InetAddress.getLoopbackAddress(), pages);
    }

    /**
     * Starts it in a directory, to which the flags of its JVM may refer.
     *
     * @param clients its port for clients
     * @param pages its port for probes
     */
    static TrainingServer start(
            Path launcher, Path directory, int clients, int pages, List<String> flags)
            throws IOException {
        Files.writeString(
                directory.resolve(CONFIG),
                """
                dataDir=data
                forceSync=no
                clientPort=%d
                clientPortAddress=127.0.0.1
                maxClientCnxns=0
                admin.enableServer=false
                health.port=%d
                health.address=127.0.0.1
                4lw.commands.whitelist=*
                """
                        .formatted(clients, pages));
        File log = directory.resolve("log").toFile();
        ProcessBuilder builder = command(launcher, directory, flags).redirectOutput(log);
        long begun = System.nanoTime();
        return new TrainingServer(builder.start(), begun, log, clients, pages);
    }

    /** Runs a server's JVM with flags that give it another job than the server, and waits. */
    static void runJvm(Path launcher, Path directory, List<String> flags)
            throws IOException, InterruptedException {
        run(command(launcher, directory, flags), directory.resolve("log").toFile());
    }

    /** Runs the commands of a cache against this server, in one JVM with these flags. */
    void runCommands(Path launcher, CommandCache cache, List<String> flags)
            throws IOException, InterruptedException {
        Path directory = log.toPath().getParent();
        ProcessBuilder builder = command(launcher, directory, List.of());
        builder.command(
                launcher.toString(),
                CommandCache.TRAINING,
                cache.name(),
                "127.0.0.1:" + clients.getPort());
        builder.environment().put("CLIENT_JVMFLAGS", String.join(" ", flags));
        run(builder, directory.resolve("commands.log").toFile());
    }

    private static void run(ProcessBuilder builder, File log)
            throws IOException, InterruptedException {
        Process process = builder.redirectOutput(log).start();
        try (TrainingServer jvm = new TrainingServer(process, System.nanoTime(), log, 0, 0)) {
            if (jvm.awaitEnd() != 0) {
                throw jvm.failure("the JVM ended with " + process.exitValue());
            }
        }
    }

    /** Whether a server's JVM starts with these flags. It writes no file, and runs no server. */
    static boolean startsJvm(Path launcher, Path directory, List<String> flags)
            throws IOException, InterruptedException {
        List<String> all = new ArrayList<>(flags);
        // With -version, Java would ignore the class path, which stands after these flags.
        all.add("--dry-run");
        ProcessBuilder builder = command(launcher, directory, all);
        return builder.redirectOutput(ProcessBuilder.Redirect.DISCARD).start().waitFor() == 0;
    }

    private static ProcessBuilder command(Path launcher, Path directory, List<String> flags) {
        ProcessBuilder builder =
                new ProcessBuilder(launcher.toString(), "server", CONFIG)
                        .directory(directory.toFile())
                        .redirectErrorStream(true);
        prepare(builder.environment(), flags);
        builder.environment().put("ZABRA_JAVA_HOME", System.getProperty("java.home"));
        return builder;
    }

    /**
     * Removes the real server's settings from the environment, and sets the JVM flags. Those
     * settings would give a temporary server the real one's data, ports, log, heap and agents.
     */
    static void prepare(Map<String, String> environment, List<String> flags) {
        environment.keySet().removeIf(name -> !name.matches("PATH|LANG|LC_.*|LD_LIBRARY_PATH"));
        environment.put("ZABRA_NO_BUILD", "yes");
        environment.put("ZK_SERVER_HEAP", "512");
        environment.put(
                "JVMFLAGS", "-D" + TrainedMembers.TRAINER + "=" + ProcessHandle.current().pid());
        environment.put("SERVER_JVMFLAGS", String.join(" ", flags));
    }

    InetSocketAddress clients() {
        return clients;
    }

    InetSocketAddress pages() {
        return pages;
    }

    /**
     * Waits for the first answer, and returns the milliseconds since the start.
     *
     * @throws IOException where the server ends before that, or does not come to it
     */
    long firstAnswerMillis() throws IOException, InterruptedException {
        awaitAnswer(clients);
        return (System.nanoTime() - begunNanos) / 1_000_000;
    }

    /** Waits until a client has read a znode from a server of this process. */
    void awaitAnswer(InetSocketAddress server) throws IOException, InterruptedException {
        while (true) {
            // Use a new client each time, because a client backs off between attempts.
            try (ZabraClient client =
                    ZabraClient.to(ConnectString.of(server))
                            .connectionWait(Duration.ZERO)
                            .connect()) {
                client.get("/").await();
                return;
            } catch (ClientException e) {
                if (!process.isAlive()) {
                    throw failure("the server ended with " + process.exitValue());
                }
                if (System.nanoTime() - begunNanos > TIMEOUT.toNanos()) {
                    throw failure("the server does not answer: " + e.getMessage());
                }
            }
            Thread.sleep(PAUSE_MILLIS);
        }
    }

    /** Tells the process to kill one of its {@link TrainedMembers}. */
    void killMember(int index) throws IOException {
        process.getOutputStream().write(index);
        process.getOutputStream().flush();
    }

    /** Stops the server, and returns its exit code. */
    int stop() throws IOException, InterruptedException {
        process.destroy();
        return awaitEnd();
    }

    private int awaitEnd() throws IOException, InterruptedException {
        if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            throw failure("the server does not end");
        }
        return process.exitValue();
    }

    /** An exception with the last lines of the server's log. */
    IOException failure(String what) {
        List<String> tail = ServerFiles.tail(log.toPath(), TAIL_LINES);
        return new IOException(what + (tail.isEmpty() ? "" : ":\n" + String.join("\n", tail)));
    }

    /** Ends it at once, if it has not ended. */
    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }
}
