package zabra.storage;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;

/**
 * A lock that shows other processes that a file is in use, also in another container or on another
 * machine. A process loses the lock when it closes any channel of that file. Thread-safe.
 */
public final class UseLock {
    /** The locked byte lies behind all data, because some file systems block readers otherwise. */
    private static final long POSITION = Long.MAX_VALUE - 1;

    private UseLock() {}

    /**
     * Tries to lock the file until the channel is closed.
     *
     * @param shared whether others may have a shared lock, too
     * @return true if another lock is in the way; false also on a file system without locks
     */
    public static boolean isRefused(FileChannel channel, boolean shared) {
        try {
            return channel.tryLock(POSITION, 1, shared) == null;
        } catch (OverlappingFileLockException e) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
