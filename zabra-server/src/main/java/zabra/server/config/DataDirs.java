package zabra.server.config;

import java.io.IOException;
import java.nio.file.AccessMode;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import zabra.storage.FileAccess;
import zabra.storage.FileSystemDisk;

/**
 * The server's data directories.
 *
 * @param data {@code dataDir}, which holds {@code version-2}
 * @param log {@code dataLogDir}; the same as {@code data} unless set
 * @param autocreate whether missing directories are created ({@code datadir.autocreate})
 */
public record DataDirs(Path data, Path log, boolean autocreate) {
    /**
     * Ends the name of a directory that {@code zabra restore} has put aside, until the new one has
     * taken its place.
     */
    public static final String REPLACED = ".replaced";

    /** Matches the name of a directory in which a restore or a rescue has saved the old files. */
    public static final String SAVED_COPY = "saved-[1-9]\\d{0,8}";

    private static final String VERSION_DIR = "version-2";

    /** For paths that a user has given. Two names of one directory, such as a link, become one. */
    public static DataDirs of(Path data, Path log, boolean autocreate) {
        boolean one =
                !data.equals(log)
                        && isSame(
                                data.toAbsolutePath().resolve(VERSION_DIR),
                                log.toAbsolutePath().resolve(VERSION_DIR));
        return new DataDirs(data, one ? data : log, autocreate);
    }

    /** Directories that do not exist yet are the same if their names and their parents are. */
    private static boolean isSame(Path one, Path other) {
        try {
            if (Files.exists(one) && Files.exists(other)) {
                return Files.isSameFile(one, other);
            }
        } catch (IOException e) {
            // The first use of the directories reports that.
            return false;
        }
        return one.getParent() != null
                && one.getFileName().equals(other.getFileName())
                && isSame(one.getParent(), other.getParent());
    }

    /** The directory of the snapshots themselves. */
    public Path snapshotFiles() {
        return data.resolve(VERSION_DIR);
    }

    /** The directory of the transaction logs themselves. */
    public Path logFiles() {
        return log.resolve(VERSION_DIR);
    }

    /**
     * Creates the directories if allowed, and checks that they are writable. Idempotent.
     *
     * @throws DataDirException with what to do
     */
    public void create() throws DataDirException {
        verify();
        create(snapshotFiles(), "data");
        create(logFiles(), "txnlog");
    }

    private void create(Path dir, String what) throws DataDirException {
        try {
            if (!Files.isDirectory(dir)) {
                Files.createDirectories(dir.toAbsolutePath().getParent());
                FileAccess.createClosedDirectory(dir);
            }
        } catch (IOException e) {
            throw new DataDirException(
                    "Unable to create " + what + " directory " + dir + ": " + e, e);
        }
    }

    /** Fails as {@link #create} would, but creates nothing. */
    public void verify() throws DataDirException {
        refuseInterrupted();
        verify(snapshotFiles(), "data");
        verify(logFiles(), "txnlog");
    }

    private static Path replaced(Path dir) {
        return dir.resolveSibling(dir.getFileName() + REPLACED);
    }

    /** With the old snapshots and the new logs, a server would start without its last writes. */
    private String logsBack(Path missing) {
        return missing.equals(logFiles()) || !Files.exists(replaced(logFiles()))
                ? ""
                : "first put "
                        + replaced(logFiles())
                        + " in the place of "
                        + logFiles()
                        + ", then ";
    }

    /** Fails if a restore or a rescue was killed between its renames. No user can start then. */
    public void refuseInterrupted() throws DataDirException {
        for (Path dir : List.of(snapshotFiles(), logFiles())) {
            if (!Files.isDirectory(dir) && Files.exists(replaced(dir))) {
                throw new DataDirException(
                        dir
                                + " is missing, because zabra restore was interrupted, or zabra"
                                + " rescue: run it again. To go back to the state before, "
                                + logsBack(dir)
                                + "rename "
                                + replaced(dir).getFileName()
                                + " to "
                                + dir.getFileName());
            }
        }
    }

    private void verify(Path dir, String what) throws DataDirException {
        if (!Files.isDirectory(dir)) {
            Optional<String> link = FileSystemDisk.brokenLink(dir);
            if (link.isPresent()) {
                throw new DataDirException(
                        (autocreate ? "Unable to create " : "Missing ")
                                + what
                                + " directory "
                                + dir
                                + ": "
                                + link.get());
            }
            if (!autocreate) {
                throw new DataDirException(
                        "Missing "
                                + what
                                + " directory "
                                + dir
                                + ", automatic "
                                + what
                                + " directory creation is disabled (zookeeper.datadir.autocreate"
                                + " is false). Please create this directory manually.");
            }
            if (!FileSystemDisk.isWritableOrCreatable(dir)) {
                throw new DataDirException(
                        "Unable to create "
                                + what
                                + " directory "
                                + dir
                                + ": user "
                                + System.getProperty("user.name")
                                + " needs a writable directory above it. Under systemd, that"
                                + " directory may also have to be in ReadWritePaths of the"
                                + " service");
            }
            return;
        }
        try {
            dir.getFileSystem().provider().checkAccess(dir, AccessMode.WRITE);
        } catch (IOException e) {
            String advice =
                    e instanceof FileSystemException failure && failure.getReason() != null
                            ? failure.getReason()
                                    + ". Under systemd, add it to ReadWritePaths of the service"
                            : "give it to user " + System.getProperty("user.name");
            throw new DataDirException(
                    "Cannot write to " + what + " directory " + dir + "; " + advice, e);
        }
    }
}
