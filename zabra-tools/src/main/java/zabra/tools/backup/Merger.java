package zabra.tools.backup;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import zabra.storage.StorageException;

/**
 * Replaces the small pieces of each hour of a log by one. One thread at a time.
 *
 * <p>It deletes a piece only after it has read the same records from another durable piece. That
 * one spans more zxids, or the same ones under a higher key. So two processes never delete a pair
 * of pieces in favour of each other.
 */
final class Merger {
    private static final long HOUR_MILLIS = Duration.ofHours(1).toMillis();

    /** A pass ends after so many pieces, so that snapshots and the retention get their turn. */
    private static final int PASS_PIECES = 40_000;

    private final PieceStore store;
    private final Consumer<String> damage;

    /** The keys of pieces that stay as they are. */
    private final Set<String> damaged = new HashSet<>();

    /** Pieces without a hole between them, in the order of their keys. */
    private final List<Piece> run = new ArrayList<>();

    /** The piece of the run that reaches furthest. */
    private Piece last;

    private long runBytes;
    private int replaced;

    /** {@code damage} gets the reason for each piece that cannot be merged. */
    Merger(PieceStore store, Consumer<String> damage) {
        this.store = store;
        this.damage = damage;
    }

    /**
     * Merges the pieces that end before a zxid. The last piece of a series must stay: a listing
     * that misses a merged piece then shows a hole, and not an earlier end.
     *
     * @return false if there is more to do
     */
    boolean merge(String series, long before) throws IOException {
        run.clear();
        replaced = 0;
        Series.scanLog(
                store,
                series,
                store.keys().id(),
                (piece, contentBytes) -> {
                    if (piece.to() < before && !damaged.contains(piece.key())) {
                        add(piece, contentBytes);
                    }
                    return piece.from() < before && replaced < PASS_PIECES;
                });
        if (replaced >= PASS_PIECES) {
            return false;
        }
        finishRun();
        return true;
    }

    private void add(Piece piece, long contentBytes) throws IOException {
        if (!run.isEmpty() && piece.to() <= last.to()) {
            run.add(piece);
            return;
        }
        if (!run.isEmpty() && piece.from() == run.getFirst().from()) {
            runBytes = 0;
        } else if (run.isEmpty()
                || piece.from() > last.to()
                || piece.timeMillis() / HOUR_MILLIS != last.timeMillis() / HOUR_MILLIS
                || runBytes + contentBytes > Piece.BYTES) {
            finishRun();
        }
        run.add(piece);
        last = piece;
        runBytes += contentBytes;
    }

    private void finishRun() throws IOException {
        try {
            if (run.size() > 1) {
                replaceRun();
            }
        } catch (NoSuchFileException e) {
            // Another process for this server has merged or deleted a piece.
        } catch (StorageException e) {
            damage.accept(e.getMessage());
        }
        run.clear();
        runBytes = 0;
    }

    private void replaceRun() throws IOException {
        long from = run.getFirst().from();
        // A crash or a refused deletion has left it beside its parts.
        Optional<Piece> existing =
                run.stream()
                        .filter(piece -> piece.from() == from && piece.to() == last.to())
                        .max(Comparator.comparing(Piece::key));
        if (existing.isPresent()) {
            run.remove(existing.get());
            compare(run, read(existing.get()));
        } else {
            write(from);
        }
        store.objects().sync(last.series());
        for (Piece piece : run) {
            store.objects().delete(piece.key());
            replaced++;
        }
    }

    /** A reader would prefer the merged piece, so the comparison comes before the upload. */
    private void write(long from) throws IOException {
        byte[] bytes = LogContent.join(run, from, this::read);
        Piece whole = new Piece(last.series(), Piece.LOG, from, last.to(), last.timeMillis(), 0);
        compare(overlapping(), new LogContent(whole, bytes, store.describe(whole.key())));
        readBack(
                store.write(
                        whole.series(),
                        Piece.LOG,
                        from,
                        whole.to(),
                        whole.timeMillis(),
                        ByteBuffer.wrap(bytes)),
                bytes);
    }

    private void compare(List<Piece> pieces, LogContent merged) throws IOException {
        for (Piece piece : pieces) {
            if (!read(piece)
                    .records(piece.from(), piece.to())
                    .equals(merged.records(piece.from(), piece.to()))) {
                damaged.add(piece.key());
                throw new StorageException(
                        store.describe(piece.key()) + " contradicts a piece that it overlaps");
            }
        }
    }

    /** The pieces that a join does not copy as a whole. */
    private List<Piece> overlapping() {
        List<Piece> overlapping = new ArrayList<>();
        long reached = run.getFirst().from();
        for (Piece piece : run.stream().sorted(Piece.LONGEST_FIRST).toList()) {
            if (piece.from() < reached) {
                overlapping.add(piece);
            }
            reached = Math.max(reached, piece.to());
        }
        return overlapping;
    }

    /** A store that changes what it gets must not be given one hour after the other. */
    private void readBack(Piece merged, byte[] bytes) throws IOException {
        try {
            if (Arrays.equals(store.read(merged), bytes)) {
                return;
            }
        } catch (StorageException e) {
            // The message follows.
        }
        // It stays: another process may have written the same key, and deleted the parts.
        throw new IOException(
                store.describe(merged.key()) + " did not come back as it was written");
    }

    private LogContent read(Piece piece) throws IOException {
        try {
            return new LogContent(piece, store.read(piece), store.describe(piece.key()));
        } catch (StorageException e) {
            damaged.add(piece.key());
            throw e;
        }
    }
}
