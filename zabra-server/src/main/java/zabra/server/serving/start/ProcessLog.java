package zabra.server.serving.start;

import java.util.Optional;
import java.util.function.Supplier;

/**
 * Tells whether the next process could write its own log. The state is static, because a JVM has
 * only one log. Thread-safe.
 */
public final class ProcessLog {
    private static volatile Supplier<Optional<String>> check = Optional::empty;

    private ProcessLog() {}

    /** The launcher of a server calls this once. A server inside another program has no check. */
    public static void register(Supplier<Optional<String>> problem) {
        check = problem;
    }

    static Optional<String> problem() {
        return check.get();
    }
}
