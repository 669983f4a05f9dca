package zabra.tools.data;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import zabra.server.config.ConfigException;
import zabra.server.config.ConfigReader;
import zabra.server.config.DataDirs;
import zabra.storage.DirectoryLock;
import zabra.storage.FileSystemDisk;

/**
 * Finds a server's data directories from the arguments of a command.
 *
 * @param place a zoo.cfg, or a dataDir
 * @param log the dataLogDir; null if it was not given
 */
public record DataLocation(Path place, Path log) {
    /** Whether a configuration says where the files are. */
    boolean isConfigured() {
        return Files.isRegularFile(place);
    }

    /** Whether the user or the configuration names the log directory. */
    boolean isLogGiven() {
        return log != null || isConfigured();
    }

    /**
     * @throws IOException where the configuration is wrong
     */
    DataDirs dirs() throws IOException {
        DataDirs dirs = find();
        FileSystemDisk.checkReachable(dirs.snapshotFiles());
        FileSystemDisk.checkReachable(dirs.logFiles());
        return dirs;
    }

    private DataDirs find() throws IOException {
        FileSystemDisk.checkReachable(place);
        if (!isConfigured()) {
            return new DataDirs(place, log == null ? place : log, false);
        }
        if (log != null) {
            throw new IOException(place + " says where the log is: remove --log");
        }
        try {
            return ConfigReader.ofThisProcess().readDirs(place);
        } catch (ConfigException e) {
            throw new IOException(place + " is not a valid configuration: " + e.getMessage(), e);
        }
    }

    /**
     * Fails if the server has recorded another log directory.
     *
     * @return whether the server has recorded a log directory
     */
    static boolean refuseOtherLog(DataDirs dirs) throws IOException {
        if (!Files.isDirectory(dirs.snapshotFiles())) {
            return false;
        }
        Optional<Path> noted = DirectoryLock.logs(dirs.snapshotFiles());
        if (noted.isEmpty()) {
            return false;
        }
        Path given = dirs.logFiles();
        if (!Files.isDirectory(given) || !given.toRealPath().equals(noted.get())) {
            throw new IOException(
                    "the server of "
                            + dirs.data()
                            + " keeps its transaction log in "
                            + noted.get()
                            + ", not in "
                            + given
                            + ": give --log="
                            + noted.get().getParent()
                            + ", or the server's zoo.cfg instead of the directory");
        }
        return true;
    }

    /** Whether the directory exists and has a file with this prefix. */
    public static boolean holds(Path directory, String prefix) throws IOException {
        if (!Files.isDirectory(directory)) {
            return false;
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.anyMatch(file -> file.getFileName().toString().startsWith(prefix));
        }
    }
}
