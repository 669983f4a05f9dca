package zabra.server;

import java.util.ArrayDeque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes the parts of a server in the reverse order of their start. One thread at a time. */
final class CloseStack {
    private static final Logger LOG = LoggerFactory.getLogger(CloseStack.class);

    private final ArrayDeque<AutoCloseable> parts = new ArrayDeque<>();

    void push(AutoCloseable part) {
        parts.push(part);
    }

    /**
     * Closes every part once, also after a failure or an interrupt.
     *
     * @throws IllegalStateException at the end, if a part failed
     */
    void close() {
        boolean interrupted = Thread.interrupted();
        Exception failure = null;
        while (!parts.isEmpty()) {
            try {
                parts.pop().close();
            } catch (InterruptedException e) {
                interrupted = true;
            } catch (Exception e) {
                LOG.error("A part of the server did not stop", e);
                failure = e;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        if (failure != null) {
            throw new IllegalStateException("a part of the server did not stop", failure);
        }
    }
}
