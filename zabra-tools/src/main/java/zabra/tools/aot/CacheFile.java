package zabra.tools.aot;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import zabra.storage.Processes;
import zabra.storage.UseLock;

/**
 * A cache, whose name says what it fits. {@code bin/zabra} chooses the name: a checksum of the jars
 * and of Java, then the JVM's flags for the layout of objects, then the kind. An example is {@code
 * zabra-12-34_-UseCompressedOops.jsa}.
 */
public record CacheFile(Path path) {
    /** Users may keep their own archives in the same directory. */
    private static final Pattern OURS = Pattern.compile("zabra-\\d+(-\\d+)?(_.+)?\\.(aot|jsa)");

    /** Holds the channels of {@link #keep}, because the garbage collector would close them. */
    private static final List<FileChannel> KEPT = new CopyOnWriteArrayList<>();

    /** Whether it is an AOT cache. The other kind is a class archive, which fits more flags. */
    boolean isLinked() {
        return name().endsWith(".aot");
    }

    /** The flags of a JVM that lays out its objects as this cache does. */
    List<String> layoutFlags() {
        String stem = name().substring(0, name().lastIndexOf('.'));
        return Arrays.stream(stem.split("_")).skip(1).map(flag -> "-XX:" + flag).toList();
    }

    /** A cache of the commands, for the same jars and the same Java. */
    CacheFile of(CommandCache commands) {
        return new CacheFile(path.resolveSibling(checksum(name()) + commands.ending()));
    }

    /** The same cache in another directory. */
    public CacheFile in(Path directory) {
        return new CacheFile(directory.resolve(name()));
    }

    /** Whether both belong to the same jars and the same Java. */
    public boolean hasJarsOf(CacheFile other) {
        return checksum(name()).equals(checksum(other.name()));
    }

    /**
     * Whoever can read the jars must be able to read their cache. A private directory has no jar.
     */
    Optional<Path> jarBeside() throws IOException {
        try (Stream<Path> all = Files.list(path.getParent())) {
            return all.filter(each -> each.toString().endsWith(".jar")).sorted().findFirst();
        }
    }

    /**
     * Keeps other processes from removing this cache until this process ends. Another machine or
     * container cannot see this process, and a JVM can crash if NFS loses a file that it has
     * mapped.
     */
    public void keep() {
        try {
            FileChannel channel = FileChannel.open(path);
            KEPT.add(channel);
            var _ = UseLock.isRefused(channel, true);
        } catch (IOException ignored) {
            // There is no such cache.
        }
    }

    private static boolean isKept(Path cache) {
        try (FileChannel channel = FileChannel.open(cache, StandardOpenOption.WRITE)) {
            return UseLock.isRefused(channel, false);
        } catch (IOException e) {
            return false;
        }
    }

    /** Removes the caches beside this one that belong to other jars or to another Java. */
    void removeOutdated() throws IOException {
        removeOthers(name -> !checksum(name).equals(checksum(name())));
    }

    /** Removes the caches beside this one, but not those for commands and for usual flags. */
    public void removeUnused() throws IOException {
        List<String> usual =
                List.of(
                        checksum(name()) + ".aot",
                        of(CommandCache.ZNODES).name(),
                        of(CommandCache.COMMANDS).name());
        removeOthers(name -> !usual.contains(name));
    }

    /** The cache of a running server always stays, and so does the output of its training. */
    private void removeOthers(Predicate<String> chosen) throws IOException {
        String running = commandLines();
        try (DirectoryStream<Path> all =
                Files.newDirectoryStream(path.getParent(), "zabra-*.{aot,jsa}{,.log}")) {
            for (Path each : all) {
                String name = each.getFileName().toString().replaceFirst("\\.log$", "");
                if (OURS.matcher(name).matches()
                        && !name.equals(name())
                        && chosen.test(name)
                        && !running.contains(name)
                        && !isKept(each)) {
                    Files.deleteIfExists(each);
                }
            }
        }
    }

    /** Java's own list of processes cuts long command lines. Empty without /proc. */
    private static String commandLines() {
        return ProcessHandle.allProcesses()
                .map(process -> Processes.read(process.pid(), "cmdline"))
                .collect(Collectors.joining());
    }

    private static String checksum(String name) {
        return name.replaceFirst("[_.].*", "");
    }

    private String name() {
        return path.getFileName().toString();
    }
}
