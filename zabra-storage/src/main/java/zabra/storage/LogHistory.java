package zabra.storage;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import zabra.protocol.Zxid;

/**
 * The logged transactions after a zxid, in order, from all log files. One thread at a time. The
 * newest file may be in use, and its records then end early.
 *
 * <p>Invariant: there is no gap between transactions: each has the next counter, or is the first of
 * a higher epoch. The records of a file may only end early if the next file continues with the very
 * next zxid, or if an interrupted write explains it. A new epoch only follows if no snapshot shows
 * that there was something in between.
 *
 * <p>ZooKeeper may have logged a transaction several times. Only the first copy is handed out. A
 * later copy with other content is damage. Its files may then overlap, so the reader continues with
 * the lowest zxid of all files. A repeat can replace a damaged record, but it may end before the
 * damaged file does. So the history must also reach the records behind the damage.
 */
final class LogHistory implements Closeable {
    private static final int REMAINS_SEARCHED = 2 << 20;

    /**
     * A file from an offset on.
     *
     * @param zxid of the record at that offset
     * @param recordBefore the zxid of the record before; -1 for none
     */
    private record Rest(long zxid, String file, long offset, long recordBefore) {}

    /** A file whose records ended in damage. */
    private record Damage(String file, LogTail tail) {
        StorageException refusal() {
            return new StorageException(file + ": offset " + tail.end() + ": " + tail.reason())
                    .withAdvice();
        }
    }

    private final Disk disk;
    private final OverlappingLogs overlapping;
    private final List<StorageNames.Named> files;
    private final long after;
    private final SnapshotZxids states;

    /** Whether {@link #base} is yet to be found; else it is {@link #after}. */
    private final boolean findsBase;

    /** Files whose records ended, and that nothing has explained yet; their readers are open. */
    private final List<TxnLogReader> ended = new ArrayList<>();

    /** Damaged files that another file has continued, and that may have later transactions. */
    private final List<Damage> continued = new ArrayList<>();

    private final FirstCopies firstCopies = new FirstCopies(this::open);

    /** What is left to read, the lowest zxid first. */
    private final PriorityQueue<Rest> unread =
            new PriorityQueue<>(Comparator.comparingLong(Rest::zxid).thenComparing(Rest::file));

    /** The index of the oldest file that is read. */
    private int firstFile;

    private boolean searchedSinceSnapshot;

    /** The zxid of the record before the current one in its file; -1 for none. */
    private long recordBefore;

    private TxnLogReader reader;
    private long previous;
    private long lastPassed = -1;
    private long base;
    private boolean started;
    private String unfinished;
    private String startFile = "";
    private long startOffset;

