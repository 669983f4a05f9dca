package zabra.cli.terminal;

/** Runs an action if the process is stopped, for example by Ctrl-C, before {@link #close}. */
public final class ShutdownHook implements AutoCloseable {
    private final Thread thread;

    public ShutdownHook(Runnable action) {
        thread = new Thread(action, "shutdown");
        Runtime.getRuntime().addShutdownHook(thread);
    }

    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(thread);
        } catch (IllegalStateException e) {
            // The action is already running.
        }
    }
}
