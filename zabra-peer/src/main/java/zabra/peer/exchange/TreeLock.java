package zabra.peer.exchange;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.StampedLock;
import java.util.function.Supplier;

/**
 * The lock between threads that read the tree and the one that changes it.
 *
 * <p>A lane takes the read side once per batch of input, and then empties its mailbox. The replica
 * takes the write side once per batch of committed transactions, and posts replies and watch events
 * to the mailboxes before it releases the lock. This has three consequences. (1) No reader sees a
 * part of a transaction. (2) If a reader can see a change, the events and replies of that change
 * were in its mailbox when it took the lock, and were sent before its own reply. (3) A session that
 * got the reply to its write also sees the result. The cost is two uncontended atomic operations
 * per batch, not per request.
 *
 * <p>The lock is not fair, because that would cost a wake-up for each batch. But a thread that has
 * waited for a millisecond goes before all that come later.
 */
public final class TreeLock {
    private static final long UNFAIR_MILLIS = 1;

    /** A thread that already has the read side must not wait for a writer for ever. */
    private static final long QUEUE_MILLIS_MAX = 1_000;

    private final StampedLock lock = new StampedLock();

    /** The thread that holds it gets the lock next. */
    private final ReentrantLock queue = new ReentrantLock(true);

    public long readLock() {
        long stamp = tryLock(false);
        return stamp != 0 ? stamp : lockInOrder(false);
    }

    private long tryLock(boolean write) {
        if (queue.isLocked()) {
            return 0;
        }
        long stamp = write ? lock.tryWriteLock() : lock.tryReadLock();
        if (stamp != 0) {
            return stamp;
        }
        try {
            return write
                    ? lock.tryWriteLock(UNFAIR_MILLIS, TimeUnit.MILLISECONDS)
                    : lock.tryReadLock(UNFAIR_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return 0;
        }
    }

    private long lockInOrder(boolean write) {
        boolean first = false;
        try {
            first = queue.tryLock(QUEUE_MILLIS_MAX, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        try {
            return write ? lock.writeLock() : lock.readLock();
        } finally {
            if (first) {
                queue.unlock();
            }
        }
    }

    public void unlockRead(long stamp) {
        lock.unlockRead(stamp);
    }

    public long writeLock() {
        long stamp = tryWriteLock();
        return stamp != 0 ? stamp : lockInOrder(true);
    }

    /** Waits a millisecond at most. Returns 0 if the lock is still taken then. */
    public long tryWriteLock() {
        return tryLock(true);
    }

    public void unlockWrite(long stamp) {
        lock.unlockWrite(stamp);
    }

    /** Runs {@code action} under the read side. */
    public <T> T read(Supplier<T> action) {
        long stamp = readLock();
        try {
            return action.get();
        } finally {
            unlockRead(stamp);
        }
    }

    /** Runs {@code action} under the write side. */
    public void write(Runnable action) {
        long stamp = writeLock();
        try {
            action.run();
        } finally {
            unlockWrite(stamp);
        }
    }
}
