package zabra.interop.server;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * An archive of the classes that a server loads. These tests start hundreds of processes, and each
 * needs a third less CPU time to start with it. Thread-safe.
 */
final class SharedClasses {
    private static final Path DIRECTORY = Path.of("target", "shared-classes").toAbsolutePath();
    private static final Duration START_PATIENCE = Duration.ofSeconds(60);
    private static final int END_SECONDS = 60;

    private static final Map<ServerKind, List<String>> FLAGS = new EnumMap<>(ServerKind.class);

    private SharedClasses() {}

    /** What a process of this product gets; nothing where classes are not in jars. */
    static synchronized List<String> flags(ServerKind kind, String classPath) {
        return FLAGS.computeIfAbsent(kind, _ -> find(kind, classPath));
    }

    private static List<String> find(ServerKind kind, String classPath) {
        try {
            StringBuilder jars = new StringBuilder();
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
            if (!Files.exists(archive)) {
                make(kind, classPath, archive);
            }
            // --enable-native-access costs a part of what is gained, and a message.
            return List.of("-XX:SharedArchiveFile=" + archive, "-Xlog:cds=off");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * The Java machine writes the archive when a server ends: here one that is its own ensemble.
     */
    private static void make(ServerKind kind, String classPath, Path archive) throws IOException {
        Path home = Files.createTempDirectory(Files.createDirectories(DIRECTORY), "training");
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
                        standaloneEnabled=false
                        reconfigEnabled=true
                        initLimit=10
                        syncLimit=10
                        server.1=127.0.0.1:%d:%d:participant;127.0.0.1:%d
                        """
                                .formatted(home, ports.get(0), ports.get(1), ports.get(2)));
        List<String> flags = new ArrayList<>(JavaCommand.LIGHT_FLAGS);
        flags.add("-XX:ArchiveClassesAtExit=" + made);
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
        // Another JVM may have made it meanwhile.
        Files.move(made, archive, StandardCopyOption.ATOMIC_MOVE);
    }
}
