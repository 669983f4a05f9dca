package zabra.server.run;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles fatal errors of a running server: logs the first one, and completes the exit code. Any
 * thread.
 */
public final class Fatal {
    private static final Logger LOG = LoggerFactory.getLogger(Fatal.class);

    private final CompletableFuture<Integer> exitCode = new CompletableFuture<>();

    /** Completes when the server must end. */
    public CompletableFuture<Integer> exitCode() {
        return exitCode;
    }

    /** The server cannot go on; only the first call counts. */
    public void end(String message, Throwable cause) {
        synchronized (this) {
            if (exitCode.isDone()) {
                return;
            }
            // The log itself may be what hangs.
            exitCode.completeOnTimeout(ServerExit.FAILED.number(), 1, TimeUnit.SECONDS);
            LOG.error("{} This server exits now.", message, cause);
        }
        exitCode.complete(ServerExit.FAILED.number());
    }

    public boolean isEnding() {
        return exitCode.isDone();
    }
}
