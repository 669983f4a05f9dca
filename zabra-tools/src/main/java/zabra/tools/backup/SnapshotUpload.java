package zabra.tools.backup;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import zabra.storage.DiskFile;
import zabra.storage.StorageException;
import zabra.storage.StoredHistory;
import zabra.storage.StoredHistory.DataFile;

/** Copies a server's snapshots into a store. */
record SnapshotUpload(StoredHistory files, PieceStore store) {
    /**
     * Copies the newest intact snapshot whose zxid is above {@code after} and at most {@code upTo}.
     *
     * @return one of its pieces; empty if there is no such snapshot
     */
    Optional<Piece> newest(String series, String cluster, long after, long upTo, Instant now)
            throws IOException {
        for (DataFile snapshot : files.snapshots()) {
            if (snapshot.zxid() > after && snapshot.zxid() <= upTo) {
                try (DiskFile file = files.snapshotDisk().openForRead(snapshot.name())) {
                    long size = file.size();
                    Optional<Origin> origin = originIfIntact(snapshot, cluster);
                    // ZooKeeper writes a snapshot under its final name.
                    if (origin.isPresent() && file.size() == size) {
                        return Optional.of(upload(series, origin.get(), snapshot, file, size, now));
                    }
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Origin> originIfIntact(DataFile snapshot, String cluster) throws IOException {
        try {
            return Optional.of(Origin.ofSnapshot(files.snapshotDisk(), snapshot.name(), cluster));
        } catch (StorageException e) {
            return Optional.empty();
        }
    }

    /** The origin is stored first, so that no snapshot is without one. */
    private Piece upload(
            String series, Origin origin, DataFile snapshot, DiskFile file, long size, Instant now)
            throws IOException {
        List<Piece> pieces = new ArrayList<>();
        try {
            pieces.add(origin.write(store, series, snapshot.zxid(), now));
            for (long from = 0; from < size; from += Piece.BYTES) {
                ByteBuffer bytes = ByteBuffer.wrap(read(file, from, size));
                pieces.add(
                        store.write(
                                series, snapshot.name(), from, size, now.toEpochMilli(), bytes));
            }
        } catch (IOException e) {
            discard(pieces, e);
            throw e;
        }
        return pieces.getLast();
    }

    /** Otherwise each failed attempt would take more room in a store that is nearly full. */
    private void discard(List<Piece> pieces, IOException failure) {
        try {
            for (Piece piece : pieces.reversed()) {
                store.objects().delete(piece.key());
            }
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
    }

    /** Whether the server still has the snapshot that this piece came from. */
    boolean hasOriginal(Piece piece, long contentChecksum) throws IOException {
        try (DiskFile file = files.snapshotDisk().openForRead(piece.file())) {
            return file.size() == piece.to()
                    && Piece.checksumOf(read(file, piece.from(), piece.to())) == contentChecksum;
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    private static byte[] read(DiskFile file, long from, long size) throws IOException {
        byte[] bytes = new byte[(int) Math.min(Piece.BYTES, size - from)];
        for (int done = 0; done < bytes.length; ) {
            int count = file.read(from + done, bytes, done, bytes.length - done);
            if (count < 0) {
                throw new EOFException("the snapshot became shorter while it was copied");
            }
            done += count;
        }
        return bytes;
    }
}
