package zabra.simulator.machine;

import java.io.IOException;
import java.util.concurrent.Executor;
import zabra.peer.port.SnapshotPort;
import zabra.protocol.snapshot.ImageReleasedException;
import zabra.protocol.snapshot.StateImage;
import zabra.simulator.world.Dice;
import zabra.storage.Snapshots;

/**
 * The snapshot thread of a simulated server. It writes an image into a temporary file, renames
 * that, and purges old files. It waits for the data disk before each of these steps.
 *
 * <p>As in the server, a failure only ends this snapshot, because the log has everything.
 */
final class SimulatedSnapshots implements SnapshotPort, Executor {
    private static final int RETAIN = 3;
    private static final long READ_MICROS_MAX = 2_000_000;

    private final Machine machine;
    private final Processor processor;
    private final SimulatedThread thread;
    private final Snapshots snapshots;
    private final Dice dice;
    private boolean busy;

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
        thread.after(
                dice.between(100L, READ_MICROS_MAX),
                () -> {
                    reading = false;
                    onDisk(() -> write(image, generation));
                });
    }

    /** Writes a saved copy. */
    @Override
    public void execute(Runnable task) {
        thread.after(dice.between(100L, READ_MICROS_MAX), task);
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
            onDisk(this::purge);
        } catch (IOException e) {
            failed("finish a snapshot", e);
        }
        end();
    }

    private void end() {
        busy = false;
        held = null;
    }

    private void purge() {
        try {
            snapshots.purge(RETAIN);
        } catch (IOException e) {
            failed("purge", e);
        }
    }

    private void failed(String what, Exception cause) {
        machine.trace("cannot " + what + ": " + cause.getMessage());
    }
}
