package zabra.server.data;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import zabra.server.config.DataDirs;
import zabra.storage.DirectoryLock;
import zabra.storage.Processes;
import zabra.storage.Processes.OpenFile;
import zabra.storage.StorageException;

/**
 * The server process that uses a data directory now. Zabra locks its directories. Any other process
 * counts if it has a transaction log open for writing, whatever its name: HBase, NiFi and Solr run
 * ZooKeeper inside. That search needs Linux, and {@link HiddenProcesses} says what it can miss.
 *
 * @param pid its number
 * @param arguments its command line; empty if it cannot be read
 * @param isZooKeeper false for Zabra, and true for ZooKeeper, alone or inside another program
 */
public record OwnerProcess(long pid, List<String> arguments, boolean isZooKeeper) {
    /** ZooKeeper's server classes. Its other programs only read, or delete old files. */
    private static final Set<String> ZOOKEEPERS =
            Set.of(
                    "org.apache.zookeeper.server.quorum.QuorumPeerMain",
                    "org.apache.zookeeper.server.ZooKeeperServerMain");

    private static final Pattern CLASS = Pattern.compile("(?:[a-z]\\w*\\.)++[A-Z]\\w*");

    /** A process without Zabra's lock. */
    public OwnerProcess(long pid, List<String> arguments) {
        // bin/zabra also names ZooKeeper's class, for scripts that search the process list.
        this(pid, arguments, !arguments.contains("zabra.cli.Main"));
    }

    /** Finds a server of any kind. */
    public static Optional<OwnerProcess> of(DataDirs dirs) {
        return locking(dirs).or(() -> withoutLock(dirs));
    }

    /** Finds the process that listens on a port of this machine. It may use any directory. */
    public static Optional<OwnerProcess> listeningOn(int port) {
        return Processes.listeningOn(port).map(OwnerProcess::read);
    }

    /**
     * Fails if a process uses the directory that Zabra's lock would not keep out. The caller must
     * take the lock next.
     *
     * @param log watched since the caller's first step
     * @throws StorageException that names the process
     */
    public static void refuseUnlocked(DataDirs dirs, WatchedLog log) {
        if (!isLocked(dirs)) {
            Optional<OwnerProcess> owner = withoutLock(dirs);
            if (owner.isPresent()) {
                throw refusal(dirs, owner.get().toString());
            }
            log.refuseWriter();
        }
    }

    static StorageException refusal(DataDirs dirs, String owner) {
        return new StorageException(
                StorageException.Kind.MISPLACED,
                dirs.data()
                        + ": "
                        + owner
                        + " uses this directory. Stop it first: two servers would spoil each"
                        + " other's log");
    }

    /** Whether a server or a tool of Zabra has locked one of the directories. */
    public static boolean isLocked(DataDirs dirs) {
        return locking(dirs).isPresent();
    }

    private static Optional<OwnerProcess> locking(DataDirs dirs) {
        return DataVolumes.directories(dirs).stream()
                .flatMap(directory -> holder(directory).stream().boxed())
                .findFirst()
                .map(pid -> new OwnerProcess(pid, Processes.arguments(pid), false));
    }

    private static OptionalLong holder(Path directory) {
        try {
            return Files.isDirectory(directory)
                    ? DirectoryLock.holder(directory)
                    : OptionalLong.empty();
        } catch (IOException e) {
            return OptionalLong.empty();
        }
    }

    /** A server opens its log with its first write. Until then only its command line shows it. */
    private static Optional<OwnerProcess> withoutLock(DataDirs dirs) {
        if (DataVolumes.directories(dirs).stream().noneMatch(Files::isDirectory)) {
            return Optional.empty();
        }
        return Processes.having(file -> isWrittenLog(file, dirs))
                .map(OwnerProcess::read)
                .or(() ->
                        Processes.others().stream()
                                .map(OwnerProcess::read)
                                .filter(found -> found.isZooKeeperAlone() && found.uses(dirs))
                                .findFirst());
    }

    /** The log may be in dataDir, if this configuration has another dataLogDir than the server. */
    private static boolean isWrittenLog(OpenFile file, DataDirs dirs) {
        return WatchedLog.isLog(file.name())
                && file.isWritten()
                && DataVolumes.directories(dirs).stream().anyMatch(file::isIn);
    }

    static OwnerProcess read(long pid) {
        return new OwnerProcess(pid, Processes.arguments(pid));
    }

    /** Whether it is ZooKeeper's own server, and no other program. */
    public boolean isZooKeeperAlone() {
        return isZooKeeper && arguments.stream().anyMatch(ZOOKEEPERS::contains);
    }

