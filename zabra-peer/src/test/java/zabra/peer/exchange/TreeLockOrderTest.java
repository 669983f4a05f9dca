package zabra.peer.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** A thread that has waited gets the lock before one that releases it and takes it again. */
final class TreeLockOrderTest {
    private final TreeLock lock = new TreeLock();
    private final List<String> order = new CopyOnWriteArrayList<>();

    private static Thread waiting(Runnable action) {
        Thread thread = Thread.ofPlatform().daemon().start(action);
        while (thread.getState() != Thread.State.WAITING) {
            Thread.onSpinWait();
        }
        return thread;
    }

    @Test
    void readersDoNotStarveTheWriter() throws InterruptedException {
        long stamp = lock.readLock();
        Thread writer = waiting(() -> lock.write(() -> order.add("writer")));
        lock.unlockRead(stamp);
        lock.read(() -> order.add("reader"));
        writer.join();
        assertThat(order).containsExactly("writer", "reader");
    }

    @Test
    void theWriterDoesNotStarveReaders() throws InterruptedException {
        long stamp = lock.writeLock();
        Thread reader = waiting(() -> lock.read(() -> order.add("reader")));
        lock.unlockWrite(stamp);
        lock.write(() -> order.add("writer"));
        reader.join();
        assertThat(order).containsExactly("reader", "writer");
    }
}
