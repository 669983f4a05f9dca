package zabra.storage;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;

/**
 * Finds log files that reach beyond the name of a later file. ZooKeeper leaves such files if it
 * begins a new file while it logs transactions again. The names then do not show where a
 * transaction is.
 */
final class OverlappingLogs {
    /**
     * The search ends after so many ordinary files in a row. ZooKeeper gives a file between half of
     * {@code snapCount} and {@code snapCount} transactions, so no file spans two whole files.
     */
    private static final int ORDINARY_FILES = 2;

    /**
     * @param highest the greatest zxid in a file
     * @param repeats whether a zxid is not above all earlier ones in that file
     */
    private record Span(long highest, boolean repeats) {}

    private OverlappingLogs() {}

    /** The files that may have this zxid or a later one, the oldest first. */
    static List<StorageNames.Named> from(Disk logs, long zxid) throws IOException {
        List<StorageNames.Named> files = StorageNames.logs(logs);
        int byName = 0;
        for (int i = 0; i < files.size() && files.get(i).zxid() <= zxid; i++) {
            byName = i;
        }
        return files.subList(firstNeeded(logs, files, byName, zxid - 1), files.size());
    }

    /**
     * Returns the index of the first file that a reader needs for the transactions after a zxid.
     *
     * @param files all log files, the oldest first
     * @param byName the index of the file that the names suggest
     */
    static int firstNeeded(Disk logs, List<StorageNames.Named> files, int byName, long after)
            throws IOException {
        // Zabra names a new file above all transactions of the earlier files.
        if (byName == 0 || isOfZabra(logs, files.get(byName).name())) {
            return byName;
        }
        int first = byName;
        int ordinary = 0;
        for (int i = byName - 1; i >= 0 && ordinary < ORDINARY_FILES; i--) {
            Optional<Span> span = spanOfZooKeeper(logs, files.get(i).name());
            if (span.isEmpty()) {
                break;
            }
            boolean overlaps = span.get().highest >= files.get(i + 1).zxid();
            ordinary = overlaps || span.get().repeats ? 0 : ordinary + 1;
            if (overlaps && span.get().highest > after) {
                first = i;
            }
        }
        return first;
    }

    /** Whether ZooKeeper has written a transaction after the zxid into that file. */
    static boolean reachesBeyond(Disk logs, String name, long zxid) throws IOException {
        return spanOfZooKeeper(logs, name).filter(span -> span.highest > zxid).isPresent();
    }

    private static boolean isOfZabra(Disk logs, String name) throws IOException {
        try (TxnLogReader reader = new TxnLogReader(logs, name)) {
            return reader.isMarked();
        } catch (NoSuchFileException | AccessDeniedException | StorageException e) {
            return false;
        }
    }

    /**
     * Empty for a file of Zabra. Also empty for a file that is purged, forbidden or no log, because
     * ZooKeeper starts without a look at its old files.
     */
    private static Optional<Span> spanOfZooKeeper(Disk logs, String name) throws IOException {
        try (TxnLogReader reader = new TxnLogReader(logs, name)) {
            if (reader.isMarked()) {
                return Optional.empty();
            }
            long highest = -1;
            boolean repeats = false;
            while (reader.next()) {
                repeats |= reader.zxid() <= highest;
                highest = Math.max(highest, reader.zxid());
            }
            return Optional.of(new Span(highest, repeats));
        } catch (NoSuchFileException | AccessDeniedException | StorageException e) {
            return Optional.empty();
        }
    }
}
