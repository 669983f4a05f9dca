package zabra.threads;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.locks.StampedLock;
import zabra.peer.exchange.TreeLock;

/** No reader sees a part of a change, and all threads get the lock. */
final class TreeLockRace implements Race {
    private final TreeLock lock = new TreeLock();
    private final boolean interrupted;
    private int left;
    private int right;
    private boolean sawPart;

    /**
     * @param interrupted whether the short waits end at once. No time passes in the model checker,
     *     so only an interrupt leads to the long wait
     */
    TreeLockRace(boolean interrupted) {
        this.interrupted = interrupted;
    }

    private Runnable thread(Runnable action) {
        return () -> {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
            action.run();
            Thread.interrupted();
        };
    }

    private void write() {
        lock.write(() -> {
            left++;
            right++;
        });
    }

    private void read() {
        sawPart = lock.read(() -> left != right);
    }

    @Override
    public List<Class<?>> classes() {
        return List.of(TreeLock.class, StampedLock.class);
    }

    @Override
    public List<Runnable> threads() {
        return List.of(thread(this::write), thread(this::read));
    }

    @Override
    public void check() {
        assertThat(sawPart).as("a reader saw a part of a change").isFalse();
        assertThat(lock.tryWriteLock()).as("the stamp of the free lock").isNotZero();
    }
}
