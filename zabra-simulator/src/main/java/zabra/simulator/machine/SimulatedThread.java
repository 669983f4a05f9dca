package zabra.simulator.machine;

import java.util.ArrayDeque;
import zabra.simulator.world.Incarnation;
import zabra.simulator.world.VirtualTime;

/** One thread of a server. Its steps are events. While it stalls they wait, in order. */
final class SimulatedThread {
    private final Processor processor;
    private final Incarnation life;
    private final VirtualTime time;
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
    private long stalledUntilMicros;

    /** The steps before the next stall; negative if none is planned. */
    private int stepsLeft = -1;

    private long plannedMicros;

    SimulatedThread(Processor processor, Incarnation life, VirtualTime time) {
        this.processor = processor;
        this.life = life;
        this.time = time;
    }

    /** Does the step that much later, or when the thread runs again. */
    void after(long micros, Runnable step) {
        life.after(micros + processor.leadMicros(), () -> run(step));
    }

    /** Does the step now, or when the thread runs again. Only in an event of the process. */
    void run(Runnable step) {
        if (waiting.isEmpty() && !stallsNow()) {
            step.run();
        } else {
            waiting.add(step);
        }
    }

    /** The thread does so many more steps, and then stalls. */
    void stall(int steps, long micros) {
        if (steps == 0) {
            begin(micros);
        } else {
            stepsLeft = steps;
            plannedMicros = micros;
        }
    }

    boolean isStalled() {
        return time.nowMicros() < stalledUntilMicros;
    }

    void heal() {
        stepsLeft = -1;
        if (isStalled()) {
            stalledUntilMicros = 0;
            life.after(0, this::goOn);
        }
    }

    private boolean stallsNow() {
        if (!isStalled()) {
            boolean planned = stepsLeft >= 0 && stepsLeft-- == 0;
            begin(planned ? plannedMicros : processor.preemptionMicros());
        }
        return isStalled();
    }

    private void begin(long micros) {
        if (micros > 0) {
            stalledUntilMicros = Math.max(stalledUntilMicros, time.nowMicros() + micros);
            life.after(micros, this::goOn);
        }
    }

    private void goOn() {
        while (life.isAlive() && !waiting.isEmpty() && !stallsNow()) {
            waiting.remove().run();
        }
    }
}
