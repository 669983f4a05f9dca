package zabra.simulator.machine;

import java.util.ArrayList;
import java.util.List;
import zabra.simulator.world.Dice;
import zabra.simulator.world.VirtualTime;

/** How long one of a machine's two disks takes for its work. */
final class Drive {
    /**
     * A slow sync outlasts the fault that made it slow, and {@link WritesGoOn} then takes the disk
     * for healthy. So a sync must end within the five seconds of that rule.
     */
    private static final long SLOW_SYNC_MICROS_MAX = 4_000_000;

    private final VirtualTime time;
    private final Dice dice;
    private final long syncMicrosMax;
    private final List<Runnable> waiting = new ArrayList<>();
    private long slowUntilMicros;
    private long hangsUntilMicros;
    private boolean calm;
    private long syncs;
    private long leastMicros;
    private long readNanosPerByte;

    Drive(VirtualTime time, Dice dice, long syncMicrosMax) {
        this.time = time;
        this.dice = dice;
        this.syncMicrosMax = syncMicrosMax;
    }

    /** The thread waits for one sync, and then does the step. */
    void sync(SimulatedThread thread, Runnable step) {
        syncs++;
        long factor = isSlow() ? 200 : dice.oneIn(200) && !calm ? 100 : 1;
        long most = Math.min(syncMicrosMax * factor, SLOW_SYNC_MICROS_MAX);
        thread.after(leastMicros + dice.between(20L, most), () -> await(thread, step));
    }

    /** The thread does the step as soon as the disk does not hang. */
    void await(SimulatedThread thread, Runnable step) {
        if (hangs()) {
            waiting.add(() -> sync(thread, step));
        } else {
            step.run();
        }
    }

    /** Simulated files are tiny, so each byte may stand for many. */
    void setReadNanosPerByte(long nanos) {
        readNanosPerByte = nanos;
    }

    long readMicros(long bytes) {
        return bytes * readNanosPerByte / 1_000;
    }

    long syncs() {
        return syncs;
    }

    void setLeastMicros(long micros) {
        leastMicros = micros;
    }

    void slow(long micros) {
        slowUntilMicros = time.nowMicros() + micros;
    }

    void hang(long micros) {
        hangsUntilMicros = time.nowMicros() + micros;
        time.after(micros, this::goOn);
    }

    /** No sync takes unusually long by chance any more. */
    void calm() {
        calm = true;
    }

    void heal() {
        slowUntilMicros = 0;
        hangsUntilMicros = 0;
        goOn();
    }

    boolean isSlow() {
        return time.nowMicros() < slowUntilMicros;
    }

    boolean hangs() {
        return time.nowMicros() < hangsUntilMicros;
    }

    private void goOn() {
        if (!hangs()) {
            waiting.forEach(Runnable::run);
            waiting.clear();
        }
    }
}
