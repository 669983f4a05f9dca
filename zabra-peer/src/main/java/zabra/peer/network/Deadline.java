package zabra.peer.network;

import java.util.concurrent.TimeUnit;

/**
 * A timer of the loop whose time moves often. An earlier time wakes the loop. A later time costs
 * nothing at once: the loop moves its timer when it has other work, and so does not wake for a time
 * that no longer holds.
 */
final class Deadline {
    private static final long NEVER = Long.MAX_VALUE;

    /** Callers round to milliseconds, so a smaller difference is no change. */
    private static final long ROUNDING_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /** A busy loop moves its timer only this often. */
    private static final long MOVE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final Loop loop;
    private final Runnable action;
    private final long originNanos;

    /** When the action is due. All times count from the origin. */
    private volatile long dueNanos = NEVER;

    /** When the loop's timer ends. Only the loop writes this field. */
    private volatile long timerNanos = NEVER;

    private Loop.Timer timer = () -> {};

    /**
     * @param action runs on the loop. It must lead to a new call of {@link #set}, if it shall run
     *     again
     */
    Deadline(Loop loop, Runnable action) {
        this.loop = loop;
        this.action = action;
        originNanos = loop.nanos();
    }

    /** The action is due in so many milliseconds, and no longer at the last time. Any thread. */
    void set(long millis) {
        long due = now() + TimeUnit.MILLISECONDS.toNanos(millis);
        dueNanos = due;
        if (due + ROUNDING_NANOS < timerNanos) {
            loop.execute(this::moveTimer);
        }
    }

    /** The loop is awake anyway. Loop only. */
    void catchUp() {
        if (timerNanos != NEVER && dueNanos - timerNanos >= MOVE_NANOS) {
            moveTimer();
        }
    }

    /** Loop only. */
    void cancel() {
        dueNanos = NEVER;
        moveTimer();
    }

    private void moveTimer() {
        timer.cancel();
        // A concurrent call of set either sees this value, or has already written its time.
        timerNanos = NEVER;
        long due = dueNanos;
        if (due != NEVER) {
            timer = loop.after(Math.max(0, Math.ceilDiv(due - now(), ROUNDING_NANOS)), this::ended);
            timerNanos = due;
        }
    }

    private void ended() {
        timerNanos = NEVER;
        if (dueNanos <= now() + ROUNDING_NANOS) {
            action.run();
        } else {
            moveTimer();
        }
    }

    private long now() {
        return loop.nanos() - originNanos;
    }
}
