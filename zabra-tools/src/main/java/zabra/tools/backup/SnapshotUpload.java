package zabra.tools.backup;

import java.io.EOFException;
import java.io.IOException;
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
record SnapshotUpload(StoredHistory files, ObjectStore store) {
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
                        Piece record = origin.get().write(store, series, snapshot.zxid(), now);
                        return Optional.of(upload(record, snapshot.name(), file, size));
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

    /** The origin is stored first, so that no snapshot is without it. */
    private Piece upload(Piece origin, String name, DiskFile file, long size) throws IOException {
        List<Piece> pieces = new ArrayList<>(List.of(origin));
        try {
            for (long from = 0; from < size; from += Piece.BYTES) {
                byte[] bytes = read(file, from, size);
                Piece piece =
                        new Piece(
                                origin.series(),
                                name,
                                from,
                                size,
                                origin.timeMillis(),
                                Piece.checksumOf(bytes));
                store.put(piece.key(), bytes);
                pieces.add(piece);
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
            for (Piece piece : pieces) {
                store.delete(piece.key());
            }
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
    }

    /** Whether the server still has the snapshot that this piece came from. */
    boolean hasOriginal(Piece piece) throws IOException {
        try (DiskFile file = files.snapshotDisk().openForRead(piece.file())) {
            return file.size() == piece.to()
                    && Piece.checksumOf(read(file, piece.from(), piece.to())) == piece.checksum();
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
