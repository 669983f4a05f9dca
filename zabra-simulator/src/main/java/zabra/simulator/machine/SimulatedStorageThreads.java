package zabra.simulator.machine;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import zabra.simulator.check.Violation;
import zabra.simulator.world.Dice;
import zabra.storage.StorageThreads;

/**
 * The locks of one server's files, and the thread that writes a leader's state. A wait that could
 * never end breaks the rule.
 *
 * <p>A simulated step cannot pause. So when a thread waits for the writer, the writer does its open
 * tasks inside that step, as another owner of locks.
 */
final class SimulatedStorageThreads implements StorageThreads {

    static final String RULE = "each wait for a lock ends";

    private final Machine machine;
    private final SimulatedThread writer;
    private final Dice dice;
    private final Executor background;
    private final ArrayDeque<Runnable> writes = new ArrayDeque<>();

    /** The locks of the running thread, and those of the thread that waits for the writer. */
    private List<String> held = new ArrayList<>();

    private List<String> heldByWaiter = List.of();

    /** Pairs of locks of which some thread has taken the second while it had the first. */
    private final Set<List<String>> orders = new LinkedHashSet<>();

    SimulatedStorageThreads(Machine machine, Dice dice, Executor background) {
        this.machine = machine;
        this.writer = machine.processor().thread(ServerThread.SYNC_WRITER);
        this.dice = dice;
        this.background = background;
    }

    @Override
    public void inBackground(Runnable task) {
        background.execute(task);
    }

    /** Gives a task to the writer. */
    void write(Runnable task) {
        writes.add(task);
        writer.after(
                dice.between(10L, 20_000L),
                () -> machine.dataDrive().await(writer, this::writeNext));
    }

    private void writeNext() {
        if (!writes.isEmpty()) {
            writes.remove().run();
        }
    }

    @Override
    public void beforeWaitForWriter() {
        heldByWaiter = held;
        held = new ArrayList<>();
        try {
            while (!writes.isEmpty()) {
                writeNext();
            }
        } finally {
            held = heldByWaiter;
            heldByWaiter = List.of();
        }
    }

    @Override
    public Lock newLock(String name) {
        return new WatchedLock(name);
    }

    private void take(String lock) {
        machine.checks().counts().checked(RULE);
        if (heldByWaiter.contains(lock)) {
            throw new Violation(
                    RULE,
                    "%s: the writer of a state needs the lock of %s, whose owner waits for it"
                            .formatted(machine.name(), lock));
        }
        if (!held.contains(lock)) {
            for (String earlier : held) {
                if (orders.contains(List.of(lock, earlier))) {
                    throw new Violation(
                            RULE,
                            "%s takes the locks of %s and of %s in both orders"
                                    .formatted(machine.name(), earlier, lock));
                }
                orders.add(List.of(earlier, lock));
            }
        }
        held.add(lock);
    }

    private final class WatchedLock extends ReentrantLock {

        private static final long serialVersionUID = 1L;

        private final String name;

        WatchedLock(String name) {
            this.name = name;
        }

        @Override
        public void lock() {
            take(name);
        }

        @Override
        public void unlock() {
            held.remove(name);
        }
    }
}
