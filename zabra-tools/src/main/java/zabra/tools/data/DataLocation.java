package zabra.tools.data;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import zabra.json.EditedLines;
import zabra.server.config.ConfigException;
import zabra.server.config.ConfigReader;
import zabra.server.config.DataDirs;
import zabra.server.config.ServerConfig;
import zabra.server.data.DirectoryIdentity;
import zabra.server.data.history.ShellLine;
import zabra.storage.DirectoryLock;
import zabra.storage.FileSystemDisk;
import zabra.storage.StoredHistory;

/**
 * Finds a server's data directories from the arguments of a command.
 *
 * @param place a zoo.cfg, or a dataDir
 * @param log the dataLogDir; null if it was not given
 */
public record DataLocation(Path place, Path log) {
    /** What to do if a command needs the data of a server that has none. */
    public static final String NO_DATA_ADVICE =
            "Check that the right disk is mounted. If this server has lost its data, use a server"
                    + " that has data, or a backup: docs/recovery.md";

    private static final List<String> WITHOUT_QUORUM_LOGIN =
            List.of(
                    "quorum.auth.enableSasl=false",
                    "quorum.auth.learnerRequireSasl=false",
                    "quorum.auth.serverRequireSasl=false");

    /** Whether a configuration says where the files are. */
    public boolean isConfigured() {
        return Files.isRegularFile(place);
    }

    /** The beginning of a restore for these directories. */
    public ShellLine restoreLine() {
        ShellLine line = new ShellLine("restore").add(place);
        return log == null ? line : line.add("--log", log);
    }

    /** Whether the user or the configuration names the log directory. */
    boolean isLogGiven() {
        return log != null || isConfigured();
    }

    /** Fails if the configuration is wrong. */
    public DataDirs dirs() throws IOException {
        DataDirs dirs = find();
        FileSystemDisk.checkReachable(dirs.snapshotFiles());
        FileSystemDisk.checkReachable(dirs.logFiles());
        return dirs;
    }

    /**
     * Where the dataDir of a running server may be. A relative dataDir in a zoo.cfg may be in the
     * working directory, or else beside the file.
     */
    public Set<Path> possibleDataDirs() throws IOException {
        Path data = dirs().data();
        Set<Path> candidates = new LinkedHashSet<>();
        candidates.add(data.toAbsolutePath());
        if (isConfigured()) {
            candidates.add(place.toAbsolutePath().resolveSibling(data));
        }
        return candidates;
    }

    /**
     * Refuses a directory that people take for the dataDir, and in which the server would never
     * find restored files: its version-2, and the directory of its zoo.cfg.
     */
    public void refuseMistakenDirectory() throws IOException {
        if (isConfigured()) {
            return;
        }
        DataDirs dirs = dirs();
        for (Path given : log == null ? List.of(place) : List.of(place, log)) {
            Path full = given.toAbsolutePath().normalize();
            if (full.endsWith(dirs.snapshotFiles().getFileName())
                    && !Files.exists(given.resolve(full.getFileName()))) {
                throw new IOException(
                        given
                                + " is inside a server's directory. Nothing was changed. Give the"
                                + " server's zoo.cfg, or "
                                + full.getParent());
            }
        }
        Path config = place.resolve("zoo.cfg");
        if (Files.isRegularFile(config)
                && !Files.exists(dirs.snapshotFiles())
                && !isDataDirOf(config)) {
            throw new IOException(
                    place
                            + " is not the dataDir of the zoo.cfg in it. Nothing was changed. Give "
                            + config);
        }
    }

    private boolean isDataDirOf(Path config) throws IOException {
        for (Path data : new DataLocation(config, null).possibleDataDirs()) {
            if (Files.exists(data) && Files.isSameFile(data, place)) {
                return true;
            }
        }
        return false;
    }

    private DataDirs find() throws IOException {
        FileSystemDisk.checkReachable(place);
        if (InputFile.isPipe(place)) {
            throw new IOException(
                    place + " is a pipe or a device. Give the server's zoo.cfg as a file");
        }
        if (!isConfigured()) {
            return DataDirs.of(place, log == null ? place : log, false);
        }
        if (log != null) {
            throw new IOException(place + " says where the log is: remove --log");
        }
        try {
            return ConfigReader.ofThisProcess().readDirs(place);
        } catch (ConfigException e) {
            throw invalid(e);
        }
    }

