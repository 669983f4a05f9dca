package zabra.storage;

import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;

/**
 * Finds log files that reach beyond the name of the next file. ZooKeeper leaves such files if it
 * begins a new file while it logs transactions again. The names then do not show where a
 * transaction is.
 *
 * <p>Only a gap makes a reader search all older files, because a later record then proves that the
 * transactions exist. Otherwise those files may have transactions that ZooKeeper has truncated
 * away, and ZooKeeper ignores them, too.
 *
 * @param files all log files, the oldest first
 */
record OverlappingLogs(Disk logs, List<StorageNames.Named> files) {
    /**
     * The usual search ends after so many files in a row that have no repeat and do not overlap.
     * ZooKeeper usually gives a file between half of {@code snapCount} and {@code snapCount}
     * transactions, so one file seldom spans two whole files.
     */
    private static final int ORDINARY_FILES = 2;

    /**
     * @param highest the greatest zxid in a file, also behind a damaged record
     * @param repeats whether a zxid is not above all earlier ones in that file
     */
    private record Span(long highest, boolean repeats) {}

    static OverlappingLogs in(Disk logs) throws IOException {
        return new OverlappingLogs(logs, StorageNames.logs(logs));
    }

    /** The index of the last file whose name is at most this zxid; 0 if there is none. */
    int byName(long zxid) {
        int index = 0;
        for (int i = 0; i < files.size() && files.get(i).zxid() <= zxid; i++) {
            index = i;
        }
        return index;
    }

    /** The files that may have this zxid or a later one, the oldest first. */
    List<StorageNames.Named> from(long zxid) throws IOException {
        return files.subList(searchNear(0, byName(zxid), zxid - 1), files.size());
    }

    /**
     * Returns the index of the oldest overlapping file with a transaction after a zxid, or {@code
     * end} if there is none.
     *
     * @param oldest the first index that may be searched
     * @param end the index before which the search begins
     */
    int searchNear(int oldest, int end, long after) throws IOException {
        return search(oldest, end, after, ORDINARY_FILES);
    }

    /** The same in all older files of ZooKeeper. */
    int searchAll(int end, long after) throws IOException {
        return search(0, end, after, files.size());
    }

    private int search(int oldest, int end, long after, int ordinaryMax) throws IOException {
        // Zabra begins a file only after it has read the older files that count.
        if (end <= oldest || readOld(end, TxnLogReader::isMarked).orElse(false)) {
            return end;
        }
        int first = end;
        int ordinary = 0;
        for (int i = end - 1; i >= oldest && ordinary < ordinaryMax; i--) {
            Optional<Span> span = spanOfZooKeeper(i);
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

    /** Whether a file that reaches this zxid also reaches the name of the next file. */
    boolean overlapFrom(long zxid) throws IOException {
        for (int i = searchNear(0, byName(zxid), zxid - 1); i + 1 < files.size(); i++) {
            long least = Math.max(zxid, files.get(i + 1).zxid());
            if (spanOfZooKeeper(i).filter(span -> span.highest >= least).isPresent()) {
                return true;
            }
        }
        return false;
    }

    /** Empty if Zabra has written the file. */
    private Optional<Span> spanOfZooKeeper(int index) throws IOException {
        return readOld(index, OverlappingLogs::span).flatMap(span -> span);
    }

    private static Optional<Span> span(TxnLogReader reader) throws IOException {
        if (reader.isMarked()) {
            return Optional.empty();
        }
        long highest = -1;
        boolean repeats = false;
        while (reader.next()) {
            repeats |= reader.zxid() <= highest;
            highest = Math.max(highest, reader.zxid());
        }
        return Optional.of(new Span(Math.max(highest, reader.tail().lastIntact()), repeats));
    }

    @FunctionalInterface
    private interface Reading<T> {
        T of(TxnLogReader reader) throws IOException;
    }

    /** Empty if the file is deleted, unreadable or not a log. ZooKeeper ignores such old files. */
    private <T> Optional<T> readOld(int index, Reading<T> reading) throws IOException {
        try (TxnLogReader reader = new TxnLogReader(logs, files.get(index).name())) {
            return Optional.of(reading.of(reader));
        } catch (NoSuchFileException | AccessDeniedException e) {
            return Optional.empty();
        } catch (FileSystemException | ClosedChannelException e) {
            // A lack of file handles or an interrupt says nothing about the file.
            throw e;
        } catch (IOException | StorageException e) {
            return Optional.empty();
        }
    }
}
