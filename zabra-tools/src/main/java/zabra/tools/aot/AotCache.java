package zabra.tools.aot;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import zabra.bench.BenchException;
import zabra.protocol.text.Sizes;
import zabra.storage.DurableFiles;
import zabra.tools.dev.EnsembleLayout;
import zabra.tools.dev.FreePorts;
import zabra.tools.dev.ProcessEnd;
import zabra.tools.dev.ServerFiles;

/**
 * Builds a {@link CacheFile} from the classes that servers load under all kinds of request, and
 * each {@link CommandCache}.
 */
public final class AotCache {

    private static final String CACHE = "zabra.aot";
    private static final String CLASS_LIST = "classes";

    /** Only classes: no profiles and no machine code. Decision 0205 has the reasons. */
    private static final List<String> TRAINING =
            List.of(
                    // The training ends before the full compiler pays off.
                    "-XX:TieredStopAtLevel=1",
                    "-XX:+IgnoreUnrecognizedVMOptions",
                    "-XX:+UnlockDiagnosticVMOptions",
                    "-XX:-AOTRecordTraining",
                    "-XX:-AOTReplayTraining",
                    "-XX:-AOTAdapterCaching",
                    "-XX:-AOTStubCaching");

    /** A class archive is made from a list, after the training. */
    private static final List<String> LISTING =
            List.of("-XX:DumpLoadedClassList=" + CLASS_LIST, "-XX:TieredStopAtLevel=1");

    private static final List<String> DUMP =
            List.of(
                    "-Xshare:dump",
                    "-XX:SharedClassListFile=" + CLASS_LIST,
                    "-XX:SharedArchiveFile=" + CACHE);

    private static final List<String> WITHOUT = List.of("-Xshare:auto");

    private AotCache() {}

    /**
     * Starts servers with the script {@code launcher}, and writes the cache to {@code target}.
     *
     * @param flag the JVM flag that the launcher adds whenever it uses the cache; may be empty
     */
    public static void build(Path launcher, CacheFile target, String flag, PrintWriter out)
            throws IOException, InterruptedException {
        if (!Files.isWritable(target.path().getParent())) {
            throw new IOException(
                    target.path().getParent()
                            + " cannot be written. Run zabra aot as the owner of that directory");
        }
        try (TrainingDirectory files = TrainingDirectory.create()) {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> cleanUp(files), "shutdown"));
            Path directory = files.path();
            out.println("Training: running temporary servers for about 20 seconds");
            JarStamp stamp = JarStamp.ofInstallation(JarStamp.classPath());
            List<String> fitting = fitting(target, flag);
            train(
                    launcher,
                    directory,
                    joined(fitting, target.isLinked() ? recording(CACHE) : LISTING));
            if (!target.isLinked()) {
                TrainingServer.runJvm(launcher, directory, joined(fitting, DUMP));
            }
            files.append(CACHE, stamp.bytes());
            List<String> with = joined(fitting, required(CACHE));
            long withMillis = firstAnswerMillis(launcher, directory, with);
            long withoutMillis = firstAnswerMillis(launcher, directory, WITHOUT);
            trainCommands(launcher, directory, flag);
            for (CommandCache each : CommandCache.values()) {
                files.append(each.ending(), stamp.bytes());
                install(directory.resolve(each.ending()), target.of(each));
            }
            Path cache = directory.resolve(CACHE);
            install(cache, target);
            target.removeOutdated();
            for (CommandCache each : CommandCache.values()) {
                printSize(target.of(each).path(), out);
            }
            printSize(target.path(), out);
            out.printf(
                    "Time to the first answer: %d ms with the cache, %d ms without it%n",
                    withMillis, withoutMillis);
        } catch (BenchException e) {
            throw new IOException("the training failed: " + e.getMessage(), e);
        }
    }

    private static void printSize(Path cache, PrintWriter out) throws IOException {
        out.printf("%s: %s%n", cache, Sizes.text(Files.size(cache)));
    }

    /** The replacement is atomic, because a process may start meanwhile. */
    private static void install(Path cache, CacheFile target) throws IOException {
        DurableFiles.replaceLike(
                target.jarBeside().orElse(cache), target.path(), file -> Files.copy(cache, file));
    }

    private static List<String> recording(String cache) {
        return joined(List.of("-XX:AOTCacheOutput=" + cache), TRAINING);
    }

    private static void trainCommands(Path launcher, Path directory, String flag)
            throws IOException, InterruptedException {
        ServerFiles.delete(directory.resolve("data"));
        try (TrainingServer server = start(launcher, directory, WITHOUT)) {
            server.firstAnswerMillis();
            for (CommandCache each : CommandCache.values()) {
                server.runCommands(launcher, each, joined(List.of(flag), recording(each.ending())));
            }
            server.stop();
        }
    }

    /**
     * Asks a JVM without the user's flags whether it takes the cache.
     *
     * @param flag as for {@link #build}
     */
    public static boolean isIntact(Path launcher, CacheFile cache, String flag)
            throws IOException, InterruptedException {
        List<String> flags =
                joined(fitting(cache, flag), required(cache.path().getFileName().toString()));
        return TrainingServer.startsJvm(launcher, cache.path().getParent(), flags);
    }

    private static List<String> fitting(CacheFile cache, String flag) {
        return joined(cache.layoutFlags(), List.of(flag));
    }

    /** With these flags the JVM fails if it cannot use the cache. Real servers ignore the cache. */
    private static List<String> required(String cache) {
        return List.of("-XX:SharedArchiveFile=" + cache, "-Xshare:on", "-XX:+VerifySharedSpaces");
    }

    private static List<String> joined(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    private static void train(Path launcher, Path directory, List<String> recording)
            throws IOException, InterruptedException {
        try (TrainingServer server = start(launcher, directory, WITHOUT)) {
            server.firstAnswerMillis();
            TrainingLoad.fillData(server.clients());
            server.stop();
        }
        List<Integer> ports = FreePorts.find("127.0.0.1", 3, List.of());
        EnsembleLayout ensemble = EnsembleLayout.of(directory, "127.0.0.1", ports);
        ensemble.write();
        InetAddress loopback = InetAddress.getLoopbackAddress();
        List<InetSocketAddress> members =
                ports.stream().map(port -> new InetSocketAddress(loopback, port)).toList();
        List<String> flags = joined(recording, List.of(TrainedMembers.flag(ensemble)));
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
            if (code != 0) {
                throw server.failure("the training run ended with " + code);
            }
        }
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

    /** Ctrl-C would leave the servers of the training and their data. */
    private static void cleanUp(TrainingDirectory files) {
        List<ProcessHandle> servers = ProcessHandle.current().descendants().toList();
        servers.forEach(ProcessHandle::destroyForcibly);
        servers.forEach(server -> ProcessEnd.await(server, Duration.ofSeconds(10)));
        try {
            files.close();
        } catch (IOException | UncheckedIOException e) {
            System.err.println(
                    "zabra: " + files.path() + " could not be deleted: " + e.getMessage());
        }
    }
}
