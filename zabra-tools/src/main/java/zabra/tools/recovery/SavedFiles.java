package zabra.tools.recovery;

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
import zabra.storage.DurableFiles;
import zabra.storage.FileSystemDisk;

/**
 * Keeps the files of a stopped server before they are replaced. It does not read them, so they may
 * be damaged.
 */
final class SavedFiles {
    private SavedFiles() {}

    /**
     * Makes a data directory {@code saved-N} inside the dataDir. Returns empty if there is nothing
     * to save.
     */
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
        int number = 1;
        while (Files.exists(dirs.data().resolve("saved-" + number))) {
            number++;
        }
        Path saved = dirs.data().resolve("saved-" + number);
        Path version = saved.resolve(dirs.snapshotFiles().getFileName());
        // Copying a directory creates an empty one with the same owner and permissions.
        Path model = files.iterator().next().getParent();
        Files.copy(model, saved, StandardCopyOption.COPY_ATTRIBUTES);
        Files.copy(model, version, StandardCopyOption.COPY_ATTRIBUTES);
        for (Path file : files) {
            linkOrCopy(file, version.resolve(file.getFileName()));
        }
        for (Path directory : List.of(version, saved, dirs.data())) {
            new FileSystemDisk(directory, false).syncDirectory();
        }
        return Optional.of(saved);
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
