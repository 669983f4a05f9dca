package zabra.peer.durable;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import zabra.protocol.quorum.QuorumMessage.Proposal;
import zabra.storage.LogRoom;
import zabra.storage.TxnLog;

/**
 * Decides when a write is durable. It takes all batches that wait, appends them to the log, syncs
 * once, and reports the last zxid. While a sync runs, the next batches gather, so syncs grow with
 * the load. Steps and tasks run in the order of their arrival, after a sync of everything before.
 *
 * <p>The replica calls the methods of {@link Journal}. The log thread calls {@link #work} until
 * nothing is left, and then waits for {@link LogHost#wakeUp}. Each call does one piece of work, so
 * the simulator can let time pass, or crash the server, between any two.
 */
public final class LogWriter implements Journal {
    /**
     * The most bytes per sync in a server. Without a limit, a server that catches up could block a
     * shared disk for a long time.
     */
    public static final int SYNC_BYTES_MAX = 4 << 20;

    /** The pieces of work of the log thread. */
    public enum Work {
        NOTHING,
        /** Takes everything that waits. Later batches wait for the next sync. */
        TAKE,
        /** Appends one batch, or the part of it that fits into this sync. */
        APPEND,
        /** Writes and syncs what was appended, and reports it as durable. */
        SYNC,
        /** Closes a long log, and asks for a snapshot, because the disk is nearly full. */
        MAKE_ROOM,

        /** Runs a durable step or another task. */
        TASK,
        /** Answers a {@link DurableStep.Probe}, which needs no disk. */
        PROBE,
        /** Marks the last batch as synced, and prepares the file for the next, while none waits. */
        PREPARE
    }

    /** Does a step on the disks, as {@link DurableSteps#perform} does. */
    @FunctionalInterface
    public interface Steps {
        StepResult perform(DurableStep step) throws IOException;
    }

    /** Work on the log thread, while all appended transactions are durable. */
    @FunctionalInterface
    public interface Task {
        void run(TxnLog log) throws IOException;
    }

    private sealed interface Entry {}

    private record TaskEntry(Task task, Work work) implements Entry {}

    /** The transactions of one flush of the replica. */
    private static final class Batch implements Entry {
        private Proposal[] txns = new Proposal[64];
        private int count;
        private long heapBytes;
        private boolean startsFile;
        private long flushedNanos;

        /** How many of them the log thread has appended. */
        private int appended;

        void add(Proposal txn) {
            if (count == txns.length) {
                txns = Arrays.copyOf(txns, count * 2);
            }
            txns[count++] = txn;
            heapBytes += txn.heapBytes();
        }
    }

    private final TxnLog log;
    private final LogRoom room;
    private final Steps steps;
    private final int syncBytesMax;
    private final LogHost host;
    private final Queue<Entry> waiting = new ConcurrentLinkedQueue<>();

    /** The heap of the transactions that are flushed and not synced. */
    private final AtomicLong flushedHeapBytes = new AtomicLong();

    /** The batch that the replica fills. */
    private Batch current = new Batch();

    // Only the log thread writes the following fields.
    private final ArrayDeque<Entry> taken = new ArrayDeque<>();
    private int unsyncedTxns;
    private long unsyncedBytes;
    private long unsyncedHeapBytes;
    private long lastAppended;
    private boolean prepareDue;

    /** When the log thread took its present work; 0 while it has none. */
    private volatile long busySinceNanos;

    /** When the running sync began; 0 if none runs. */
    private volatile long syncSinceNanos;

    /**
     * @param steps for the same log
     * @param syncBytesMax a sync follows the transaction that reaches this size
     */
    public LogWriter(TxnLog log, LogRoom room, Steps steps, int syncBytesMax, LogHost host) {
        this.room = room;
        room.wakeWriterWith(host::wakeUp);
        this.log = log;
        this.steps = steps;
        this.syncBytesMax = syncBytesMax;
        this.host = host;
    }

    // ---- replica thread

    @Override
    public void append(Proposal txn) {
        current.add(txn);
    }

    @Override
    public long queuedBytes() {
        return flushedHeapBytes.get() + current.heapBytes;
    }

    @Override
    public void roll() {
        flush();
        current.startsFile = true;
    }

    @Override
    public void flush() {
        if (current.count > 0) {
            Batch batch = current;
            current = new Batch();
            batch.flushedNanos = host.nanoTime();
            flushedHeapBytes.addAndGet(batch.heapBytes);
            submit(batch);
        }
    }

    @Override
    public void perform(DurableStep step) {
        flush();
        Work work = step instanceof DurableStep.Probe ? Work.PROBE : Work.TASK;
        submit(new TaskEntry(_ -> host.performed(step, steps.perform(step)), work));
    }

    // ---- any thread

