package zabra.simulator.machine;

import java.io.IOException;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import zabra.peer.durable.DurableStep;
import zabra.peer.durable.LogHost;
import zabra.peer.durable.LogWriter;
import zabra.peer.durable.StepResult;
import zabra.storage.LogRoom;
import zabra.storage.TxnLog;

/**
 * Runs the server's {@link LogWriter} in simulated time. Each sync and each step waits for the disk
 * first, and anything may happen meanwhile. A failure of the disk ends the process.
 */
final class SimulatedLogThread implements LogHost {
    /** The time to wake up, and to go on after the disk has answered. */
    private static final long SWITCH_MICROS = 10;

    private static final Set<LogWriter.Work> NEEDS_DISK =
            EnumSet.of(LogWriter.Work.SYNC, LogWriter.Work.MAKE_ROOM, LogWriter.Work.TASK);

    private final Machine machine;
    private final Processor processor;
    private final SimulatedThread thread;
    private final LogWriter writer;
    private final LongConsumer durable;
    private final BiConsumer<DurableStep, StepResult> performed;
    private final LongSupplier bytesRead;
    private long readBeforeWork;
    private boolean awake;

    /**
     * @param bytesRead counts what the server reads from its disks
     * @param durable receives the last durable zxid after each sync
     * @param performed receives each completed step
     */
    SimulatedLogThread(
            Machine machine,
            TxnLog log,
            LogRoom room,
            LogWriter.Steps steps,
            LongSupplier bytesRead,
            LongConsumer durable,
            BiConsumer<DurableStep, StepResult> performed) {
        this.machine = machine;
        this.processor = machine.processor();
        this.thread = processor.thread(ServerThread.LOG);
        int syncBytesMax = machine.options().log().writer().syncBytesMax();
        this.writer = new LogWriter(log, room, steps, syncBytesMax, this);
        this.bytesRead = bytesRead;
        this.durable = durable;
        this.performed = performed;
    }

    LogWriter writer() {
        return writer;
    }

    /** Works until the writer needs the disk, or has nothing to do. */
    private void run() {
        while (!NEEDS_DISK.contains(writer.next())) {
            if (!work()) {
                awake = false;
                return;
            }
        }
        if (writer.next() != LogWriter.Work.TASK) {
            machine.logDrive().sync(thread, this::workOnDisk);
        } else {
            // A step may change the files of both disks.
            Runnable step = () -> machine.logDrive().await(thread, this::workOnDisk);
            machine.dataDrive().sync(thread, step);
        }
    }

    private void workOnDisk() {
        readBeforeWork = bytesRead.getAsLong();
        if (work()) {
            thread.after(readMicros() + SWITCH_MICROS, this::run);
        }
    }

    /** The time for what the present work has read. */
    private long readMicros() {
        return machine.dataDrive().readMicros(bytesRead.getAsLong() - readBeforeWork);
    }

    /** Returns false if there was no work, or if the disk has failed. */
    private boolean work() {
        try {
            return writer.work();
        } catch (IOException e) {
            machine.diskFailed("the log cannot be written", e);
            return false;
        }
    }

    @Override
    public long nanoTime() {
        return processor.nanos();
    }

    @Override
    public void wakeUp() {
        if (!awake) {
            awake = true;
            thread.after(SWITCH_MICROS, this::run);
        }
    }

    @Override
    public void waited(long nanos) {}

    /** The checks believe the disk itself, not the server. */
    @Override
    public void synced(long nanos, int txns, long lastZxid) {
        if (!machine.logDisk().hasUnsynced("log.")) {
            machine.checks().synced(machine.name(), lastZxid);
        }
    }

    @Override
    public void durable(long zxid) {
        durable.accept(zxid);
    }

    @Override
    public void performed(DurableStep step, StepResult result) {
        if (readMicros() == 0) {
            performed.accept(step, result);
        } else {
            thread.after(readMicros(), () -> performed.accept(step, result));
        }
    }
}