    /** Whether the process writes a log or holds a lock elsewhere, and has no file open here. */
    public boolean usesOnlyOtherThan(DataDirs dirs) {
        return !hasFileIn(dirs)
                && writtenFiles().stream()
                        .anyMatch(file ->
                                WatchedLog.isLog(file) || file.endsWith(DirectoryLock.NAME));
    }

    private boolean uses(DataDirs dirs) {
        return isConfiguredWith(dirs) || hasFileIn(dirs);
    }

    private boolean hasFileIn(DataDirs dirs) {
        return Processes.openFiles(pid).stream()
                .anyMatch(file -> DataVolumes.directories(dirs).stream().anyMatch(file::isIn));
    }

    /** The files that it has open for writing. Empty for another user's process. */
    public List<Path> writtenFiles() {
        return Processes.openFiles(pid).stream()
                .filter(file -> Files.isRegularFile(file.link()) && file.isWritten())
                .map(OpenFile::name)
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * Whether it has the user and the network of this process, and no unit has given it other
     * capabilities. False if Linux does not show that.
     */
    public boolean opensPortsLikeThisProcess() {
        long own = ProcessHandle.current().pid();
        try {
            return Stream.of("Uid", "CapAmb")
                            .allMatch(key ->
                                    Processes.status(pid, key).equals(Processes.status(own, key)))
                    && isSame(
                            Processes.ROOT.resolve(pid + "/ns/net"),
                            Processes.ROOT.resolve(own + "/ns/net"));
        } catch (IOException e) {
            return false;
        }
    }

    /** Leads to the file that the process finds at this path. A container has mounts of its own. */
    private Path asItSees(Path path) {
        return Processes.ROOT.resolve(pid + (path.isAbsolute() ? "/root" : "/cwd/") + path);
    }

    /** Whether its configuration names one of the directories. */
    private boolean isConfiguredWith(DataDirs dirs) {
        try {
            Path config = asItSees(Path.of(arguments.getLast()));
            return hasOneOf(namedIn(config).stream().map(this::asItSees).toList(), dirs);
        } catch (IOException | IllegalArgumentException e) {
            // Another user's, or no configuration.
            return false;
        }
    }

    /** Whether the process's zoo.cfg names only other directories. False for a relative path. */
    boolean namesOnlyOtherThan(DataDirs dirs) {
        try {
            Path config = Path.of(arguments.getLast());
            List<Path> named = config.isAbsolute() ? namedIn(config) : List.of();
            return !named.isEmpty()
                    && named.stream().allMatch(Path::isAbsolute)
                    && !hasOneOf(named, dirs);
        } catch (IOException | IllegalArgumentException e) {
            return false;
        }
    }

    /** The data directories of a zoo.cfg. */
    private static List<Path> namedIn(Path config) throws IOException {
        Properties keys = new Properties();
        if (Files.isRegularFile(config)) {
            try (InputStream in = Files.newInputStream(config)) {
                keys.load(in);
            }
        }
        return Stream.of("dataDir", "dataLogDir")
                .filter(keys::containsKey)
                .map(key -> Path.of(keys.getProperty(key).trim()))
                .toList();
    }

    private static boolean hasOneOf(List<Path> named, DataDirs dirs) throws IOException {
        for (Path each : named) {
            if (isSame(each, dirs.data()) || isSame(each, dirs.log())) {
                return true;
            }
        }
        return false;
    }

    private static boolean isSame(Path one, Path other) throws IOException {
        return Files.exists(one) && Files.exists(other) && Files.isSameFile(one, other);
    }

    /** The Java system properties that its command line sets. */
    public Properties properties() {
        Properties properties = new Properties();
        for (String word : arguments) {
            if (word.startsWith("-D")) {
                int equals = word.indexOf('=');
                properties.setProperty(
                        word.substring(2, equals < 0 ? word.length() : equals),
                        equals < 0 ? "" : word.substring(equals + 1));
            }
        }
        return properties;
    }

    /** For messages, at the start of a sentence. */
    @Override
    public String toString() {
        String name = isZooKeeperAlone() ? "ZooKeeper" : "The program " + program();
        return (isZooKeeper ? name.strip() : "A Zabra server") + " (process " + pid + ")";
    }

    /** Its jar, its main class or its file. The other arguments may contain a password. */
    private String program() {
        int jar = arguments.indexOf("-jar") + 1;
        return arguments.stream()
                .skip(jar)
                .filter(word -> jar > 0 || CLASS.matcher(word).matches())
                .findFirst()
                .or(() -> arguments.stream().findFirst())
                .map(word -> word.substring(word.lastIndexOf('/') + 1).replaceAll("[^\\w.-].*", ""))
                .orElse("");
    }
}
