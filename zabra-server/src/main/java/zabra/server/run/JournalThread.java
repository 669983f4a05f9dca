package zabra.server.run;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.peer.durable.DurableStep;
import zabra.peer.durable.DurableSteps;
import zabra.peer.durable.Journal;
import zabra.peer.durable.StepResult;
import zabra.protocol.quorum.QuorumMessage.Proposal;
import zabra.storage.TxnLog;

/**
 * Writes the transaction log: takes everything that waits, appends it, syncs once, and reports the
 * last durable zxid. While a sync runs the next batch gathers, so batches grow with load.
 *
 * <p>A failure to write or sync is final: the server ends without a retry.
 */
public final class JournalThread implements Journal {
    private static final Logger LOG = LoggerFactory.getLogger(JournalThread.class);

    /**
     * The most bytes per sync. Without a limit, a server that catches up could block a shared disk
     * for a long time.
     */
    private static final int SYNC_BYTES_MAX = 4 << 20;

    /** A server that stops waits this long for one sync. */
    private static final int STOP_SYNC_MILLIS_MAX = 10_000;

    /** The transactions of one flush of the replica. */
    private static final class Batch {
        private Proposal[] txns = new Proposal[64];
        private int count;

        /** When it was handed over, {@link System#nanoTime}. */
        private long since;

        private long heapBytes;
        private boolean rollFirst;

        /** Runs after the batch's transactions; null for none. */
        private DurableStep step;

        /** The same for work of other threads than the replica. */
        private Task task;

        void add(Proposal txn) {
            if (count == txns.length) {
                txns = Arrays.copyOf(txns, count * 2);
            }
            txns[count++] = txn;
            heapBytes += txn.heapBytes();
        }
    }

    /**
     * Work on the journal thread, while all appended transactions are durable. A failure ends the
     * server.
     */
    @FunctionalInterface
    public interface Task {
        void run(TxnLog log) throws IOException;
    }

    private static final Batch STOP = new Batch();

    private final TxnLog log;
    private final DurableSteps steps;
    private final long warnMillis;
    private final Fatal fatal;
    private final DiskStats stats;
    private final BlockingQueue<Batch> queue = new LinkedBlockingQueue<>();
    private final AtomicLong queuedBytes = new AtomicLong();
    private final Thread thread;
    private LongConsumer durable;
    private BiConsumer<DurableStep, StepResult> performed;
    private Batch current = new Batch();

    /** Transactions appended since the last sync. */
    private int unsynced;

    private long unsyncedBytes;
    private long unsyncedHeapBytes;
    private long lastAppended;

    /** Whether the thread has asked for short time slices. */
    private boolean prompt;

    /** The start of the current batch, {@link System#nanoTime}; 0 while the thread waits. */
    private volatile long busySince;

    /** The same for the sync that is running. */
    private volatile long syncingSince;

    /**
     * @param steps for the same log
     * @param warnMillis a longer sync logs a warning
     */
    public JournalThread(
            TxnLog log, DurableSteps steps, long warnMillis, DiskStats stats, Fatal fatal) {
        this.log = log;
        this.steps = steps;
        this.warnMillis = warnMillis;
        this.stats = stats;
        this.fatal = fatal;
        this.thread = new Thread(this::run, "zabra-journal");
    }

    /**
     * @param durable receives the last durable zxid after each sync
     * @param performed receives each completed step
     */
    public void start(LongConsumer durable, BiConsumer<DurableStep, StepResult> performed) {
        this.durable = durable;
        this.performed = performed;
        thread.start();
    }

    /**
     * Writes what was flushed, closes the log, ends the thread. After the replica has stopped.
     *
     * @return false if the thread still waits for a disk that stands still
     */
    public boolean stop() throws InterruptedException {
        queue.add(STOP);
        while (!thread.join(Duration.ofSeconds(1))) {
            if (syncMillis() > STOP_SYNC_MILLIS_MAX) {
                return false;
            }
        }
        return true;
    }

    /** How long the current batch has taken; 0 while idle. Any thread. */
    public long busyMillis() {
        return millisSince(busySince);
    }

    /** How long the running sync has taken; 0 if none is running. Any thread. */
    public long syncMillis() {
        return millisSince(syncingSince);
    }

    /** Runs the task between two batches. Any thread. */
    public void execute(Task task) {
        Batch batch = new Batch();
        batch.task = task;
        queue.add(batch);
    }

    private static long millisSince(long since) {
        return since == 0 ? 0 : (System.nanoTime() - since) / 1_000_000;
    }

    // ---- replica thread

    @Override
    public void append(Proposal txn) {
        current.add(txn);
    }

