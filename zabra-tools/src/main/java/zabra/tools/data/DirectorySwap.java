package zabra.tools.data;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import zabra.server.config.DataDirs;
import zabra.storage.DurableFiles;
import zabra.storage.FileSystemDisk;

/**
 * Replaces the old files of a server by new ones, in its dataDir and its dataLogDir together.
 *
 * <p>After a crash there is the old state, or the new one, or a directory with {@code
 * version-2.replaced} but without {@code version-2}. In the last case no server starts ({@link
 * DataDirs#create}), and the next {@link #begin} restores the old state.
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

    /** Removes what an earlier attempt left. */
    void begin() throws IOException {
        boolean interrupted =
                !Files.exists(dirs.snapshotFiles()) && Files.exists(old(dirs.snapshotFiles()));
        for (Path version : versions) {
            delete(incoming(version));
            if (interrupted && Files.exists(old(version))) {
                delete(version);
                DurableFiles.rename(old(version), version);
            }
            delete(old(version));
        }
    }

    /** Where the new snapshot is to be written. */
    FileSystemDisk snapshots() throws IOException {
        return new FileSystemDisk(incoming(dirs.snapshotFiles()), true);
    }

    /** Where the new log is to be written. */
    FileSystemDisk logs() throws IOException {
        return new FileSystemDisk(incoming(dirs.logFiles()), true);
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
            keepOwner(version);
        }
        for (Path version : versions) {
            if (Files.exists(version)) {
                DurableFiles.rename(version, old(version));
            }
        }
        // Move the snapshots last, because no server starts without them.
        for (Path version : versions.reversed()) {
            DurableFiles.rename(incoming(version), version);
        }
        for (Path version : versions) {
            delete(old(version));
        }
    }

    private static void keepOwner(Path version) throws IOException {
        Path model = Files.exists(version) ? version : version.getParent();
        try (Stream<Path> files = Files.walk(incoming(version))) {
            for (Path file : files.toList().reversed()) {
                FileOwner.copy(model, file);
            }
        }
    }

    private static Path incoming(Path version) {
        return version.resolveSibling(version.getFileName() + INCOMING);
    }

    private static Path old(Path version) {
        return version.resolveSibling(version.getFileName() + DataDirs.REPLACED);
    }

    public static void delete(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return;
        }
        List<Path> files;
        try (Stream<Path> listed = Files.list(directory)) {
            files = listed.toList();
        }
        for (Path file : files) {
            Files.delete(file);
        }
        Files.delete(directory);
    }
}
