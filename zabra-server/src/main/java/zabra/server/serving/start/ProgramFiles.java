package zabra.server.serving.start;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import zabra.server.config.StartFiles;

/**
 * The state of the installation that this process runs: the jars, the JDK, and the JDK's
 * configuration. Two states differ if somebody has changed, added or removed one of these files.
 *
 * @param stamps the size and time of each readable file, or the checksum of a small file
 */
public record ProgramFiles(Map<Path, String> stamps) {

    private static final int DEPTH_MAX = 5;

    /** Reads the state of this process's files. */
    public static ProgramFiles read() {
        Path java = Path.of(System.getProperty("java.home"));
        List<Path> classPath =
                Stream.of(System.getProperty("java.class.path", "").split(File.pathSeparator, -1))
                        .map(Path::of)
                        .toList();
        Stream<Path> agents =
                JvmFiles.agents(ManagementFactory.getRuntimeMXBean().getInputArguments());
        // A second = in this flag makes the file replace the JDK's own.
        Stream<Path> security =
                Stream.ofNullable(System.getProperty("java.security.properties"))
                        .map(name -> Path.of(name.replaceFirst("^=?(file:)?", "")));
        return read(java, Stream.concat(classPath.stream(), agents).toList(), security);
    }

    static ProgramFiles read(Path java, List<Path> jars, Stream<Path> settings) {
        Map<Path, String> stamps = new TreeMap<>();
        Stream.of(
                        Stream.of("bin/java", "lib/server/" + System.mapLibraryName("jvm"))
                                .map(java::resolve),
                        below(java.resolve("lib"), 1),
                        jars.stream(),
                        besideFirst(jars))
                .flatMap(Function.identity())
                .distinct()
                .map(Path::toFile)
                .filter(file -> file.isFile() && file.canRead())
                .forEach(file ->
                        stamps.put(file.toPath(), file.length() + " " + file.lastModified()));
        stamps.putAll(
                StartFiles.checksums(
                        Stream.concat(below(java.resolve("conf"), DEPTH_MAX), settings)
                                .filter(Files::isRegularFile)));
        return new ProgramFiles(stamps);
    }

    /** The scripts put each jar of the directory lib on the class path, so a new jar counts. */
    private static Stream<Path> besideFirst(List<Path> jars) {
        return jars.stream()
                .limit(1)
                .map(jar -> jar.resolveSibling(""))
                .filter(directory -> directory.endsWith("lib"))
                .flatMap(directory -> below(directory, 1))
                .filter(file -> file.toString().endsWith(".jar"));
    }

    /** The files of an unreadable directory count as removed. */
    private static Stream<Path> below(Path directory, int depth) {
        try (Stream<Path> all = Files.walk(directory, depth, FileVisitOption.FOLLOW_LINKS)) {
            return all.toList().stream();
        } catch (IOException | UncheckedIOException e) {
            return Stream.empty();
        }
    }

    /** What has happened since that earlier state, such as "FILE has vanished". */
    public List<String> changesSince(ProgramFiles earlier) {
        return Stream.concat(
                        earlier.stamps.keySet().stream()
                                .filter(file -> !stamps.containsKey(file))
                                .map(file -> file + " has vanished"),
                        StartFiles.changed(earlier.stamps, stamps).stream()
                                .map(file -> file + " has changed"))
                .toList();
    }
}