    @Override
    public long queuedBytes() {
        return queuedBytes.get() + current.heapBytes;
    }

    @Override
    public void roll() {
        flush();
        current.rollFirst = true;
    }

    @Override
    public void flush() {
        if (current.count > 0) {
            current.since = System.nanoTime();
            queuedBytes.addAndGet(current.heapBytes);
            queue.add(current);
            current = new Batch();
        }
    }

    @Override
    public void perform(DurableStep step) {
        flush();
        current.step = step;
        queue.add(current);
        current = new Batch();
    }

    // ---- journal thread

    private void run() {
        List<Batch> taken = new ArrayList<>();
        try (log) {
            boolean running = true;
            while (running) {
                running = writeNext(taken);
            }
        } catch (IOException e) {
            fatal.end(
                    "The transaction log cannot be written ("
                            + e.getMessage()
                            + "). Nothing that was acknowledged is lost; free space or repair the"
                            + " disk and start again.",
                    e);
        } catch (InterruptedException e) {
            fatal.end("The log thread was interrupted.", e);
        } catch (RuntimeException | Error e) {
            fatal.end("The log thread failed because of an internal error.", e);
        }
    }

    /**
     * Waits for batches, and writes them. Returns false after the last one. This is a method of its
     * own because the JVM compiles a running loop only after some 60,000 rounds.
     */
    private boolean writeNext(List<Batch> taken) throws IOException, InterruptedException {
        hurry();
        Batch next = queue.poll();
        if (next == null) {
            busySince = 0;
            next = queue.take();
        }
        busySince = System.nanoTime() | 1;
        taken.add(next);
        queue.drainTo(taken);
        boolean stop = false;
        for (Batch batch : taken) {
            stop |= batch == STOP;
            if (batch.count > 0) {
                stats.queued().add((busySince - batch.since) / 1000);
            }
            append(batch);
            if (batch.step != null) {
                settle();
                performed.accept(batch.step, steps.perform(batch.step));
            } else if (batch.task != null) {
                settle();
                batch.task.run(log);
            }
        }
        taken.clear();
        if (settle() && queue.isEmpty()) {
            log.markSynced();
            log.zeroAhead();
        }
        return !stop;
    }

    /** Asks for short time slices, so that the thread gets a core soon after a sync. */
    private void hurry() {
        if (!prompt && ThreadUrgency.isLinked()) {
            prompt = true;
            ThreadUrgency.prompt();
        }
    }

    private void append(Batch batch) throws IOException {
        if (batch.rollFirst) {
            log.roll();
        }
        for (int from = 0; from < batch.count; ) {
            from = appendUpToLimit(batch.txns, from, batch.count);
            if (unsyncedBytes >= SYNC_BYTES_MAX) {
                settle();
            }
        }
    }

    /** Appends until a sync is due, and returns the index of the next transaction. */
    private int appendUpToLimit(Proposal[] txns, int from, int count) throws IOException {
        // The replica reads this object for each transaction. Writing its fields as often would
        // move it between the cores.
        long bytes = unsyncedBytes;
        long heapBytes = unsyncedHeapBytes;
        int to = from;
        for (; to < count && bytes < SYNC_BYTES_MAX; to++) {
            bytes += txns[to].txn().length();
            heapBytes += txns[to].heapBytes();
        }
        lastAppended = txns[to - 1].zxid();
        TxnLog target = log;
        for (int i = from; i < to; i++) {
            target.append(txns[i].zxid(), txns[i].txn());
            txns[i] = null;
        }
        unsynced += to - from;
        unsyncedBytes = bytes;
        unsyncedHeapBytes = heapBytes;
        return to;
    }

    /** Syncs what was appended. Returns whether there was anything. */
    private boolean settle() throws IOException {
        if (unsynced == 0) {
            return false;
        }
        sync(unsynced);
        queuedBytes.addAndGet(-unsyncedHeapBytes);
        unsynced = 0;
        unsyncedBytes = 0;
        unsyncedHeapBytes = 0;
        durable.accept(lastAppended);
        return true;
    }

    private void sync(int txns) throws IOException {
        long start = System.nanoTime();
        syncingSince = start | 1;
        log.sync();
        syncingSince = 0;
        long nanos = System.nanoTime() - start;
        stats.synced(nanos, txns);
        if (nanos / 1_000_000 > warnMillis) {
            stats.syncWasSlow();
            LOG.warn(
                    "fsync-ing the write ahead log took {}ms which will adversely affect operation"
                            + " latency. Is the disk shared or slow?",
                    nanos / 1_000_000);
        }
    }
}
