package zabra.storage;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;

/**
 * Merges the log files for a {@link LogHistory}: it opens what is left to read, the lowest zxid
 * first. It adds older files if they are {@link OverlappingLogs} that the history may need.
 */
final class UnreadLogs {
    /**
     * A file from an offset on.
     *
     * @param zxid of the record at that offset
     * @param recordBefore the zxid of the record before; -1 for none
     */
    record Rest(long zxid, String file, long offset, long recordBefore) {}

    /** An open file. The caller reads from the offset on, and closes the file. */
    record Opened(TxnLogReader reader, long offset, long recordBefore) {}

    private final Disk disk;
    private final OverlappingLogs overlapping;
    private final List<StorageNames.Named> files;
    private final long after;
    private final SnapshotZxids states;
    private final PriorityQueue<Rest> unread =
            new PriorityQueue<>(Comparator.comparingLong(Rest::zxid).thenComparing(Rest::file));

    /** The index of the oldest file that is read. */
    private int firstFile;

    private boolean searchedSinceSnapshot;
    private Optional<String> headerless = Optional.empty();
    private String startFile = "";
    private long startOffset;

    /** Has no files until {@link #beginAt}. The history follows the zxid {@code after}. */
    UnreadLogs(Disk disk, long after, SnapshotZxids states) throws IOException {
        this.disk = disk;
        this.after = after;
        this.states = states;
        overlapping = OverlappingLogs.in(disk);
        files = overlapping.files();
        firstFile = files.size();
    }

    /**
     * Begins with the file whose name says that it has this zxid.
     *
     * @param needsRecord whether to begin earlier if an interrupted write has left that file empty
     */
    void beginAt(long zxid, boolean needsRecord) throws IOException {
        int first = overlapping.byName(zxid);
        while (needsRecord && first > 0 && isWithoutRecords(files.get(first).name())) {
            first--;
        }
        readFrom(first);
    }

    /** Skips the records of this file that come before the offset. */
    void startAt(String file, long offset) {
        startFile = file;
        startOffset = offset;
        for (int i = 0; i < firstFile; i++) {
            if (files.get(i).name().equals(file)) {
                readFrom(i);
            }
        }
    }

    /** Also reads the files from this index on. */
    private void readFrom(int first) {
        while (firstFile > first) {
            StorageNames.Named file = files.get(--firstFile);
            unread.add(new Rest(file.zxid(), file.name(), LogFormat.HEADER_LENGTH, -1));
        }
    }

    private boolean isWithoutRecords(String name) throws IOException {
        try (TxnLogReader first = open(name)) {
            return first.isUsable() && !first.next();
        }
    }

    void putBack(Rest rest) {
        unread.add(rest);
    }

    /**
     * Whether a file may have a transaction between {@code known} and {@code zxid}.
     *
     * @param reached the greatest zxid that the history has read
     */
    boolean mayHaveBetween(long known, long zxid, long reached) throws IOException {
        if (zxid == known + 1) {
            return false;
        }
        searchSinceSnapshot(reached);
        boolean hasSnapshot = states.between(known, zxid) >= 0;
        if ((hasSnapshot || !LogFormat.follows(known, zxid)) && !hasUnreadBelow(zxid)) {
            // A snapshot from a leader explains most gaps, so only the others are worth all files.
            readFrom(
                    hasSnapshot
                            ? overlapping.searchNear(0, firstFile, reached)
                            : overlapping.searchAll(firstFile, reached));
        }
        return hasUnreadBelow(zxid);
    }

    private boolean hasUnreadBelow(long zxid) {
        return !unread.isEmpty() && unread.element().zxid < zxid;
    }

    /**
     * Also reads the overlapping files that a reader from the previous snapshot would have read.
     * Older files may have transactions that ZooKeeper has truncated away in a newer file. The
     * search reads whole files, so it runs only at a gap, a new epoch or the end of the log.
     */
    private void searchSinceSnapshot(long reached) throws IOException {
        if (!searchedSinceSnapshot) {
            searchedSinceSnapshot = true;
            int oldest = overlapping.byName(states.floor(after) + 1);
            readFrom(overlapping.searchNear(oldest, firstFile, reached));
        }
    }

    /**
     * Opens the rest with the lowest zxid; empty at the end of the log.
     *
     * @param reached the greatest zxid that the history has read
     */
    Optional<Opened> openNext(long reached) throws IOException {
        // A reader with a start position polls for new records, and must stay cheap.
        if (unread.isEmpty() && startFile.isEmpty()) {
            searchSinceSnapshot(reached);
        }
        if (unread.isEmpty()) {
            return Optional.empty();
        }
        Rest rest = unread.element();
        String name = rest.file;
        TxnLogReader opened = open(name);
        unread.remove();
        if (opened.isUsable()) {
            long offset = Math.max(rest.offset, name.equals(startFile) ? startOffset : 0);
            return Optional.of(new Opened(opened, offset, rest.recordBefore));
        }
        opened.close();
        if (!name.equals(files.getLast().name())) {
            throw new StorageException(
                            disk.describe(name)
                                    + ": offset 0: the file is empty, but newer log files exist:"
                                    + " its transactions are lost")
                    .withAdvice();
        }
        headerless = Optional.of(name);
        return openNext(reached);
    }

    /** The newest file, if {@link #openNext} has found that it has no header. */
    Optional<String> headerless() {
        return headerless;
    }

    TxnLogReader open(String name) throws IOException {
        try {
            return new TxnLogReader(disk, name);
        } catch (IOException e) {
            if (disk.exists(name)) {
                throw e;
            }
            throw new StorageException(
                    StorageException.Kind.MISSING,
                    disk.describe(name) + ": the file was purged or truncated in the meantime",
                    e);
        }
    }
}
