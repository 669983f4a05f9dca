package zabra.peer.exchange;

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
 */
public final class TreeLock {
    private final StampedLock lock = new StampedLock();

    public long readLock() {
        return lock.readLock();
    }

    public void unlockRead(long stamp) {
        lock.unlockRead(stamp);
    }

    public long writeLock() {
        return lock.writeLock();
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
