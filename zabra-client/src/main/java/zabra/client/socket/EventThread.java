package zabra.client.socket;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * Calls watchers and listeners, and holds later replies back until they have returned. A watcher
 * may need one of those replies, so the wait has limits.
 */
public final class EventThread {
    private static final long POLL_MILLIS = 10;
    private static final int POLLS_MAX = 100;
    private static final int BLOCKED_POLLS_MAX = 10;
    private static final ThreadLocal<EventThread> CURRENT = new ThreadLocal<>();

    private final SerialThread thread = new SerialThread(ClientThread.Role.EVENTS);
    private final AtomicInteger pending = new AtomicInteger();
    private boolean waitsForReply;

    /** The watchers took too long. Replies pass them until they have caught up. */
    private boolean behind;

    EventThread() {}

    /** Says whether the current thread waits for a reply. If it runs a watcher, replies pass it. */
    public static void waitsForReply(boolean waits) {
        if (ClientThread.isCurrent(ClientThread.Role.EVENTS)) {
            CURRENT.get().setWaitsForReply(waits);
        }
    }

    private synchronized void setWaitsForReply(boolean waits) {
        waitsForReply = waits;
        notifyAll();
    }

    void execute(Runnable callback) {
        pending.incrementAndGet();
        thread.execute(() -> {
            CURRENT.set(this);
            ClientThread.runGuarded(callback);
            onReturned();
        });
    }

    private synchronized void onReturned() {
        if (pending.decrementAndGet() == 0) {
            behind = false;
            notifyAll();
        }
    }

    /**
     * Waits for the callbacks so far. It counts polls, so that a pause of the JVM does not count.
     */
    void awaitCallbacks() {
        int blockedPolls = 0;
        for (int polls = 0;
                pending.get() > 0 && poll(polls >= POLLS_MAX || blockedPolls >= BLOCKED_POLLS_MAX);
                polls++) {
            blockedPolls = thread.isBlocked() ? blockedPolls + 1 : 0;
        }
    }

    /** Returns whether it has waited. */
    @SuppressWarnings("WaitNotInLoop") // The caller has the loop.
    private synchronized boolean poll(boolean giveUp) {
        if (pending.get() == 0 || waitsForReply || behind) {
            return false;
        }
        behind = giveUp;
        try {
            wait(POLL_MILLIS);
        } catch (InterruptedException e) {
            // Only a stage of the application interrupts this thread, and that stage is over.
        }
        return true;
    }

    void stop() {
        thread.stop();
    }
}
