package zabra.interop.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The releases that may share an ensemble with this build, and their jars. Thread-safe. */
public final class Releases {
    /** The commit of Zabra's previous release. */
    public static final String PREVIOUS_ZABRA = "81032c22";

    /**
     * All of ZooKeeper since 3.5.5, the oldest first. Maven cannot resolve 3.8.7: it finds no
     * parent POM.
     */
    public static final List<String> ALL =
            List.of(
                    """
                    3.5.5 3.5.6 3.5.7 3.5.8 3.5.9 3.5.10
                    3.6.0 3.6.1 3.6.2 3.6.3 3.6.4
                    3.7.0 3.7.1 3.7.2
                    3.8.0 3.8.1 3.8.2 3.8.3 3.8.4 3.8.5 3.8.6 3.8.7
                    3.9.0 3.9.1 3.9.2 3.9.3 3.9.4 3.9.5 3.9.6 3.9.7
                    3.10.0
                    """
                            .split("\\s+"));

    private static final Path DIRECTORY = Path.of("target", "old-servers").toAbsolutePath();

    /** Newer versions also read a release's parent POM, and Maven finds none for 3.8.7. */
    private static final String PLUGIN = "org.apache.maven.plugins:maven-dependency-plugin:2.10";

    private Releases() {}

    /**
     * The releases that {@code -Dinterop.releases} names, as {@code 3.8.0,3.9.1} or {@code all}.
     *
     * @param usual the result without that property
     */
    public static List<String> chosen(List<String> usual) {
        return switch (System.getProperty("interop.releases", "")) {
            case "" -> usual;
            case "all" -> ALL;
            case String some -> List.of(some.split(",", -1));
        };
    }

    /**
     * The directory with that release's own jars. Maven fetches or builds them at the first use.
     */
    static synchronized Path jars(String release) {
        Path jars = DIRECTORY.resolve(release);
        try {
            // Another JVM of the tests may need them at the same time.
            Path lock = Files.createDirectories(DIRECTORY).resolve(release + ".lock");
            try (FileChannel channel = FileChannel.open(lock, CREATE, WRITE);
                    FileLock _ = channel.lock()) {
                if (!Files.isDirectory(jars)) {
                    Files.move(
                            release.equals(PREVIOUS_ZABRA) ? build(release) : fetch(release), jars);
                }
            }
            return jars;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path fetch(String release) throws IOException {
        Path fetched = Files.createTempDirectory(DIRECTORY, "fetching");
        run(
                "Maven cannot fetch ZooKeeper " + release,
                "../../bin/maven",
                "--batch-mode",
                PLUGIN + ":copy@release",
                "-Dfetched.release=" + release,
                "-Dfetched.directory=" + fetched);
        return fetched;
    }

    /** The launcher of a checkout builds the jars before it runs a command. */
    private static Path build(String commit) throws IOException {
        Path source = Files.createTempDirectory(DIRECTORY, "building");
        String archive = source.resolve("source.tar").toString();
        run(
                "This test needs a clone with the commit " + commit + ". Run git fetch --unshallow",
                "git",
                "--git-dir=../../.git",
                "archive",
                "--output=" + archive,
                commit);
        run("tar cannot unpack " + archive, "tar", "-xf", archive, "-C", source.toString());
        run("Maven cannot build " + commit, source.resolve("bin/zabra").toString(), "version");
        return source.resolve("zabra-cli/target/dist/lib");
    }

    private static void run(String problem, String... command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().remove("ZABRA_NO_BUILD");
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException(problem + ":\n" + output);
        }
    }
}
