package zabra.server.data;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import zabra.storage.FileAccess;
import zabra.storage.FileSystemDisk;
import zabra.storage.SnapshotReader;
import zabra.tree.DataTree;
import zabra.tree.TreeTooLargeException;

/**
 * Loads a snapshot that was uploaded to the admin server. It saves the upload in a temporary
 * directory, and verifies the whole file first.
 */
final class UploadedSnapshot {
    private static final String DIRECTORY = "sent-snapshot";
    private static final String NAME = "snapshot.0";
    private static final int HEAD = 2;

    private final Path directory;
    private final Supplier<DataTree> emptyTree;

    /**
     * @param data the server's directory
     */
    UploadedSnapshot(Path data, Supplier<DataTree> emptyTree) {
        this.directory = data.resolve(DIRECTORY);
        this.emptyTree = emptyTree;
    }

    /**
     * Loads the upload into a new tree.
     *
     * @param heapBytesMax the memory that it may take
     * @throws IOException with what is wrong with it, or with the disk
     */
    DataTree read(InputStream in, long heapBytesMax) throws IOException {
        remove();
        FileAccess.createClosedDirectory(directory);
        try {
            byte[] head = in.readNBytes(HEAD);
            if (head.length == 0) {
                throw new IOException("the request has no body; send a snapshot file in it");
            }
            String name = NAME + SnapshotReader.extension(head);
            try (OutputStream out = Files.newOutputStream(directory.resolve(name))) {
                out.write(head);
                in.transferTo(out);
            }
            return read(name, heapBytesMax);
        } finally {
            remove();
        }
    }

    private DataTree read(String name, long heapBytesMax) throws IOException {
        FileSystemDisk disk = new FileSystemDisk(directory, false);
        SnapshotReader.Summary summary;
        try {
            summary = SnapshotReader.read(disk, name, emptyTree.get().load(0, heapBytesMax));
        } catch (TreeTooLargeException e) {
            throw new IOException(
                    "the snapshot does not fit into memory beside the present data: delete znodes"
                            + " first, or give this server more memory",
                    e);
        }
        if (!summary.hasLastZxid()) {
            throw new IOException(
                    "the snapshot does not say which transaction is its last: take one with"
                            + " ZooKeeper 3.9 or Zabra");
        }
        DataTree tree = emptyTree.get();
        SnapshotReader.read(disk, name, tree.load(summary.lastZxid()));
        return tree;
    }

    private void remove() throws IOException {
        if (!Files.exists(directory)) {
            return;
        }
        try (Stream<Path> all = Files.walk(directory)) {
            List<Path> deepestFirst = all.sorted(Comparator.reverseOrder()).toList();
            for (Path path : deepestFirst) {
                Files.delete(path);
            }
        }
    }
}
