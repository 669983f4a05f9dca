package zabra.storage;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import zabra.protocol.Zxid;
import zabra.storage.UnreadLogs.Opened;
import zabra.storage.UnreadLogs.Rest;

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
    /** What the caller knows about the zxid after which the history begins. */
    private enum Base {
        /** The zxid is in the history. */
        KNOWN,
        /** The caller wants to see that the log has the zxid. */
        TO_SEE,
        /** The zxid is only an upper bound of the base. */
        TO_FIND
    }

    /** A file whose records ended in damage. */
    private record Damage(String file, LogTail tail) {
        StorageException refusal() {
            return new StorageException(file + ": offset " + tail.end() + ": " + tail.reason())
                    .withAdvice();
        }
    }

    private final Disk disk;
    private final UnreadLogs unread;
    private final long after;
    private final SnapshotZxids states;

    /** Whether {@link #base} is yet to be found; else it is {@link #after}. */
    private final boolean findsBase;

    /** Files whose records ended, and that nothing has explained yet; their readers are open. */
    private final List<TxnLogReader> ended = new ArrayList<>();

    /** Damaged files that another file has continued, and that may have later transactions. */
    private final List<Damage> continued = new ArrayList<>();

    private final FirstCopies firstCopies;

    /** The zxid of the record before the current one in its file; -1 for none. */
    private long recordBefore;

    private TxnLogReader reader;
    private long previous;
    private long lastPassed = -1;
    private long base;
    private boolean started;

    private LogHistory(Disk disk, long after, SnapshotZxids states, Base kind) throws IOException {
        this.disk = disk;
        this.after = after;
        this.states = states;
        findsBase = kind == Base.TO_FIND;
        previous = after;
        base = after;
        unread = new UnreadLogs(disk, after, states);
        firstCopies = new FirstCopies(unread::open);
        unread.beginAt(findsBase ? after : after + 1, kind != Base.KNOWN);
    }

    /** Transactions after {@code after}, which is in the history; 0 for the whole history. */
    static LogHistory after(Disk logs, long after, SnapshotZxids states) throws IOException {
        return new LogHistory(logs, after, states, Base.KNOWN);
    }

    /** The same, and {@link #lastPassed} shows whether the log has {@code after}. */
    static LogHistory behind(Disk logs, long after, SnapshotZxids states) throws IOException {
        return new LogHistory(logs, after, states, Base.TO_SEE);
    }

    /**
     * Transactions after the greatest zxid of this history that is at most {@code zxid}: the {@link
     * #base}, known from the first {@link #next} on.
     */
    static LogHistory around(Disk logs, long zxid, SnapshotZxids states) throws IOException {
        return new LogHistory(logs, zxid, states, Base.TO_FIND);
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
                unread.putBack(
                        new Rest(zxid, reader.name(), reader.recordPosition(), recordBefore));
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
        return unread.mayHaveBetween(known, zxid, reached());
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
        unread.startAt(file, offset);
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
        Optional<Opened> next = unread.openNext(reached());
        if (next.isPresent()) {
            reader = next.get().reader();
            reader.skipTo(next.get().offset());
            recordBefore = next.get().recordBefore();
        }
        return next.isPresent();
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
                LogRepairs.writeEndByte(disk, end.name(), tail.end() - 1);
                List<TxnLogReader> again = ended.subList(i, ended.size());
                for (int later = 0; later < again.size(); later++) {
                    TxnLogReader file = again.get(later);
                    unread.putBack(new Rest(previous + 1 + later, file.name(), file.end(), -1));
                    file.close();
                }
                again.clear();
                return true;
            }
        }
        checkNothingBehindDamage();
        return false;
    }

    /** See {@link LogRepairs#removeRemains}. Call it after {@link #settle}. */
    void removeRemains(Consumer<String> removed) throws IOException {
        LogRepairs.removeRemains(disk, ended, unread.headerless(), removed);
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
