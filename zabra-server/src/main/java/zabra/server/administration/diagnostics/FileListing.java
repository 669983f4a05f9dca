package zabra.server.administration.diagnostics;

import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import zabra.admin.operations.AdminException;
import zabra.admin.reports.Diagnostics;
import zabra.peer.port.Clock;
import zabra.server.config.DataDirs;
import zabra.server.run.SharedRead;

/** Lists the files in a server's directories. It opens none of them. Thread-safe. */
public final class FileListing {

    /** The list must fit into one reply. */
    private static final int CHARACTERS_MAX = 500_000;

    private static final int ROW_CHARACTERS = 60;

    /** Other files must not push the snapshots and logs out of the list. */
    private static final int OTHERS_MAX = 500;

    private static final int DEPTH = 3;
    private static final long TIMEOUT_MILLIS = 2_000;

    private final SharedRead<Diagnostics.FileList> listing;

    public FileListing(DataDirs dirs, Clock clock) {
        listing = new SharedRead<>(() -> new Walk().of(dirs), clock);
    }

    public Diagnostics.FileList list() throws AdminException {
        return listing.within(TIMEOUT_MILLIS)
                .join()
                .orElseThrow(() ->
                        new AdminException(
                                AdminException.Kind.FAILED, "its disk fails, or does not answer"));
    }

    private static final class Walk extends SimpleFileVisitor<Path> {

        private final Map<Path, Diagnostics.StoredFile> files = new TreeMap<>();
        private final Set<String> problems = new TreeSet<>();
        private int characters;
        private int others;

        Diagnostics.FileList of(DataDirs dirs) throws IOException {
            for (Path directory : List.of(dirs.logFiles(), dirs.data())) {
                Files.walkFileTree(
                        directory.toAbsolutePath(),
                        Set.of(FileVisitOption.FOLLOW_LINKS),
                        DEPTH,
                        this);
            }
            return new Diagnostics.FileList(List.copyOf(files.values()), List.copyOf(problems));
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (!file.getFileName().toString().matches("(log|snapshot)\\..*|.*Epoch|newestLog")
                    && ++others > OTHERS_MAX) {
                problems.add("the list has only a part of the files that are no snapshots or logs");
                return FileVisitResult.CONTINUE;
            }
            var row =
                    new Diagnostics.StoredFile(
                            file.toString(),
                            attributes.size(),
                            attributes.lastModifiedTime().toMillis());
            return files.put(file, row) == null ? count(file) : FileVisitResult.CONTINUE;
        }

        /** Only root can read the lost+found of a volume. */
        @Override
        public FileVisitResult visitFileFailed(Path file, IOException failure) {
            if (!file.endsWith("lost+found")) {
                problems.add("cannot read " + file);
            }
            return count(file);
        }

        private FileVisitResult count(Path file) {
            characters += ROW_CHARACTERS + file.toString().length();
            if (characters < CHARACTERS_MAX) {
                return FileVisitResult.CONTINUE;
            }
            problems.add("the directories have more files than the list holds");
            return FileVisitResult.TERMINATE;
        }
    }
}
