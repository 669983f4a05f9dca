package zabra.server.data;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import zabra.peer.Peer;
import zabra.protocol.snapshot.StateImage;
import zabra.protocol.snapshot.StateVisitor;
import zabra.server.config.ServerConfig;
import zabra.server.run.ReplicaQueries;
import zabra.storage.FileSystemDisk;
import zabra.storage.SnapshotReader;
import zabra.storage.StorageException;
import zabra.tree.DataTree;
import zabra.tree.EnsembleId;

/** Takes snapshots of a running server, and restores them. */
public final class AdminSnapshots {
    private static final String CHANGED = "the history was changed meanwhile: try again";

    private final Peer peer;
    private final ServerStorage disks;
    private final DataFiles files;
    private final ReplicaQueries replica;
    private final UploadedSnapshot sent;
    private final boolean alone;

    public AdminSnapshots(ServerConfig config, Peer peer, ServerStorage disks, DataFiles files) {
        this.files = files;
        this.peer = peer;
        this.disks = disks;
        this.replica = new ReplicaQueries(peer.replica());
        this.sent = new UploadedSnapshot(config.dirs().data(), disks::emptyTree);
        this.alone = config.ensemble().isEmpty();
    }

    private record Begun(long zxid, CompletableFuture<Long> written) {}

    /** A snapshot file, with the zxid of its last transaction. */
    public record Taken(long zxid, Path file, long bytes) {}

    /** Writes a snapshot now. */
    public Taken take() throws IOException {
        Begun begun =
                replica.ask(() -> {
                    if (peer.tree().isUnloaded()) {
                        return new Begun(0, CompletableFuture.completedFuture(-1L));
                    }
                    StateImage image = peer.tree().image();
                    return new Begun(image.lastZxid(), disks.snapshots().saveAsked(image));
                });
        long bytes = await(begun.written());
        if (bytes < 0) {
            throw new IOException(CHANGED);
        }
        // The caller may ask for the last snapshot next.
        files.snapshots().measure();
        return new Taken(begun.zxid(), disks.snapshotFile(begun.zxid()), bytes);
    }

    /** Shows the content of a snapshot to the visitor. */
    public static void visit(Taken snapshot, StateVisitor visitor) throws IOException {
        Path file = snapshot.file();
        try {
            SnapshotReader.read(
                    FileSystemDisk.forReading(file.getParent()),
                    file.getFileName().toString(),
                    visitor);
        } catch (StorageException e) {
            throw new IOException("the snapshot is damaged: " + e.getMessage(), e);
        }
    }

    /** Shows the present tree to the visitor, on the calling thread. */
    public void visitTree(StateVisitor visitor) throws IOException {
        StateImage image =
                replica.ask(() ->
                                Optional.of(peer.tree())
                                        .filter(tree -> !tree.isUnloaded())
                                        .map(DataTree::image))
                        .orElseThrow(() -> new IOException(CHANGED));
        image.accept(visitor);
    }

    /**
     * Replaces all data by the snapshot, and returns its last zxid. A damaged one changes nothing.
     */
    public synchronized long restore(InputStream snapshot) throws IOException {
        if (!alone) {
            throw new IOException(
                    "this server is a member of an ensemble, whose servers have one history: stop"
                            + " them all, and run zabra restore with the same backup on each");
        }
        DataTree state;
        try {
            state = sent.read(snapshot, peer.budget().freeBytes());
        } catch (StorageException e) {
            throw new IOException("the snapshot is damaged: " + e.getMessage(), e);
        }
        state.forgetEnsemble();
        if (EnsembleId.named(state) != EnsembleId.NONE) {
            // A copy must not keep the id of its original.
            long own = replica.ask(() -> EnsembleId.named(peer.tree()));
            if (own != EnsembleId.named(state)) {
                EnsembleId.propose(state, EnsembleId.NONE);
            }
        }
        long zxid = state.lastZxid();
        await(peer.replica().restoration().begin(state));
        files.snapshots().measure();
        files.log().measure();
        return zxid;
    }

    private static <T> T await(CompletableFuture<T> result) throws IOException {
        try {
            return result.get();
        } catch (ExecutionException e) {
            throw new IOException(e.getCause().getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw (IOException) new InterruptedIOException("waiting for the disk").initCause(e);
        }
    }
}
