package zabra.tools.data;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import zabra.server.config.DataDirs;
import zabra.storage.DirectoryLock;
import zabra.storage.DurableFiles;
import zabra.storage.FileAccess;
import zabra.storage.FileSystemDisk;

/**
 * Replaces the old files of a server by new ones, in its dataDir and its dataLogDir together.
 *
 * <p>After a crash there is the old state, or the new one, or a directory with {@code
 * version-2.replaced} but without {@code version-2}. In the last case no server starts ({@link
 * DataDirs#create}), and {@link #putBack} restores the old state.
 */
public final class DirectorySwap {
    private static final String INCOMING = ".restoring";

    private final DataDirs dirs;

    /** The snapshots' directory first, then the logs' where that is another. */
    private final List<Path> versions;

    DirectorySwap(DataDirs dirs) {
        this.dirs = dirs;
        versions = Stream.of(dirs.snapshotFiles(), dirs.logFiles()).distinct().toList();
    }

    List<Path> directories() {
        return versions;
    }

    /** A swap would put a directory in the place of the link, and so move the server's files. */
    void refuseLinks() throws IOException {
        for (Path version : versions) {
            if (Files.isSymbolicLink(version)) {
                throw new IOException(
                        version
                                + " is a symbolic link to "
                                + Files.readSymbolicLink(version)
                                + ", and the new files would not be there. Nothing was changed."
                                + " Put the files into a real directory version-2 on that disk, and"
                                + " set dataDir or dataLogDir to its parent. A new dataDir also"
                                + " needs the file myid");
            }
        }
    }

    /** A directory of old files that has no new one in its place, because an attempt was killed. */
    Optional<Path> interrupted() {
        return versions.stream()
                .filter(version -> !Files.exists(version))
                .map(DirectorySwap::old)
                .filter(Files::exists)
                .findFirst();
    }

    /**
     * Undoes an {@link #interrupted} attempt. The snapshots come last, because their place shows
     * that all is back.
     */
    void putBack() throws IOException {
        boolean all = !Files.exists(dirs.snapshotFiles());
        for (Path version : versions.reversed()) {
            if (Files.exists(old(version)) && (all || !Files.exists(version))) {
                refuseUsed(version);
                delete(version);
                DurableFiles.rename(old(version), version);
            }
        }
    }

    /** The new logs of a killed attempt have no lock file, because no server has run on them. */
    private void refuseUsed(Path logs) throws IOException {
        if (Files.exists(logs.resolve(DirectoryLock.NAME))) {
            throw new IOException(
                    dirs.snapshotFiles()
                            + " is missing, but a server has used "
                            + logs
                            + " since the last restore. Nothing was changed. Move the older files"
                            + " of that restore away: "
                            + old(dirs.snapshotFiles())
                            + " and "
                            + old(logs));
        }
    }

    /** Removes what an earlier attempt left. It must not be {@link #interrupted}. */
    void removeLeftovers() throws IOException {
        for (Path version : versions) {
            delete(incoming(version));
            delete(old(version));
            // Old files that came back would look like those of an interrupted attempt.
            DurableFiles.sync(version.toAbsolutePath().getParent());
        }
    }

    /** Where the new snapshot is to be written. */
    FileSystemDisk snapshots() throws IOException {
        return create(dirs.snapshotFiles());
    }

    /** Where the new log is to be written. */
    FileSystemDisk logs() throws IOException {
        return create(dirs.logFiles());
    }

    /** The new files stay private until they get the modes of the old ones. */
    private static FileSystemDisk create(Path version) throws IOException {
        FileSystemDisk disk = new FileSystemDisk(incoming(version), true);
        if (Files.exists(version)) {
            FileAccess.makePrivate(incoming(version));
        }
        return disk;
    }

    /** Deletes the new files. */
    void abort() throws IOException {
        for (Path version : versions) {
            delete(incoming(version));
        }
    }

    /** Replaces the old files. The new files must be complete and durable. */
    void finish() throws IOException {
        for (Path version : versions) {
            if (!Files.exists(version)) {
                // An empty directory is an old state, too, to which a later attempt can go back.
                FileAccess.copyOwner(
                        version.getParent(), FileAccess.createClosedDirectory(version));
            }
            keepAccess(version);
        }
        for (Path version : versions) {
            DurableFiles.rename(version, old(version));
        }
        // Move the snapshots last, because no server starts without them.
        for (Path version : versions.reversed()) {
            DurableFiles.rename(incoming(version), version);
        }
        removeLeftovers();
    }

    /** New files get the group and mode of the newest snapshot or log, and the server's user. */
    private static void keepAccess(Path version) throws IOException {
        Optional<Path> model = newestFile(version);
        Path owner = ownedByServer(version);
        for (Path file : list(incoming(version))) {
            if (model.isPresent()) {
                FileAccess.copy(model.get(), file);
                FileAccess.copyUser(owner, file);
            } else {
                FileAccess.copyOwner(owner, file);
            }
            DurableFiles.sync(file);
        }
        FileAccess.copy(version, incoming(version));
    }

    /**
     * The directory, or a file in it, whose owner runs the server. A server writes into a directory
     * of root through its group.
     */
    static Path ownedByServer(Path version) throws IOException {
        return FileAccess.belongsToRoot(version) ? newestFile(version).orElse(version) : version;
    }

    private static Optional<Path> newestFile(Path version) throws IOException {
        Path newest = null;
        for (Path file : list(version)) {
            if (Files.isRegularFile(file)
                    && file.getFileName().toString().matches("(snapshot|log)\\..*")
                    && (newest == null || modified(file) > modified(newest))) {
                newest = file;
            }
        }
        return Optional.ofNullable(newest);
    }

    private static long modified(Path file) throws IOException {
        return Files.getLastModifiedTime(file).toMillis();
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }

    private static Path incoming(Path version) {
        return version.resolveSibling(version.getFileName() + INCOMING);
    }

    private static Path old(Path version) {
        return version.resolveSibling(version.getFileName() + DataDirs.REPLACED);
    }

    /** Deletes a directory with its files. Of a symbolic link, it deletes only the link. */
    public static void delete(Path directory) throws IOException {
        if (!Files.exists(directory, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        if (!Files.isSymbolicLink(directory)) {
            for (Path file : list(directory)) {
                Files.delete(file);
            }
        }
        Files.delete(directory);
    }
}
