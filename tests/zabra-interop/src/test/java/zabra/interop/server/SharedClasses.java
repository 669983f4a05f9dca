package zabra.interop.server;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import zabra.fixtures.OwnPorts;
import zabra.interop.wire.RawClient;
import zabra.interop.wire.Request;
import zabra.protocol.OpCode;

/**
 * An AOT cache of the classes that a server loads. These tests start hundreds of processes, and
 * each needs half the CPU time to start with it. Thread-safe.
 */
public final class SharedClasses {
    private static final Path DIRECTORY = Path.of("target", "shared-classes").toAbsolutePath();
    private static final Duration START_PATIENCE = Duration.ofSeconds(60);
    private static final int END_SECONDS = 300;
    private static final int SESSION_MILLIS = 30_000;

    private static final Map<ServerKind, List<String>> FLAGS = new EnumMap<>(ServerKind.class);

    private SharedClasses() {}

    /** What a process of this product gets; nothing where classes are not in jars. */
    static synchronized List<String> flags(ServerKind kind, String classPath) {
        return FLAGS.computeIfAbsent(kind, _ -> find(kind, classPath));
    }

    /** Make a JVM write a cache at its end: only of classes, as {@code zabra aot} does. */
    public static List<String> trainingFlags(Path cache) {
        return List.of(
                "-XX:AOTCacheOutput=" + cache,
                "-XX:+IgnoreUnrecognizedVMOptions",
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-AOTRecordTraining",
                "-XX:-AOTAdapterCaching",
                "-XX:-AOTStubCaching");
    }

    private static List<String> find(ServerKind kind, String classPath) {
        try {
            StringBuilder jars = new StringBuilder(Runtime.version().toString());
            for (String entry : List.of(classPath.split(File.pathSeparator))) {
                Path jar = Path.of(entry);
                if (Files.isDirectory(jar)) {
                    return List.of();
                }
                if (Files.exists(jar)) {
                    jars.append(jar).append(Files.getLastModifiedTime(jar));
                }
            }
            Path archive =
                    DIRECTORY.resolve(kind + "-" + Integer.toHexString(jars.toString().hashCode()));
            // Another JVM of the tests may need it at the same time.
            Path lock = Files.createDirectories(DIRECTORY).resolve(kind + ".lock");
            try (FileChannel channel = FileChannel.open(lock, CREATE, WRITE);
                    FileLock _ = channel.lock()) {
                if (!Files.exists(archive)) {
                    make(kind, classPath, archive);
                }
            }
            return List.of("-XX:AOTCache=" + archive, "-Xlog:aot*=off", "-Xlog:cds*=off");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * The Java machine writes the archive when a server ends: here one that is its own ensemble.
     */
    private static void make(ServerKind kind, String classPath, Path archive) throws IOException {
        Path home = Files.createTempDirectory(DIRECTORY, "training");
        Path made = home.resolve("archive");
        Path log = home.resolve("log");
        List<Integer> ports = List.of(OwnPorts.next(), OwnPorts.next(), OwnPorts.next());
        Files.writeString(home.resolve("myid"), "1\n");
        Path config =
                Files.writeString(
                        home.resolve("zoo.cfg"),
                        """
                        dataDir=%s
                        admin.enableServer=false
                        4lw.commands.whitelist=*
                        preAllocSize=256
                        standaloneEnabled=false
                        reconfigEnabled=true
                        initLimit=10
                        syncLimit=10
                        server.1=127.0.0.1:%d:%d:participant;127.0.0.1:%d
                        """
                                .formatted(home, ports.get(0), ports.get(1), ports.get(2)));
        List<String> flags = new ArrayList<>(JavaCommand.LIGHT_FLAGS);
        flags.addAll(trainingFlags(made));
        Process server =
                new ProcessBuilder(
                                JavaCommand.of(
                                        kind.mainClass(),
                                        Map.of(),
                                        256,
                                        flags,
                                        classPath,
                                        kind.arguments(config.toString())))
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
        try {
            Await.until(
                    kind + " leads; log " + log,
                    START_PATIENCE,
                    () -> FourLetterWord.ask(ports.get(2), "srvr").contains("Mode: leader"));
            use(ports.get(2));
            server.destroy();
            if (!server.waitFor(END_SECONDS, TimeUnit.SECONDS)) {
                throw new AssertionError(kind + " does not end; log " + log);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        } finally {
            server.destroyForcibly();
        }
        Files.move(made, archive, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Makes the server load what almost every test needs. */
    private static void use(int port) throws IOException {
        try (RawClient client = RawClient.connect(port, SESSION_MILLIS)) {
            client.succeed(Request.create("/znode", null, 0));
            client.succeed(Request.read(OpCode.GET_DATA, "/znode", true));
            client.succeed(Request.setData("/znode", new byte[1], -1));
            client.succeed(Request.ofPath(OpCode.GET_ACL, "/znode"));
            client.succeed(Request.read(OpCode.GET_CHILDREN, "/", false));
            client.succeed(Request.ofPath(OpCode.SYNC, "/"));
            client.succeed(Request.multi(OpCode.MULTI, List.of(Request.delete("/znode", -1))));
            client.closeSession();
        }
        FourLetterWord.monitor(port);
    }
}
