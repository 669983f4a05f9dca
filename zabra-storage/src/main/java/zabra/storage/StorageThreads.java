package zabra.storage;

import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * How the threads that write files hand work to each other, and wait for each other. The simulator
 * has its own implementation, which notices a wait that can never end.
 */
@FunctionalInterface
public interface StorageThreads {

    /** For a command, which does all work in one thread. */
    StorageThreads CALLER = Runnable::run;

    /** Runs slow work on the snapshot thread, after all work that this thread has got before. */
    void inBackground(Runnable task);

    /**
     * @param name for messages
     */
    default Lock newLock(String name) {
        return new ReentrantLock();
    }

    /** The caller is about to wait for the thread that writes a leader's state. */
    default void beforeWaitForWriter() {}
}
