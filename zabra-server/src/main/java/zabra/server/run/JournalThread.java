package zabra.server.run;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.peer.durable.DurableStep;
import zabra.peer.durable.DurableSteps;
import zabra.peer.durable.LogHost;
import zabra.peer.durable.LogWriter;
import zabra.peer.durable.StepResult;
import zabra.storage.LogRoom;
import zabra.storage.TxnLog;

/**
 * The log thread: runs a {@link LogWriter}, and records its times. A failure to write or sync ends
 * the server without a retry.
 */
public final class JournalThread {
    private static final Logger LOG = LoggerFactory.getLogger(JournalThread.class);

    /** A server that stops waits this long for one sync. */
    private static final int STOP_SYNC_MILLIS_MAX = 10_000;

    private final TxnLog log;
    private final LogWriter writer;
    private final long warnMillis;
    private final Fatal fatal;
    private final DiskStats stats;
    private final Thread thread;
    private LongConsumer durable;
    private BiConsumer<DurableStep, StepResult> performed;
    private volatile boolean stopping;

    /**
     * @param steps for the same log
     * @param warnMillis a longer sync logs a warning
     */
    public JournalThread(
            TxnLog log,
            LogRoom room,
            DurableSteps steps,
            long warnMillis,
            DiskStats stats,
            Fatal fatal) {
        this.log = log;
        this.writer =
                new LogWriter(log, room, steps::perform, LogWriter.SYNC_BYTES_MAX, new Host());
        this.warnMillis = warnMillis;
        this.stats = stats;
        this.fatal = fatal;
        this.thread = new Thread(this::run, "zabra-journal");
    }

    public LogWriter writer() {
        return writer;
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
        stopping = true;
        LockSupport.unpark(thread);
        while (!thread.join(Duration.ofSeconds(1))) {
            if (writer.syncMillis() > STOP_SYNC_MILLIS_MAX) {
                return false;
            }
        }
        return true;
    }

    private void run() {
        try (log) {
            boolean running = true;
            while (running) {
                running = workOrWait();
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
     * Returns false when the thread is to stop and has no work left. This is a method of its own
     * because the JVM compiles a running loop only after some 60,000 rounds.
     */
    private boolean workOrWait() throws IOException, InterruptedException {
        // Read the flag first, so that the writer sees all that was flushed before the stop.
        boolean stop = stopping;
        if (writer.work()) {
            return true;
        }
        if (stop) {
            return false;
        }
        LockSupport.park(this);
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        return true;
    }

    private final class Host implements LogHost {
        @Override
        public long nanoTime() {
            return System.nanoTime();
        }

        @Override
        public void wakeUp() {
            LockSupport.unpark(thread);
        }

        @Override
        public void waited(long nanos) {
            stats.queued().add(nanos / 1000);
        }

        @Override
        public void synced(long nanos, int txns, long lastZxid) {
            stats.synced(nanos, txns);
            if (nanos / 1_000_000 > warnMillis) {
                stats.syncWasSlow();
                LOG.warn(
                        "fsync-ing the write ahead log took {}ms which will adversely affect"
                                + " operation latency. Is the disk shared or slow?",
                        nanos / 1_000_000);
            }
        }

        @Override
        public void durable(long zxid) {
            durable.accept(zxid);
        }

        @Override
        public void performed(DurableStep step, StepResult result) {
            performed.accept(step, result);
        }
    }
}
