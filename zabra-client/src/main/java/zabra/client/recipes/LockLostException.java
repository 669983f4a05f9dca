package zabra.client.recipes;

import org.jspecify.annotations.Nullable;

/**
 * A lock was lost before its {@link Work} ended. Any part of the work may have happened. The cause
 * is what the work has thrown, if anything.
 */
public final class LockLostException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    LockLostException(String path, String reason, @Nullable Throwable cause) {
        super("the lock " + path + " was lost: " + reason, cause);
    }
}
