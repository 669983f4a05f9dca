package zabra.tools.history;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import zabra.protocol.snapshot.EmptyVisitor;
import zabra.storage.DelegatingDisk;
import zabra.storage.Disk;
import zabra.storage.DiskFile;
import zabra.storage.FileSystemDisk;
import zabra.storage.SnapshotReader;
import zabra.storage.StoredHistory;
import zabra.tools.data.InputFile;

/** Shows some files of a directory under the names that a server would give them. */
final class SingleFiles extends DelegatingDisk {
    private final Map<String, String> realNames;

    private SingleFiles(Disk disk, Map<String, String> realNames) {
        super(disk);
        this.realNames = realNames;
    }

    /** The history in log files of one directory. */
    static StoredHistory logs(List<Path> files) throws IOException {
        FileSystemDisk disk = directoryOf(files.getFirst());
        Map<String, String> names = new TreeMap<>();
        for (Path file : files) {
            if (InputFile.needsUnpacking(file)) {
                throw new IOException(
                        file
                                + " is compressed, or is a pipe. To read several logs, unpack them"
                                + " into one directory");
            }
            if (!directoryOf(file).directory().equals(disk.directory())) {
                throw new IOException("the log files must be in one directory");
            }
            String name = file.getFileName().toString();
            String shown =
                    new StoredHistory(disk, disk)
                            .firstTxn(name)
                            .map(txn -> "log." + Long.toHexString(txn.zxid()))
                            .orElse(name);
            if (!shown.matches("log\\.\\p{XDigit}+")) {
                throw new IOException(file + " is not a transaction log");
            }
            if (names.put(shown, name) != null) {
                throw new IOException(
                        file + " begins with the same transaction as another of the files");
            }
        }
        return history(disk, names);
    }

    /** The history in one snapshot, such as the admin server sends. */
    static StoredHistory snapshot(Path file, String extension) throws IOException {
        Disk disk = directoryOf(file);
        String name = file.getFileName().toString();
        String trial = "snapshot.0" + extension;
        SnapshotReader.Summary summary =
                SnapshotReader.read(
                        new SingleFiles(disk, Map.of(trial, name)), trial, new EmptyVisitor());
        if (!summary.hasLastZxid()) {
            throw new IOException(
                    "the snapshot does not say which transaction is its last. Use its data"
                            + " directory");
        }
        return history(
                disk, Map.of("snapshot." + Long.toHexString(summary.lastZxid()) + extension, name));
    }

    private static StoredHistory history(Disk disk, Map<String, String> names) {
        Disk shown = new SingleFiles(disk, names);
        return new StoredHistory(shown, shown);
    }

    private static FileSystemDisk directoryOf(Path file) throws IOException {
        return FileSystemDisk.forReading(file.toAbsolutePath().getParent());
    }

    @Override
    public List<String> list() {
        return List.copyOf(realNames.keySet());
    }

    @Override
    public boolean exists(String name) {
        return realNames.containsKey(name);
    }

    @Override
    public DiskFile openForRead(String name) throws IOException {
        return super.openForRead(realNames.get(name));
    }

    @Override
    public String describe(String name) {
        return super.describe(realNames.getOrDefault(name, name));
    }
}
