package zabra.simulator.machine;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.concurrent.Executor;
import zabra.peer.port.SnapshotPort;
import zabra.protocol.snapshot.ImageReleasedException;
import zabra.protocol.snapshot.StateImage;
import zabra.simulator.world.Dice;
import zabra.storage.LogRoom;
import zabra.storage.Snapshots;

/**
 * The snapshot thread of a simulated server. It writes an image into a temporary file, renames
 * that, and purges old files. It waits for the data disk before each of these steps.
 *
 * <p>As in the server, a failure only ends this snapshot, because the log has everything.
 */
final class SimulatedSnapshots implements SnapshotPort, Executor {

    private static final long READ_MICROS_MAX = 2_000_000;
    private static final long SMALL_READ_MICROS_MAX = 50_000;

    private final Machine machine;
    private final Processor processor;
    private final SimulatedThread thread;
    private final Snapshots snapshots;
    private final Dice dice;
    private boolean busy;

    /**
     * The work that has come, in its order. The first is running, and calls {@link #next} at its
     * end.
     */
    private final ArrayDeque<Runnable> work = new ArrayDeque<>();

    /** Null when it is written or given up. */
    private StateImage held;

    /** Whether the thread is still on its way through a large tree, which is progress. */
    private boolean reading;

    private long progressMillis;

    SimulatedSnapshots(Machine machine, Snapshots snapshots, Dice dice) {
        this.machine = machine;
        this.processor = machine.processor();
        this.thread = processor.thread(ServerThread.SNAPSHOT);
        this.snapshots = snapshots;
        this.dice = dice;
    }

    @Override
    public Optional<LogRoom> logRoom() {
        return Optional.of(snapshots.room().log());
    }

    @Override
    public boolean isBusy() {
        return busy;
    }

    @Override
    public boolean holdsImage() {
        return held != null;
    }

    @Override
    public boolean giveUp(long idleMillis) {
        long now = processor.monotonicMillis();
        if (reading && !thread.isStalled()) {
            progressMillis = now;
        }
        if (held == null || now - progressMillis < idleMillis) {
            return false;
        }
        held.release();
        held = null;
        return true;
    }

    @Override
    public void save(StateImage image) {
        busy = true;
        held = image;
        reading = true;
        progressMillis = processor.monotonicMillis();
        long generation = snapshots.generation();
        add(() ->
                thread.after(
                        readMicros(),
                        () -> {
                            reading = false;
                            onDisk(() -> write(image, generation));
                        }));
    }

    /** Writes a saved copy, deletes files, or lets the log go on. */
    @Override
    public void execute(Runnable task) {
        add(() ->
                thread.after(
                        readMicros(),
                        () -> {
                            task.run();
                            next();
                        }));
    }

    /** A tree that fits on a small disk is read quickly, unless a fault stalls the thread. */
    private long readMicros() {
        boolean small = machine.sizes().volumes().logRoomBytes() > 0;
        return dice.between(100L, small ? SMALL_READ_MICROS_MAX : READ_MICROS_MAX);
    }

    private void add(Runnable job) {
        work.add(job);
        if (work.size() == 1) {
            job.run();
        }
    }

    private void next() {
        work.remove();
        if (!work.isEmpty()) {
            work.element().run();
        }
    }

    private void onDisk(Runnable step) {
        machine.dataDrive().sync(thread, step);
    }

    private void write(StateImage image, long generation) {
        try {
            Snapshots.Unfinished file = snapshots.begin(image);
            progressMillis = processor.monotonicMillis();
            onDisk(() -> finish(file, generation));
        } catch (IOException | ImageReleasedException e) {
            failed("write a snapshot", e);
            end();
        }
    }

    private void finish(Snapshots.Unfinished file, long generation) {
        try {
            file.finish(generation);
            if (machine.sizes().volumes().purge() == Volumes.Purge.REGULAR) {
                onDisk(this::purge);
            }
        } catch (IOException e) {
            failed("finish a snapshot", e);
        }
        end();
    }

    private void end() {
        busy = false;
        held = null;
        next();
    }

    private void purge() {
        try {
            if (snapshots.purge(machine.sizes().volumes().retain()) > 0) {
                machine.checks().purged(machine.files().oldestSnapshot());
            }
        } catch (IOException e) {
            machine.checks().purged(machine.files().oldestSnapshot());
            failed("purge", e);
        }
    }

    private void failed(String what, Exception cause) {
        machine.trace("cannot " + what + ": " + cause.getMessage());
    }
}
