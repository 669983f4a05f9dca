package zabra.server.data;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import zabra.server.config.DataDirs;
import zabra.storage.DirectoryLock;

/**
 * The server process that uses a data directory now. Zabra locks its directories; a ZooKeeper is
 * found by the files that it has open, or by the configuration on its command line, which needs
 * Linux and its {@code /proc}. It may be missed on other systems, or if another user owns it.
 *
 * @param pid its number
 * @param arguments its command line; empty if it cannot be read
 */
public record OwnerProcess(long pid, List<String> arguments) {
    private static final Path PROCESSES = Path.of("/proc");

    /** ZooKeeper's server classes. Its other programs only read, or delete old files. */
    private static final Set<String> ZOOKEEPERS =
            Set.of(
                    "org.apache.zookeeper.server.quorum.QuorumPeerMain",
                    "org.apache.zookeeper.server.ZooKeeperServerMain");

    /** Finds a Zabra or ZooKeeper server. */
    public static Optional<OwnerProcess> of(DataDirs dirs) {
        for (Path directory : List.of(dirs.snapshotFiles(), dirs.logFiles())) {
            OptionalLong holder = holder(directory);
            if (holder.isPresent()) {
                return Optional.of(read(holder.getAsLong()));
            }
        }
        return zooKeeper(dirs);
    }

    /** A ZooKeeper, which does not see Zabra's locks. */
    static Optional<OwnerProcess> zooKeeper(DataDirs dirs) {
        if (!Files.isDirectory(PROCESSES) || !Files.isDirectory(dirs.snapshotFiles())) {
            return Optional.empty();
        }
        try (DirectoryStream<Path> all = Files.newDirectoryStream(PROCESSES, "[0-9]*")) {
            for (Path process : all) {
                OwnerProcess found = read(Long.parseLong(process.getFileName().toString()));
                if (found.isZooKeeper() && (found.hasOpen(dirs) || found.isConfiguredWith(dirs))) {
                    return Optional.of(found);
                }
            }
        } catch (IOException | DirectoryIteratorException e) {
            // Processes come and go, and some are none of our business.
        }
        return Optional.empty();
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

    private static OwnerProcess read(long pid) {
        try {
            String line =
                    Files.readString(
                            PROCESSES.resolve(pid + "/cmdline"), StandardCharsets.ISO_8859_1);
            return new OwnerProcess(pid, List.of(line.split("\0")));
        } catch (IOException e) {
            return new OwnerProcess(pid, List.of());
        }
    }

    public boolean isZooKeeper() {
        // bin/zabra also names ZooKeeper's class, for scripts that search the process list.
        return !arguments.contains("zabra.cli.Main")
                && arguments.stream().anyMatch(ZOOKEEPERS::contains);
    }

    private boolean hasOpen(DataDirs dirs) {
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(PROCESSES.resolve(pid + "/fd"))) {
            Path snapshots = dirs.snapshotFiles().toRealPath();
            Path logs = dirs.logFiles().toRealPath();
            for (Path file : files) {
                Path open = Files.readSymbolicLink(file);
                if (open.startsWith(snapshots) || open.startsWith(logs)) {
                    return true;
                }
            }
        } catch (IOException | DirectoryIteratorException e) {
            // Another user's.
        }
        return false;
    }

    /** The files that it has open for writing. Empty for another user's process. */
    public List<Path> writtenFiles() {
        Set<Path> written = new TreeSet<>();
        try (DirectoryStream<Path> links =
                Files.newDirectoryStream(PROCESSES.resolve(pid + "/fd"))) {
            for (Path link : links) {
                written(link).ifPresent(written::add);
            }
        } catch (IOException | DirectoryIteratorException e) {
            // Another user's.
        }
        return List.copyOf(written);
    }

    /** The permissions of the link say how the file was opened. */
    private static Optional<Path> written(Path link) {
        try {
            return Files.isRegularFile(link)
                            && Files.getPosixFilePermissions(link, LinkOption.NOFOLLOW_LINKS)
                                    .contains(PosixFilePermission.OWNER_WRITE)
                    ? Optional.of(Files.readSymbolicLink(link))
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty(); // The process has closed it meanwhile.
        }
    }

    /** Whether its configuration names one of the directories. */
    private boolean isConfiguredWith(DataDirs dirs) {
        try {
            Path place = Files.readSymbolicLink(PROCESSES.resolve(pid + "/cwd"));
            Path config = place.resolve(arguments.getLast());
            if (!Files.isRegularFile(config)) {
                return false;
            }
            Properties keys = new Properties();
            try (InputStream in = Files.newInputStream(config)) {
                keys.load(in);
            }
            for (String key : List.of("dataDir", "dataLogDir")) {
                Path named = place.resolve(keys.getProperty(key, "/").trim());
                if (isSame(named, dirs.data()) || isSame(named, dirs.log())) {
                    return true;
                }
            }
        } catch (IOException | IllegalArgumentException e) {
            // Another user's, or no configuration.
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

    /** For messages. */
    @Override
    public String toString() {
        return (isZooKeeper() ? "ZooKeeper" : "A Zabra server") + " (process " + pid + ")";
    }
}
