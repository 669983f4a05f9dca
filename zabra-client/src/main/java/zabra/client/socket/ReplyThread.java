package zabra.client.socket;

import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Completes the application's futures in order. A stage that waits for a future may need a later
 * reply, so a new thread takes over from it. Thread-safe.
 */
final class ReplyThread {
    static final long CHECK_MILLIS = 1_000;
    private static final int REPLACED_MAX = 16;

    private final ConcurrentLinkedQueue<Runnable> queue = new ConcurrentLinkedQueue<>();
    private final AtomicInteger replaced = new AtomicInteger();
    private volatile SerialThread current = new SerialThread(ClientThread.Role.REPLIES);
    private @Nullable Runnable nextAtLastCheck;

    synchronized void execute(List<Runnable> deliveries) {
        queue.addAll(deliveries);
        SerialThread thread = current;
        thread.execute(() -> drain(thread));
    }

    private void drain(SerialThread thread) {
        while (thread.equals(current)) {
            Runnable next = queue.poll();
            if (next == null) {
                return;
            }
            ClientThread.runGuarded(next);
        }
    }

    /**
     * Replaces the thread if it waits for a future, and has delivered nothing since the last check.
     */
    synchronized void check() {
        Runnable next = queue.peek();
        if (next != null
                && next.equals(nextAtLastCheck)
                && current.waitsForFuture()
                && replaced.get() < REPLACED_MAX) {
            replaced.incrementAndGet();
            current.execute(replaced::decrementAndGet);
            current.stop();
            current = new SerialThread(ClientThread.Role.REPLIES);
            execute(List.of());
        }
        nextAtLastCheck = next;
    }

    void stop() {
        current.stop();
    }
}
