package zabra.tools.data;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import zabra.server.config.DataDirs;
import zabra.storage.DirectoryLock;
import zabra.storage.Disk;
import zabra.storage.DurableFiles;
import zabra.storage.FileSystemDisk;

/**
 * Keeps the files of a stopped server before they are replaced, in a data directory {@code saved-N}
 * inside the dataDir. It does not read them, so they may be damaged.
 */
public final class SavedFiles {
    private static final String PREFIX = "saved-";

    /** A copy gets its number only when it is complete. */
    private static final String UNFINISHED = "saving.tmp";

    private SavedFiles() {}

    /**
     * Whether a directory has the name of a saved copy, which includes the logs if there were any.
     */
    static boolean isSaved(Path directory) {
        Path name = directory.toAbsolutePath().normalize().getFileName();
        return name != null && name.toString().matches(DataDirs.SAVED_COPY);
    }

    /** The directory with the highest number. */
    public static Optional<Path> newest(DataDirs dirs) throws IOException {
        int number = lastNumber(dirs);
        return number == 0 ? Optional.empty() : Optional.of(dirs.data().resolve(PREFIX + number));
    }

    /** The files of a saved copy; empty if there is no such copy. */
    public static Optional<Disk> open(Path copy) throws IOException {
        Path files = copy.resolve("version-2");
        FileSystemDisk.checkReachable(files);
        return Files.isDirectory(files)
                ? Optional.of(FileSystemDisk.forReading(files))
                : Optional.empty();
    }

    /** The name that the next copy gets. */
    static String nextName(DataDirs dirs) throws IOException {
        return PREFIX + (lastNumber(dirs) + 1);
    }

    private static int lastNumber(DataDirs dirs) throws IOException {
        if (!Files.isDirectory(dirs.data())) {
            return 0;
        }
        try (Stream<Path> listed = Files.list(dirs.data())) {
            return listed.map(path -> path.getFileName().toString())
                    .filter(name -> name.matches(DataDirs.SAVED_COPY))
                    .mapToInt(name -> Integer.parseInt(name.substring(PREFIX.length())))
                    .max()
                    .orElse(0);
        }
    }

    /** Returns empty if there is nothing to save. */
    static Optional<Path> save(DataDirs dirs) throws IOException {
        Set<Path> files = new TreeSet<>();
        for (Path directory : List.of(dirs.snapshotFiles(), dirs.logFiles())) {
            if (Files.isDirectory(directory)) {
                try (Stream<Path> listed = Files.list(directory)) {
                    listed.filter(file ->
                                    Files.isRegularFile(file) && !file.endsWith(DirectoryLock.NAME))
                            .forEach(files::add);
                }
            }
        }
        if (files.isEmpty()) {
            return Optional.empty();
        }
        Path unfinished = dirs.data().resolve(UNFINISHED);
        Path version = unfinished.resolve(dirs.snapshotFiles().getFileName());
        delete(version);
        try {
            copy(dirs, files, version);
        } catch (IOException e) {
            delete(version);
            throw new IOException(
                    "the old files cannot be saved in "
                            + dirs.data()
                            + ", so nothing was changed: "
                            + e.getMessage()
                            + ". Make room there, or move them away",
                    e);
        }
        Path saved = dirs.data().resolve(nextName(dirs));
        DurableFiles.rename(unfinished, saved);
        return Optional.of(saved);
    }

    private static void delete(Path version) throws IOException {
        if (!Files.isSymbolicLink(version.getParent())) {
            DirectorySwap.delete(version);
        }
        DirectorySwap.delete(version.getParent());
    }

    private static void copy(DataDirs dirs, Set<Path> files, Path version) throws IOException {
        // Copying a directory creates an empty one with the same owner and permissions. If
        // snapshots and logs have two directories, both protect the copy.
        Path first = files.iterator().next().getParent();
        Path last = files.stream().toList().getLast().getParent();
        Files.copy(first, version.getParent(), StandardCopyOption.COPY_ATTRIBUTES);
        Files.copy(last, version, StandardCopyOption.COPY_ATTRIBUTES);
        for (Path file : files) {
            linkOrCopy(file.toRealPath(), version.resolve(savedName(dirs, file, files)));
        }
        DurableFiles.sync(version);
    }

    /** If both directories have a file of one name, the one that no server reads gets a prefix. */
    private static String savedName(DataDirs dirs, Path file, Set<Path> files) {
        String name = file.getFileName().toString();
        boolean isLog = name.startsWith("log.");
        Path used = (isLog ? dirs.logFiles() : dirs.snapshotFiles()).resolve(name);
        if (file.equals(used) || !files.contains(used)) {
            return name;
        }
        return (isLog ? "dataDir-" : "dataLogDir-") + name;
    }

    private static void linkOrCopy(Path file, Path saved) throws IOException {
        try {
            Files.createLink(saved, file);
        } catch (FileSystemException | UnsupportedOperationException e) {
            Files.copy(file, saved, StandardCopyOption.COPY_ATTRIBUTES);
            DurableFiles.sync(saved);
        }
    }
}
