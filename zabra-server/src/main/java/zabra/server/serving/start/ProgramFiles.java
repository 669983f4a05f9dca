package zabra.server.serving.start;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import zabra.server.config.StartFiles;

/**
 * The state of the installation that this process runs: the jars, the JDK, and the JDK's
 * configuration. Two states differ if somebody has changed, added or removed one of these files.
 *
 * @param stamps the checksum of each file of the configuration, and the size and time of each other
 *     readable file
 */
public record ProgramFiles(Map<Path, String> stamps) {

    private static final int DEPTH_MAX = 5;

    /** Reads the state of this process's files. */
    public static ProgramFiles read() {
        Path java = Path.of(System.getProperty("java.home"));
        List<Path> classPath =
                Stream.of(System.getProperty("java.class.path", "").split(File.pathSeparator, -1))
                        .flatMap(ProgramFiles::path)
                        .toList();
        Stream<Path> agents =
                JvmFiles.agents(ManagementFactory.getRuntimeMXBean().getInputArguments())
                        .flatMap(ProgramFiles::path);
        // A second = in this flag makes the file replace the JDK's own.
        Stream<Path> security =
                Stream.ofNullable(System.getProperty("java.security.properties"))
                        .flatMap(name -> path(name.replaceFirst("^=?(file:)?", "")));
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
                .forEach(file -> stamp(file).ifPresent(stamp -> stamps.put(file, stamp)));
        stamps.putAll(
                StartFiles.checksums(
                        Stream.concat(below(java.resolve("conf"), DEPTH_MAX), settings)
                                .filter(Files::isRegularFile)));
        return new ProgramFiles(stamps);
    }

    /** Empty if this locale cannot encode the name. The JVM cannot open such a file either. */
    static Stream<Path> path(String name) {
        try {
            return Stream.of(Path.of(name));
        } catch (InvalidPathException e) {
            return Stream.empty();
        }
    }

    static Optional<String> stamp(Path file) {
        try {
            return Optional.of(Files.readAttributes(file, BasicFileAttributes.class))
                    .filter(found -> found.isRegularFile() && Files.isReadable(file))
                    .map(found -> found.size() + " " + found.lastModifiedTime().toMillis());
        } catch (IOException e) {
            return Optional.empty();
        }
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
