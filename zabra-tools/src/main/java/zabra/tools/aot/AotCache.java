package zabra.tools.aot;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import zabra.bench.BenchException;
import zabra.storage.DurableFiles;
import zabra.tools.dev.EnsembleLayout;
import zabra.tools.dev.FreePorts;
import zabra.tools.dev.ProcessEnd;
import zabra.tools.dev.ServerFiles;

/** Builds the JVM's AOT cache from the classes that servers load under all kinds of request. */
public final class AotCache {

    private static final String CACHE = "zabra.aot";

    /** Only classes: no profiles and no machine code. Decision 0034 has the reasons. */
    private static final List<String> TRAINING =
            List.of(
                    "-XX:AOTCacheOutput=" + CACHE,
                    // The training ends before the full compiler pays off.
                    "-XX:TieredStopAtLevel=1",
                    "-XX:+IgnoreUnrecognizedVMOptions",
                    "-XX:+UnlockDiagnosticVMOptions",
                    "-XX:-AOTRecordTraining",
                    "-XX:-AOTReplayTraining",
                    "-XX:-AOTAdapterCaching",
                    "-XX:-AOTStubCaching");

    /**
     * For the measurement only: with AOTMode the JVM fails if it cannot use the cache. Real servers
     * ignore such a cache.
     */
    private static final String WITH = "-XX:AOTCache=" + CACHE + " -XX:AOTMode=on";

    private static final List<String> WITHOUT = List.of("-Xshare:auto");

    private AotCache() {}

    /**
     * Starts servers with the script {@code launcher}, and writes the cache to {@code target}.
     *
     * @param flag the JVM flag that the launcher adds whenever it uses the cache; may be empty
     */
    public static void build(Path launcher, Path target, String flag, PrintWriter out)
            throws IOException, InterruptedException {
        if (!Files.isWritable(target.getParent())) {
            throw new IOException(target.getParent() + " cannot be written");
        }
        Path directory = Files.createTempDirectory("zabra-aot-");
        Runtime.getRuntime().addShutdownHook(new Thread(() -> cleanUp(directory), "shutdown"));
        try {
            out.println("Training: running temporary servers for about 20 seconds");
            Path cache = train(launcher, directory, flag);
            long withMillis = firstAnswerMillis(launcher, directory, List.of(WITH, flag));
            long withoutMillis = firstAnswerMillis(launcher, directory, WITHOUT);
            install(cache, target);
            out.printf(
                    "%s: %d MB%nTime to the first answer: %d ms with the cache, %d ms without it%n",
                    target, Files.size(target) / 1_000_000, withMillis, withoutMillis);
        } catch (BenchException e) {
            throw new IOException("the training failed: " + e.getMessage(), e);
        } finally {
            delete(directory);
        }
    }

    private static Path train(Path launcher, Path directory, String flag)
            throws IOException, InterruptedException {
        try (TrainingServer server = start(launcher, directory, WITHOUT)) {
            server.firstAnswerMillis();
            TrainingLoad.fillData(server.clients());
            server.stop();
        }
        Path cache = directory.resolve(CACHE);
        List<Integer> ports = FreePorts.find("127.0.0.1", 3, List.of());
        EnsembleLayout ensemble = EnsembleLayout.of(directory, "127.0.0.1", ports);
        ensemble.write();
        InetAddress loopback = InetAddress.getLoopbackAddress();
        List<InetSocketAddress> members =
                ports.stream().map(port -> new InetSocketAddress(loopback, port)).toList();
        List<String> flags = new ArrayList<>(TRAINING);
        flags.add(flag);
        flags.add(TrainedMembers.flag(ensemble));
        try (TrainingServer server = start(launcher, directory, flags)) {
            server.firstAnswerMillis();
            TrainingLoad.runAll(List.of(server.clients()));
            for (InetSocketAddress member : members) {
                server.awaitAnswer(member);
            }
            TrainingLoad.runAll(members);
            TrainingLoad.failOver(members, new LeaderKill(server, members));
            TrainingLoad.askStatus(server.clients(), server.pages());
            int code = server.stop();
            if (code != 0 || !Files.isRegularFile(cache)) {
                throw server.failure("the training run wrote no cache, and ended with " + code);
            }
        }
        return cache;
    }

    private static long firstAnswerMillis(Path launcher, Path directory, List<String> flags)
            throws IOException, InterruptedException {
        ServerFiles.delete(directory.resolve("data"));
        try (TrainingServer server = start(launcher, directory, flags)) {
            long millis = server.firstAnswerMillis();
            server.stop();
            return millis;
        }
    }

    private static TrainingServer start(Path launcher, Path directory, List<String> flags)
            throws IOException {
        List<Integer> ports = FreePorts.find("127.0.0.1", 2, List.of());
        return TrainingServer.start(launcher, directory, ports.getFirst(), ports.getLast(), flags);
    }

    /** Replaces the cache atomically, because a server may start meanwhile. */
    private static void install(Path cache, Path target) throws IOException {
        DurableFiles.replaceLike(cache, target, out -> Files.copy(cache, out));
        try (DirectoryStream<Path> all =
                Files.newDirectoryStream(target.getParent(), "zabra-*.aot")) {
            for (Path each : all) {
                if (!each.equals(target)) {
                    Files.delete(each); // It belongs to other jars or another Java.
                }
            }
        }
    }

    /** Ctrl-C would leave the servers of the training and their data. */
    private static void cleanUp(Path directory) {
        List<ProcessHandle> servers = ProcessHandle.current().descendants().toList();
        servers.forEach(ProcessHandle::destroyForcibly);
        servers.forEach(server -> ProcessEnd.await(server, Duration.ofSeconds(10)));
        try {
            delete(directory);
        } catch (IOException | UncheckedIOException e) {
            System.err.println("zabra: " + directory + " could not be deleted: " + e.getMessage());
        }
    }

    /** After Ctrl-C, two threads call this. */
    private static synchronized void delete(Path directory) throws IOException {
        ServerFiles.delete(directory);
    }
}