    /**
     * Fails if the server has recorded another log directory.
     *
     * @return whether the server has recorded a log directory
     */
    static boolean refuseOtherLog(DataDirs dirs) throws IOException {
        return refuseOtherLog(dirs, dirs.snapshotFiles());
    }

    /** The same with the snapshots in another place. Logs that were beside them have moved, too. */
    static boolean refuseOtherLog(DataDirs dirs, Path snapshots) throws IOException {
        if (!Files.isDirectory(snapshots)) {
            return false;
        }
        Optional<Path> noted = DirectoryLock.logs(snapshots);
        if (noted.isEmpty()) {
            return false;
        }
        Path given = dirs.logFiles().equals(dirs.snapshotFiles()) ? snapshots : dirs.logFiles();
        if (Files.notExists(given) && given.toAbsolutePath().normalize().equals(noted.get())) {
            throw new IOException(
                    "the directory of the transaction log is missing: "
                            + noted.get()
                            + ". Mount its volume. If the log is lost for good, create that"
                            + " directory, and see \"A lost log\" in docs/recovery.md");
        }
        if (!Files.isDirectory(given) || !given.toRealPath().equals(noted.get())) {
            throw new IOException(
                    "the server of "
                            + dirs.data()
                            + " keeps its transaction log in "
                            + noted.get()
                            + ", not in "
                            + dirs.logFiles()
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

    /**
     * The configuration without the logins between servers, because a command does not get the
     * server's JAAS file.
     */
    public ServerConfig config() throws IOException {
        try {
            return ConfigReader.ofThisProcess().read(place, WITHOUT_QUORUM_LOGIN).config();
        } catch (ConfigException e) {
            throw invalid(e);
        }
    }

    /** The server's {@code cluster.name}; empty if it has none. */
    public String cluster() throws IOException {
        try {
            String configured =
                    isConfigured() ? ConfigReader.ofThisProcess().readClusterName(place) : "";
            return configured.isEmpty() ? DirectoryIdentity.cluster(dirs()) : configured;
        } catch (ConfigException e) {
            throw invalid(e);
        }
    }

    /** Whether the configuration lets the servers log in to each other. */
    public boolean hasQuorumLogins() throws IOException {
        try {
            return ConfigReader.ofThisProcess().readQuorumLogins(place);
        } catch (ConfigException e) {
            throw invalid(e);
        }
    }

    private IOException invalid(ConfigException e) {
        if (isExport()) {
            return new IOException(place + " is an export. Only zabra import reads that", e);
        }
        return new IOException(place + " is not a valid configuration: " + e.getMessage(), e);
    }

    private boolean isExport() {
        if (!isConfigured()) {
            return false;
        }
        try (EditedLines lines = EditedLines.open(place)) {
            return lines.peek() == '{' && lines.next().orElse("").contains("\"zabra-export\"");
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** The snapshots and the log. */
    public StoredHistory history() throws IOException {
        DataDirs dirs = dirs();
        Optional<Path> old = new DirectorySwap(dirs).interrupted();
        if (old.isPresent()) {
            throw new IOException(
                    "zabra restore or zabra rescue was interrupted, and the old files are in "
                            + old.get()
                            + ". Run that command again, without --dry-run");
        }
        if (!holds(dirs.logFiles(), "log.")) {
            checkNothingLogged(dirs);
        }
        if (!Files.exists(dirs.snapshotFiles())) {
            FileSystemDisk.refuseBrokenLink(dirs.snapshotFiles());
            throw new NoSuchFileException(
                    dirs.snapshotFiles().toAbsolutePath().toString(),
                    null,
                    "no such directory, so this server has no data. " + NO_DATA_ADVICE);
        }
        return new StoredHistory(
                FileSystemDisk.forReading(dirs.snapshotFiles()),
                FileSystemDisk.forReading(dirs.logFiles()));
    }

    /** Refuses a directory without a log, because the log may be somewhere else. */
    private void checkNothingLogged(DataDirs dirs) throws IOException {
        if (!Files.exists(place)) {
            FileSystemDisk.refuseBrokenLink(place);
            throw new NoSuchFileException(place.toString(), null, "no such file or directory");
        }
        boolean noted = refuseOtherLog(dirs);
        if (!noted && !isLogGiven() && !SavedFiles.isSaved(dirs.data())) {
            throw new IOException(
                    dirs.logFiles()
                            + " holds no transaction log. Give the server's zoo.cfg instead of the"
                            + " directory, or its dataLogDir with --log. If the server has no"
                            + " dataLogDir and has not written anything yet, use --log="
                            + dirs.data());
        }
    }
}