    private LogHistory(
            Disk disk, long after, SnapshotZxids states, boolean findsBase, boolean seesBase)
            throws IOException {
        this.disk = disk;
        this.after = after;
        this.states = states;
        this.findsBase = findsBase;
        overlapping = OverlappingLogs.in(disk);
        files = overlapping.files();
        previous = after;
        base = after;
        // A file named by the next zxid holds all that follows; else some record of an older one
        // may.
        int first = overlapping.byName(findsBase ? after : after + 1);
        while (seesBase && first > 0 && isWithoutRecords(files.get(first).name())) {
            // A write that a crash interrupted left it: the last record before is in an older one.
            first--;
        }
        firstFile = files.size();
        readFrom(first);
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

    /** Transactions after {@code after}, which is in the history; 0 for the whole history. */
    static LogHistory after(Disk logs, long after, SnapshotZxids states) throws IOException {
        return new LogHistory(logs, after, states, false, false);
    }

    /** The same for who must be shown, by {@link #lastPassed}, that the log holds {@code after}. */
    static LogHistory behind(Disk logs, long after, SnapshotZxids states) throws IOException {
        return new LogHistory(logs, after, states, false, true);
    }

    /**
     * Transactions after the greatest zxid of this history that is at most {@code zxid}: the {@link
     * #base}, known from the first {@link #next} on.
     */
    static LogHistory around(Disk logs, long zxid, SnapshotZxids states) throws IOException {
        return new LogHistory(logs, zxid, states, true, true);
    }

    /**
     * Moves to the next transaction; false where the files hold no more.
     *
     * @throws StorageException where damage or a gap stands before it
     */
    public boolean next() throws IOException {
        while (nextRecord()) {
            long zxid = reader.zxid();
            if (zxid <= after && !started) {
                // Passed over: the snapshot holds it. What ended before cannot hide more than that.
                if (zxid > lastPassed) {
                    firstCopies.note(reader);
                    lastPassed = zxid;
                }
            } else if (zxid <= previous) {
                checkRepeat(zxid);
            } else if (mayFindLowerZxid(zxid)) {
                unread.add(new Rest(zxid, reader.name(), reader.recordPosition(), recordBefore));
                closeReader();
            } else {
                if (!started && findsBase) {
                    findBase();
                }
                checkFollows(zxid);
                firstCopies.note(reader);
                started = true;
                previous = zxid;
                recordBefore = zxid;
                return true;
            }
            recordBefore = zxid;
        }
        return false;
    }

    private boolean nextRecord() throws IOException {
        while (reader != null || openNext()) {
            if (reader.next()) {
                return true;
            }
            ended.add(reader);
            reader = null;
        }
        return false;
    }

    /** Whether another file may have a transaction that comes before this one. */
    private boolean mayFindLowerZxid(long zxid) throws IOException {
        long known = started || !findsBase ? previous : lastPassed;
        if (zxid == known + 1) {
            return false;
        }
        searchSinceSnapshot();
        boolean hasSnapshot = states.between(known, zxid) >= 0;
        if ((hasSnapshot || !LogFormat.follows(known, zxid)) && !hasUnreadBelow(zxid)) {
            // A snapshot from a leader explains most gaps, so only the others are worth all files.
            readFrom(
                    hasSnapshot
                            ? overlapping.searchNear(0, firstFile, reached())
                            : overlapping.searchAll(firstFile, reached()));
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
    private void searchSinceSnapshot() throws IOException {
        if (!searchedSinceSnapshot) {
            searchedSinceSnapshot = true;
            int oldest = overlapping.byName(states.floor(after) + 1);
            readFrom(overlapping.searchNear(oldest, firstFile, reached()));
        }
    }

    private long reached() {
        return started ? previous : lastPassed;
    }

    private void checkRepeat(long zxid) throws IOException {
        FirstCopies.Comparison comparison = firstCopies.compare(reader);
        // The first copy of a transaction that the snapshot has may be in an older file.
        boolean isInSnapshot = comparison == FirstCopies.Comparison.NO_COPY && zxid <= after;
        if (comparison == FirstCopies.Comparison.SAME || isInSnapshot) {
            return;
        }
        String problem =
                comparison == FirstCopies.Comparison.DIFFERENT
                        ? " is in the log twice, with different content"
                        : " does not follow " + Zxid.toString(previous) + ": out of order";
        throw new StorageException(
                        describePosition() + ": transaction " + Zxid.toString(zxid) + problem)
                .withAdvice();
    }

    /** Skips the records of this file that come before the offset. Call it before {@link #next}. */
    void startAt(String file, long offset) {
        startFile = file;
        startOffset = offset;
        for (int i = 0; i < firstFile; i++) {
            if (files.get(i).name().equals(file)) {
                readFrom(i);
            }
        }
    }

    /**
     * Moves on, at most to this zxid, over the transactions that directly follow in {@link #array}.
     */
    void passBuffered(long zxid) throws IOException {
        while (previous < zxid && reader.hasBuffered(previous + 1) && reader.next()) {
            previous++;
            recordBefore = previous;
        }
    }

    private void findBase() {
        base = Math.max(lastPassed, states.floor(after));
        if (base < 0) {
            throw new StorageException(
                    StorageException.Kind.MISSING,
                    disk.describe("") + ": the log does not reach back to " + Zxid.toString(after));
        }
        previous = base;
    }

    private boolean openNext() throws IOException {
        // A reader with a start position polls for new records, and must stay cheap.
        if (unread.isEmpty() && startFile.isEmpty()) {
            searchSinceSnapshot();
        }
        if (unread.isEmpty()) {
            return false;
        }
        Rest rest = unread.element();
        String name = rest.file;
        TxnLogReader opened = open(name);
        unread.remove();
        if (opened.isUsable()) {
            reader = opened;
            opened.skipTo(Math.max(rest.offset, name.equals(startFile) ? startOffset : 0));
            recordBefore = rest.recordBefore;
            return true;
        }
        opened.close();
        if (!name.equals(files.getLast().name())) {
            throw new StorageException(
                            disk.describe(name)
                                    + ": offset 0: the file is empty, but newer log files exist:"
                                    + " its transactions are lost")
                    .withAdvice();
        }
        unfinished = name;
        return openNext();
    }

    private TxnLogReader open(String name) throws IOException {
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

    private void checkFollows(long zxid) throws IOException {
        if (!LogFormat.follows(previous, zxid)) {
            String where = describePosition();
            String ends = describeEnded();
            // ZooKeeper leaves a gap in its log where it has received a state.
            boolean received = ends.isEmpty() && states.between(previous, zxid) >= 0;
            throw new StorageException(
                            received
                                    ? StorageException.Kind.MISSING
                                    : StorageException.Kind.DAMAGED,
                            where
                                    + ": transaction "
                                    + Zxid.toString(zxid)
                                    + " does not follow "
                                    + Zxid.toString(previous)
                                    + ": the transactions between them are missing"
                                    + ends)
                    .withAdvice();
        }
        if (zxid != previous + 1) {
            checkNothingBetween(zxid);
            checkNothingTakenBack(zxid);
            checkNothingBehindDamage();
        }
        for (TxnLogReader end : ended) {
            LogTail tail = end.tail();
            if (zxid != previous + 1) {
                refuseDamage(end, tail);
            } else if (tail.kind() == LogTail.Kind.DAMAGED) {
                continued.add(new Damage(end.describe(), tail));
            }
        }
        closeEnded();
        if (recordBefore < 0) {
            // The server has begun a file here, so an unreadable end of an older one hides nothing.
            continued.removeIf(each -> each.tail.lastIntact() <= zxid);
        }
    }

    /** Refuses to end the history or an epoch while a damaged file may have more of it. */
    private void checkNothingBehindDamage() {
        for (Damage each : continued) {
            if (each.tail.lastIntact() > previous || !each.tail.endsIntact()) {
                throw each.refusal();
            }
        }
    }

    private void checkNothingBetween(long zxid) {
        long between = states.between(previous, zxid);
        if (between >= 0) {
            throw new StorageException(
                            StorageException.Kind.MISSING,
                            describePosition()
                                    + ": transaction "
                                    + Zxid.toString(zxid)
                                    + " does not follow "
                                    + Zxid.toString(previous)
                                    + ": a snapshot shows that transaction "
                                    + Zxid.toString(between)
                                    + " came between them, and the log does not have it")
                    .withAdvice();
        }
    }

    /**
     * A new epoch in the middle of a repeat shows that the next leader lacked the end of the first
     * copy. That end was never committed, and ZooKeeper has not removed it.
     */
    private void checkNothingTakenBack(long zxid) {
        if (started && recordBefore >= 0 && recordBefore < previous && !states.contains(previous)) {
            throw new StorageException(
                            describePosition()
                                    + ": transaction "
                                    + Zxid.toString(zxid)
                                    + " follows "
                                    + Zxid.toString(recordBefore)
                                    + ", but the log also has the transactions up to "
                                    + Zxid.toString(previous)
                                    + ", which may not be committed")
                    .withAdvice();
        }
    }

    private String describeEnded() throws IOException {
        StringBuilder text = new StringBuilder();
        for (TxnLogReader end : ended) {
            LogTail tail = end.tail();
            if (tail.kind() != LogTail.Kind.CLEAN) {
                text.append(" (").append(end.describe()).append(": offset ").append(end.end());
                text.append(": ").append(tail.reason()).append(')');
            }
        }
        return text.toString();
    }

    static void refuseDamage(TxnLogReader end, LogTail tail) {
        if (tail.kind() == LogTail.Kind.DAMAGED) {
            throw new Damage(end.describe(), tail).refusal();
        }
    }

    /**
     * Checks that {@link #next}, which said false, did not stop at a damaged transaction. It
     * changes nothing, and a server may be writing the log.
     *
     * @throws StorageException where transactions that may have been acknowledged are damaged
     */
    void checkEnd() throws IOException {
        checkNothingBehindDamage();
        for (TxnLogReader end : ended) {
            refuseDamage(end, end.liveTail());
        }
    }

    /**
     * Checks how the history ends, after {@link #next} has returned false, and completes a record
     * that only lacks its end byte.
     *
     * @return whether this added a transaction: continue with {@link #next}
     * @throws StorageException if transactions that may have been acknowledged are damaged
     */
    boolean settle() throws IOException {
        for (int i = 0; i < ended.size(); i++) {
            TxnLogReader end = ended.get(i);
            LogTail tail = end.tail();
            refuseDamage(end, tail);
            if (tail.kind() == LogTail.Kind.END_BYTE_MISSING) {
                writeEndByte(end.name(), tail.end() - 1);
                List<TxnLogReader> again = ended.subList(i, ended.size());
                for (int later = 0; later < again.size(); later++) {
                    TxnLogReader file = again.get(later);
                    unread.add(new Rest(previous + 1 + later, file.name(), file.end(), -1));
                    file.close();
                }
                again.clear();
                return true;
            }
        }
        checkNothingBehindDamage();
        return false;
    }

    private void writeEndByte(String name, long position) throws IOException {
        try (DiskFile file = disk.open(name)) {
            file.write(position, new byte[] {LogFormat.END_OF_RECORD}, 0, 1);
            file.sync();
        }
    }

    /**
     * Removes what interrupted writes left, so that no later reader can stumble over it, and makes
     * the rest durable: a process may have ended between a write and its sync, and what only the
     * operating system holds is not to be built on.
     *
     * @param removed gets a line for each cut, and for a deleted file
     */
    void removeRemains(Consumer<String> removed) throws IOException {
        for (TxnLogReader end : ended) {
            boolean closed = end.size() == end.end() + LogFormat.MARK_LENGTH;
            LogTail tail = end.tail();
            boolean torn = tail.kind() == LogTail.Kind.TORN;
            if (torn || hasBytesAfterMark(end)) {
                removed.accept(
                        end.describe()
                                + ": offset "
                                + end.end()
                                + ": "
                                + (torn
                                        ? tail.reason()
                                        : "the beginning of the last batch was not written")
                                + ". A server cuts the log off here. A crash leaves such an end,"
                                + " before the write is acknowledged. If there was no crash, check"
                                + " the disk");
            }
            if (torn || (end.isMarked() && !closed)) {
                cut(disk, end.name(), end.end(), end.isMarked());
            } else {
                try (DiskFile file = openToSync(end.name())) {
                    file.sync();
                }
            }
        }
        if (unfinished != null) {
            removed.accept(
                    disk.describe(unfinished)
                            + ": offset 0: the file has no header. A server deletes it. A crash"
                            + " leaves such a file, before its first transaction. If there was no"
                            + " crash, check the disk");
            disk.delete(unfinished);
        }
        disk.syncDirectory();
    }

    /** A sync needs no right to write, and ZooKeeper needs none for its old logs. */
    private DiskFile openToSync(String name) throws IOException {
        try {
            return disk.open(name);
        } catch (AccessDeniedException e) {
            return disk.openForRead(name);
        }
    }

    /** It does not read all the zeros of a preallocated file. */
    private static boolean hasBytesAfterMark(TxnLogReader end) throws IOException {
        long from = end.end() + LogFormat.MARK_LENGTH;
        return LogTail.lastNonZero(end, from, Math.min(end.size(), from + REMAINS_SEARCHED)) > from;
    }

    /** Makes {@code end} the end of a log file's data, durably. */
    static void cut(Disk disk, String name, long end, boolean marked) throws IOException {
        try (DiskFile file = disk.open(name)) {
            file.truncate(end);
            file.sync();
            if (marked) {
                // Not before the cut is durable: half a mark over half a record looks like damage.
                TxnLog.closeCleanly(file, end);
                file.sync();
            }
        }
    }

    /** The current payload stays in its array for good. */
    void keep() {
        reader.keep();
    }

    /** The array that holds the current payload (a LoggedTxn), until the next {@link #next}. */
    public byte[] array() {
        return reader.array();
    }

    public int offset() {
        return reader.offset();
    }

    public int length() {
        return reader.length();
    }

    /** The zxid last handed out; the one given at first where there was none. */
    public long zxid() {
        return previous;
    }

    /** What the transactions handed out follow. */
    long base() {
        return base;
    }

    /** The greatest transaction that was read but is not after the given zxid; -1 for none. */
    long lastPassed() {
        return lastPassed;
    }

    /** The file that holds the current transaction. */
    String fileName() {
        return reader.name();
    }

    /** Where in the file the current transaction's record ends. */
    long recordEnd() {
        return reader.end();
    }

    boolean isMarked() {
        return reader.isMarked();
    }

    /** File and offset of the current transaction, for messages. */
    String describePosition() {
        return reader.describe() + ": offset " + reader.recordPosition();
    }

    private void closeEnded() throws IOException {
        for (TxnLogReader end : ended) {
            end.close();
        }
        ended.clear();
    }

    private void closeReader() throws IOException {
        if (reader != null) {
            reader.close();
            reader = null;
        }
    }

    @Override
    public void close() throws IOException {
        try (firstCopies) {
            closeEnded();
            closeReader();
        }
    }
}
