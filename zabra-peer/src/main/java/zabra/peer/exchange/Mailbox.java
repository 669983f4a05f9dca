package zabra.peer.exchange;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jctools.queues.SpscArrayQueue;
import org.jctools.queues.SpscLinkedQueue;
import zabra.peer.limits.Account;
import zabra.peer.limits.SharedLimit;

/** Carries replies, watch events and tasks from the replica to one lane. */
public final class Mailbox {
    /** A lane's check for connections that hold memory and make no progress. */
    public interface SlowClientCheck {
        /** Any thread. */
        boolean needsCheck();

        /**
         * @param eventBytesMax connections are closed until the remaining events take no more
         * @param lanes how many lanes share that limit
         */
        void check(long eventBytesMax, int lanes);
    }

    /** Empty batches that are kept for reuse. */
    private static final int SPARE_MAX = 16;

    private final Queue<OutputBatch> posted = new SpscLinkedQueue<>();
    private final Queue<OutputBatch> spare = new SpscArrayQueue<>(SPARE_MAX);
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

    /**
     * Whether a wake-up is on its way. Both threads swap it, so a lane that clears it sees all that
     * was posted before. A failed compare-and-set would not publish the queue's weak writes.
     */
    private final AtomicBoolean awake = new AtomicBoolean();

    private final Runnable wakeUp;
    private final SharedLimit.Part eventsOfLane;
    private final Account events;
    private final SlowClientCheck slow;

    /** Replica thread. */
    private OutputBatch current;

    /** Lane thread. */
    private boolean draining;

    public Mailbox(
            Runnable wakeUp, SharedLimit.Part eventsOfLane, Account events, SlowClientCheck slow) {
        this.wakeUp = wakeUp;
        this.eventsOfLane = eventsOfLane;
        this.events = events;
        this.slow = slow;
    }

    /** Asks the lane for a {@link SlowClientCheck}. Returns false if it needs none. */
    public boolean checkSlowClients(long eventBytesMax, int lanes) {
        boolean needed = slow.needsCheck();
        if (needed) {
            execute(() -> slow.check(eventBytesMax, lanes));
        }
        return needed;
    }

    /** Runs a task on the lane's thread soon. Any thread. */
    public void execute(Runnable task) {
        tasks.add(task);
        wakeUp.run();
    }

    /** The batch that is being filled. */
    OutputBatch batch() {
        if (current == null) {
            OutputBatch used = spare.poll();
            current = used != null ? used : new OutputBatch(eventsOfLane, events);
        }
        return current;
    }

    /**
     * Puts the batch into the mailbox. Called while the replica holds the write side of the tree
     * lock.
     */
    public void post() {
        if (current != null && !current.isEmpty()) {
            current.sealEvents();
            posted.offer(current);
            current = null;
        }
    }

    /** Wakes the lane if its mailbox may have something new. */
    public boolean wake() {
        if (!posted.isEmpty() && !awake.getAndSet(true)) {
            wakeUp.run();
            return true;
        }
        return false;
    }

    /** Passes the posted output to the connections. Lane thread. */
    public void drain() {
        if (draining) {
            return;
        }
        draining = true;
        try {
            OutputBatch batch;
            while ((batch = posted.poll()) != null) {
                batch.deliver();
                if (batch.recycle()) {
                    spare.offer(batch);
                }
            }
        } finally {
            draining = false;
        }
    }

    /** Delivers the output, and runs the tasks. Lane thread. */
    public void onWakeUp() {
        // Cleared first, so that anything that is posted from now on wakes the lane again.
        awake.getAndSet(false);
        drain();
        // A task that these add has to wait for the next wake-up.
        for (int left = tasks.size(); left > 0; left--) {
            tasks.remove().run();
        }
    }
}