    /** Runs the task after everything that was flushed. If it fails, the server must end. */
    public void execute(Task task) {
        submit(new TaskEntry(task, Work.TASK));
    }

    private void submit(Entry entry) {
        waiting.add(entry);
        host.wakeUp();
    }

    /** How long the log thread has worked on what it took last; 0 while it has nothing to do. */
    public long busyMillis() {
        return millisSince(busySinceNanos);
    }

    /** How long the running sync has taken; 0 if none runs. */
    public long syncMillis() {
        return millisSince(syncSinceNanos);
    }

    private long millisSince(long nanos) {
        return nanos == 0 ? 0 : (host.nanoTime() - nanos) / 1_000_000;
    }

    // ---- log thread

    /** What {@link #work} would do now. */
    public Work next() {
        Entry first = taken.peek();
        LogRoom.State disk = room.state();
        if (first instanceof Batch
                && unsyncedBytes < syncBytesMax
                && disk == LogRoom.State.WRITES) {
            return Work.APPEND;
        }
        if (unsyncedTxns > 0) {
            return Work.SYNC;
        }
        if (first instanceof Batch) {
            return disk == LogRoom.State.NEEDS_SNAPSHOT ? Work.MAKE_ROOM : Work.NOTHING;
        }
        if (first instanceof TaskEntry task) {
            return task.work();
        }
        if (!waiting.isEmpty()) {
            return Work.TAKE;
        }
        return prepareDue ? Work.PREPARE : Work.NOTHING;
    }

    /**
     * Does the next piece of work.
     *
     * @return false if there was none
     * @throws IOException if the disk fails. That is final: the server must end without a retry
     */
    public boolean work() throws IOException {
        Work work = next();
        switch (work) {
            case NOTHING -> {
                // A wait for room counts as work.
                if (taken.isEmpty()) {
                    busySinceNanos = 0;
                }
            }
            case TAKE -> take();
            case APPEND -> appendUpToLimit((Batch) taken.element());
            case SYNC -> sync();
            case MAKE_ROOM -> makeRoom((Batch) taken.element());
            case TASK -> {
                prepareDue = false;
                ((TaskEntry) taken.remove()).task().run(log);
            }
            case PROBE -> ((TaskEntry) taken.remove()).task().run(log);
            case PREPARE -> {
                prepareDue = false;
                log.markSynced();
                log.zeroAhead();
            }
        }
        return work != Work.NOTHING;
    }

    private void take() {
        for (Entry entry = waiting.poll(); entry != null; entry = waiting.poll()) {
            taken.add(entry);
        }
        busySinceNanos = host.nanoTime() | 1;
    }

    private void appendUpToLimit(Batch batch) throws IOException {
        if (batch.appended == 0) {
            host.waited(busySinceNanos - batch.flushedNanos);
            if (batch.startsFile) {
                log.roll();
            }
        }
        // The replica reads this object for each transaction. Using its fields as often would move
        // it between the cores.
        TxnLog target = log;
        LogRoom disk = room;
        long unsynced = unsyncedBytes;
        long bytesMax = syncBytesMax - unsynced;
        long bytes = 0;
        long heapBytes = 0;
        long zxid = lastAppended;
        int index = batch.appended;
        for (; index < batch.count && bytes < bytesMax; index++) {
            Proposal txn = batch.txns[index];
            if (!disk.admits(txn.txn().length(), unsynced + bytes)) {
                break;
            }
            batch.txns[index] = null;
            zxid = txn.zxid();
            target.append(zxid, txn.txn());
            bytes += txn.txn().length();
            heapBytes += txn.heapBytes();
        }
        lastAppended = zxid;
        unsyncedTxns += index - batch.appended;
        unsyncedBytes += bytes;
        unsyncedHeapBytes += heapBytes;
        batch.appended = index;
        if (index == batch.count) {
            taken.remove();
        }
    }

    /** A snapshot lets a log go only if a later file exists. */
    private void makeRoom(Batch next) throws IOException {
        if (log.syncedEnd().filter(end -> room.isShort(end.position())).isEmpty()) {
            log.rollAfter(next.txns[next.appended].zxid() - 1);
        }
        room.askForSnapshot();
    }

    private void sync() throws IOException {
        long start = host.nanoTime();
        syncSinceNanos = start | 1;
        log.sync();
        syncSinceNanos = 0;
        host.synced(host.nanoTime() - start, unsyncedTxns, lastAppended);
        reportDurable();
    }

    /** Frees the queue first, because the report may run the replica, which then looks at it. */
    private void reportDurable() {
        flushedHeapBytes.addAndGet(-unsyncedHeapBytes);
        unsyncedTxns = 0;
        unsyncedBytes = 0;
        unsyncedHeapBytes = 0;
        prepareDue = true;
        host.durable(lastAppended);
    }
}
