package zabra.server.selfcheck.checklist;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import zabra.admin.findings.Finding;
import zabra.admin.findings.FindingKind;
import zabra.server.config.DataDirs;
import zabra.storage.FileSystemDisk;
import zabra.storage.ReplacedData;

/** Finds the saved copies of a server by their names. It does not read them. */
final class SavedCopies {

    private SavedCopies() {}

    static List<Finding> check(DataDirs dirs) throws IOException {
        List<Finding> found = new ArrayList<>();
        for (Path directory : List.of(dirs.data(), dirs.snapshotFiles())) {
            for (ReplacedData.Copy copy :
                    ReplacedData.copies(FileSystemDisk.forReading(directory))) {
                String name = dirs.data().relativize(directory.resolve(copy.name())).toString();
                found.add(
                        FindingKind.SAVED_COPY.found(
                                "The saved copy "
                                        + name
                                        + " in dataDir may hold writes that the ensemble has"
                                        + " dropped.",
                                "Delete it if you need none of these writes"
                                        + " (docs/recovery.md#saved-copies). "
                                        + comparison(name)));
            }
        }
        if (ReplacedData.isUnfinished(FileSystemDisk.forReading(dirs.snapshotFiles()))) {
            found.add(
                    FindingKind.SAVED_COPY.found(
                            "The files version-2/replacing-* may hold writes that the ensemble has"
                                    + " dropped.",
                            "The server writes a saved copy from these files. If the files stay,"
                                    + " free space in dataDir, and restart the server."));
        }
        List<String> replaced = savedByCommands(dirs.data());
        if (!replaced.isEmpty()) {
            found.add(
                    FindingKind.SAVED_COPY.found(
                            "Writes that a restore or a rescue has dropped may be in dataDir, in "
                                    + String.join(", ", replaced)
                                    + ".",
                            "Delete a saved copy when you will not go back to it"
                                    + " (docs/recovery.md#go-back). "
                                    + comparison(replaced.getLast())));
        }
        return found.isEmpty()
                ? List.of(FindingKind.SAVED_COPY.fine("No saved copy holds dropped writes."))
                : found;
    }

    private static String comparison(String copy) {
        return "To see what the tree lacks, run this on that server: zabra diff / --from zoo.cfg"
                + " --saved-copy "
                + copy;
    }

    private static List<String> savedByCommands(Path dataDir) throws IOException {
        try (Stream<Path> files = Files.list(dataDir)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.matches(DataDirs.SAVED_COPY))
                    .sorted(
                            Comparator.comparingInt(String::length)
                                    .thenComparing(Comparator.naturalOrder()))
                    .toList();
        }
    }
}
