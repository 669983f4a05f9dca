package zabra.client.session;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/**
 * Knows whether anybody still waits for a future, directly or through its stages. Each stage has a
 * demand of its own. Thread-safe.
 */
public final class Demand {
    private final BooleanSupplier isDone;
    private final IntSupplier dependents;
    private final Runnable onChange;
    private final List<Demand> stages = new ArrayList<>();
    private Runnable onDropped = () -> {};
    private int threads;

    /** The dependents of the future that are stages, or older than this demand. */
    private int knownDependents;

    /** Until the first wait or stage, the caller is expected to come for the result. */
    private boolean used;

    /** {@code onChange} runs without a lock when somebody starts or stops waiting. */
    public Demand(BooleanSupplier isDone, IntSupplier dependents, Runnable onChange) {
        this.isDone = isDone;
        this.dependents = dependents;
        this.knownDependents = dependents.getAsInt();
        this.onChange = onChange;
    }

    /** Returns the demand of a new stage. */
    public Demand addStage(BooleanSupplier isStageDone, IntSupplier stageDependents) {
        Demand stage = new Demand(isStageDone, stageDependents, onChange);
        synchronized (this) {
            used = true;
            stages.add(stage);
            knownDependents++;
        }
        onChange.run();
        return stage;
    }

    /** Runs the action if {@link #isWanted} finds that this stage has ended before its source. */
    public synchronized void whenDropped(Runnable action) {
        onDropped = action;
    }

    public void beginWait() {
        addThreads(1, true);
    }

    public void endWait() {
        addThreads(-1, true);
    }

    /** A thread looks for the result without waiting. */
    public void poll() {
        addThreads(1, false);
        addThreads(-1, false);
    }

    private void addThreads(int count, boolean waits) {
        synchronized (this) {
            threads += count;
            used |= waits;
        }
        onChange.run();
    }

    /** Whether a result would reach anybody now. */
    public synchronized boolean isWanted() {
        // A future such as that of allOf waits without making a stage.
        boolean wanted = threads > 0 || !used || dependents.getAsInt() > knownDependents;
        for (Demand stage : List.copyOf(stages)) {
            if (stage.dropIfDone()) {
                stages.remove(stage);
            } else {
                wanted |= stage.isWanted();
            }
        }
        return wanted;
    }

    private synchronized boolean dropIfDone() {
        boolean done = isDone.getAsBoolean();
        if (done) {
            onDropped.run();
        }
        return done;
    }
}
