package zabra.storage;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.ArrayList;
import java.util.List;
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
 * later copy with other content is damage.
 */
final class LogHistory implements Closeable {
    private static final int REMAINS_SEARCHED = 2 << 20;

    private final Disk disk;
    private final List<StorageNames.Named> files;
    private final long after;
    private final SnapshotZxids states;

    /** Whether {@link #base} is yet to be found; else it is {@link #after}. */
    private final boolean findsBase;

    /** Files whose records ended, and that nothing has explained yet; their readers are open. */
    private final List<TxnLogReader> ended = new ArrayList<>();

    private final FirstCopies firstCopies = new FirstCopies(this::open);

    /** The index of the first file that is read; 0 once the earlier files have been searched. */
    private int firstFile;

    private int nextFile;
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
        files = StorageNames.logs(disk);
        previous = after;
        base = after;
        // A file named by the next zxid holds all that follows; else some record of an older one
        // may.
        long named = findsBase ? after : after + 1;
        for (int i = 0; i < files.size() && files.get(i).zxid() <= named; i++) {
            nextFile = i;
        }
        while (seesBase && nextFile > 0 && isWithoutRecords(files.get(nextFile).name())) {
            // A write that a crash interrupted left it: the last record before is in an older one.
            nextFile--;
        }
        firstFile = nextFile;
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
        while (true) {
            if (reader == null && !openNext()) {
                // A reader with a start position polls for new records, and must stay cheap.
                if (startFile.isEmpty() && goBackToOverlappingFile()) {
                    continue;
                }
                return false;
            }
            if (!reader.next()) {
                ended.add(reader);
                reader = null;
                continue;
            }
            long zxid = reader.zxid();
            if (zxid <= after && !started) {
                // Passed over: the snapshot holds it. What ended before cannot hide more than that.
                if (zxid > lastPassed) {
                    firstCopies.note(reader);
                    lastPassed = zxid;
                }
                continue;
            }
            if (zxid <= previous) {
                checkRepeat(zxid);
                continue;
            }
            long before = started || !findsBase ? previous : lastPassed;
            if (zxid != before + 1 && goBackToOverlappingFile()) {
                continue;
            }
            if (!started && findsBase) {
                findBase();
            }
            checkFollows(zxid);
            firstCopies.note(reader);
            started = true;
            previous = zxid;
            return true;
        }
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

    /**
     * Continues in an earlier file, if that file has transactions that were not read yet. Returns
     * whether there is such a file. This search reads whole files, so it waits until the next
     * counter is missing.
     */
    private boolean goBackToOverlappingFile() throws IOException {
        int byName = firstFile;
        firstFile = 0;
        int needed =
                OverlappingLogs.firstNeeded(disk, files, byName, started ? previous : lastPassed);
        if (needed == byName) {
            return false;
        }
        closeReaders();
        nextFile = needed;
        unfinished = null;
        return true;
    }

    /** Skips the records of this file that come before the offset. Call it before {@link #next}. */
    void startAt(String file, long offset) {
        startFile = file;
        startOffset = offset;
    }

    /**
     * Moves on, at most to this zxid, over the transactions that directly follow in {@link #array}.
     */
    void passBuffered(long zxid) throws IOException {
        while (previous < zxid && reader.hasBuffered(previous + 1) && reader.next()) {
            previous++;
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
        if (nextFile >= files.size()) {
            return false;
        }
        String name = files.get(nextFile).name();
        TxnLogReader opened = open(name);
        nextFile++;
        if (opened.isUsable()) {
            reader = opened;
            if (name.equals(startFile)) {
                opened.skipTo(startOffset);
            }
            return true;
        }
        opened.close();
        if (nextFile < files.size()) {
            throw new StorageException(
                            disk.describe(name)
                                    + ": offset 0: the file is empty, but newer log files exist:"
                                    + " its transactions are lost")
                    .withAdvice();
        }
        unfinished = name;
        return false;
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
            for (TxnLogReader end : ended) {
                refuseDamage(end, end.tail());
            }
        }
        closeEnded();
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
            throw new StorageException(
                            end.describe() + ": offset " + end.end() + ": " + tail.reason())
                    .withAdvice();
        }
    }

    /**
     * Checks that {@link #next}, which said false, did not stop at a damaged transaction. It
     * changes nothing, and a server may be writing the log.
     *
     * @throws StorageException where transactions that may have been acknowledged are damaged
     */
    void checkEnd() throws IOException {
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
                for (int later = i; later < ended.size(); later++) {
                    ended.get(later).close();
                }
                nextFile -= ended.size() - i + (unfinished == null ? 0 : 1);
                unfinished = null;
                ended.subList(i, ended.size()).clear();
                reopenAfter(end.name(), end.end());
                return true;
            }
        }
        return false;
    }

    private void writeEndByte(String name, long position) throws IOException {
        try (DiskFile file = disk.open(name)) {
            file.write(position, new byte[] {LogFormat.END_OF_RECORD}, 0, 1);
            file.sync();
        }
    }

    private void reopenAfter(String name, long position) throws IOException {
        reader = new TxnLogReader(disk, name);
        nextFile++;
        while (reader.end() < position && reader.next()) {
            // Read before.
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

    private void closeReaders() throws IOException {
        closeEnded();
        if (reader != null) {
            reader.close();
            reader = null;
        }
    }

    @Override
    public void close() throws IOException {
        closeReaders();
        firstCopies.close();
    }
}
