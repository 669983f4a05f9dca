package zabra.cli.terminal;

import java.util.function.Supplier;

/**
 * Says what is done and what to do now, if Ctrl-C or SIGTERM stops the process before {@link
 * #close}. The exit code stays that of the signal.
 */
public final class InterruptNotice implements AutoCloseable {
    private final ShutdownHook hook;

    /**
     * @param text is called on another thread, while the command's own thread still works. Its
     *     sentences follow {@code zabra: interrupted. }
     */
    public InterruptNotice(Report report, Supplier<String> text) {
        hook =
                new ShutdownHook(() -> {
                    Failure failure = Failure.failed("interrupted. " + text.get());
                    // The terminal shows ^C or the progress in the current line.
                    report.err().println();
                    report.err().println("zabra: " + failure.message());
                    report.jsonResult(failure.json());
                });
    }

    @Override
    public void close() {
        hook.close();
    }
}
