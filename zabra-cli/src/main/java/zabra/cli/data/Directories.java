package zabra.cli.data;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import zabra.server.config.ConfigException;
import zabra.server.config.ConfigReader;
import zabra.server.config.DataDirs;
import zabra.storage.DirectoryLock;

/** Where a server's files are: as its configuration says, or as the command line does. */
final class Directories {
    @Parameters(
            paramLabel = "zoo.cfg|DATADIR",
            description = "The server's configuration, or only its dataDir.")
    private Path place;

    @Option(
            names = "--log",
            paramLabel = "DATALOGDIR",
            description = "The server's dataLogDir. Not needed with a zoo.cfg.")
    private Path log;

    /** Whether a configuration says where the files are. */
    boolean isConfigured() {
        return Files.isRegularFile(place);
    }

    /** Whether somebody said where the transaction log is, and it is not only guessed. */
    boolean isLogGiven() {
        return log != null || isConfigured();
    }

    /**
     * @throws IOException where the configuration is wrong
     */
    DataDirs dirs() throws IOException {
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
     * Refuses a directory for the log where the server has noted that it keeps the log in another.
     *
     * @return whether it has noted anything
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

    /** Whether a directory has files whose names begin so; false where there is no directory. */
    static boolean holds(Path directory, String prefix) throws IOException {
        if (!Files.isDirectory(directory)) {
            return false;
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.anyMatch(file -> file.getFileName().toString().startsWith(prefix));
        }
    }
}
