package zabra.tools.files;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import zabra.protocol.snapshot.EmptyVisitor;
import zabra.protocol.snapshot.StateVisitor;
import zabra.storage.FileSystemDisk;
import zabra.storage.SnapshotReader;

/** Reads a snapshot file, to print it or to measure its subtrees. */
public record SnapshotFile(Path file) {
    /** Prints what ZooKeeper's zkSnapShotToolkit.sh prints, with or without the znodes' data. */
    public void print(PrintWriter out, boolean data) throws IOException {
        // The first line has the number of all that follow.
        long znodes = read(new EmptyVisitor()).znodeCount();
        SnapshotText text = new SnapshotText(out, data);
        text.begin(znodes);
        SnapshotReader.Summary read = read(text);
        text.end(read.hasLastZxid() ? read.lastZxid() : zxidOfName());
    }

    public void printJson(PrintWriter out) throws IOException {
        read(new SnapshotJson(out));
    }

    public SizeTree sizes() throws IOException {
        SizeTree sizes = new SizeTree();
        read(sizes);
        return sizes;
    }

    private SnapshotReader.Summary read(StateVisitor visitor) throws IOException {
        Path directory = file.toAbsolutePath().getParent();
        return SnapshotReader.read(
                FileSystemDisk.forReading(directory), file.getFileName().toString(), visitor);
    }

    /** Old snapshots have their last zxid only in the file name. */
    private long zxidOfName() {
        String[] parts = file.getFileName().toString().split("\\.", -1);
        try {
            return Long.parseUnsignedLong(parts[parts.length > 1 ? 1 : 0], 16);
        } catch (NumberFormatException e) {
            return 0;
        }
    }
}
