package zabra.client.recipes;

import org.jspecify.annotations.Nullable;

/** Runs work under a grant on the calling thread, and interrupts it if the grant is lost. */
final class LockedRun {
    private final Thread thread = Thread.currentThread();
    private boolean ended;
    private boolean interrupted;

    private LockedRun() {}

    /** Always releases the grant. */
    static <T extends @Nullable Object, E extends Exception> T run(
            String path, Grant grant, Work<T, E> work) throws E, InterruptedException {
        LockedRun run = new LockedRun();
        try (grant) {
            requireHeld(path, grant, null);
            grant.onLost(reason -> run.interrupt());
            T result;
            try {
                result = work.run(grant);
            } catch (Exception e) {
                // An interrupt from the application must reach the caller.
                if (!(e instanceof InterruptedException) || run.hasInterrupted()) {
                    requireHeld(path, grant, e);
                }
                throw e;
            }
            requireHeld(path, grant, null);
            return result;
        } finally {
            run.end();
        }
    }

    private static void requireHeld(String path, Grant grant, @Nullable Exception cause) {
        String loss = grant.loss();
        if (loss != null) {
            throw new LockLostException(path, loss, cause);
        }
    }

    private synchronized void interrupt() {
        if (!ended && !thread.isInterrupted()) {
            interrupted = true;
            thread.interrupt();
        }
    }

    private synchronized boolean hasInterrupted() {
        return interrupted;
    }

    private synchronized void end() {
        ended = true;
        if (interrupted) {
            Thread.interrupted();
        }
    }
}
