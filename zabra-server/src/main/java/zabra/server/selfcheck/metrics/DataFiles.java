package zabra.server.selfcheck.metrics;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import zabra.server.telemetry.status.ServerStatus.SnapshotFile;

/** Reads the size of a data directory and its newest snapshot from the directory listing. */
final class DataFiles {
    private static final Pattern NAME =
            Pattern.compile("snapshot\\.([0-9a-f]{1,16})(\\.gz|\\.snappy)?");

    private DataFiles() {}

    static Optional<SnapshotFile> newestSnapshot(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.flatMap(file -> snapshot(file).stream())
                    .max(Comparator.comparingLong(SnapshotFile::zxid));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static Optional<SnapshotFile> snapshot(Path file) {
        Matcher name = NAME.matcher(file.getFileName().toString());
        if (!name.matches()) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    new SnapshotFile(
                            Long.parseUnsignedLong(name.group(1), 16),
                            Files.getLastModifiedTime(file).toMillis() / 1000));
        } catch (IOException e) {
            // Purged meanwhile.
            return Optional.empty();
        }
    }

    /** The bytes of the files directly in a directory; -1 if it cannot be read. */
    static long size(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.mapToLong(DataFiles::fileSize).sum();
        } catch (IOException | UncheckedIOException e) {
            return -1;
        }
    }

    /** 0 for a file that was purged after the listing. */
    private static long fileSize(Path file) {
        try {
            return Files.size(file);
        } catch (NoSuchFileException e) {
            return 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
