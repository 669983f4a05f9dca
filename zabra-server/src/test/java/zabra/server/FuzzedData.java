package zabra.server;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import zabra.peer.durable.RecoveredState;
import zabra.storage.DiskFile;
import zabra.storage.Recovery;
import zabra.storage.RecoveryOptions;
import zabra.storage.SimulatedDisk;
import zabra.storage.SnapshotStream;
import zabra.storage.StorageException;
import zabra.tree.DataTree;
import zabra.tree.TreeOptions;

/**
 * What the fuzzer's targets for logs and snapshots share: their seeds, and the start of a server.
 */
final class FuzzedData {
    private FuzzedData() {}

    /** The files that Zabra and ZooKeeper have written for our tests. */
    static List<Path> files(String prefix) throws IOException {
        try (Stream<Path> all = Files.walk(Path.of("../zabra-server/src/test/resources"))) {
            return all.filter(file -> file.getFileName().toString().startsWith(prefix))
                    .sorted()
                    .toList();
        }
    }

    static byte[] seed(int first, byte[] rest) {
        return ByteBuffer.allocate(1 + rest.length).put((byte) first).put(rest).array();
    }

    static DataTree emptyTree() {
        return new DataTree(new TreeOptions(true, false, true), 1);
    }

    /**
     * Adds a file to {@code disk}, and recovers from it.
     *
     * @return false if the server would refuse to start, with a message about the file
     */
    static boolean recover(SimulatedDisk disk, String name, byte[] content) throws IOException {
        try (DiskFile file = disk.open(name)) {
            file.write(0, content, 0, content.length);
        }
        DataTree tree = emptyTree();
        try {
            new Recovery(disk, disk, RecoveryOptions.DEFAULT)
                    .recover(new RecoveredState(tree, true, _ -> {}));
        } catch (StorageException e) {
            return false;
        }
        saveAndLoad(tree);
        return true;
    }

    /** A server must be able to save what it has accepted, and to load it again. */
    static void saveAndLoad(DataTree tree) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        SnapshotStream.write(tree.image(), out);
        SnapshotStream.read(
                new ByteArrayInputStream(out.toByteArray()),
                emptyTree().load(0),
                Integer.MAX_VALUE);
    }
}
