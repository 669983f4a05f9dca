package zabra.tools.data;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;

/**
 * An output stream that runs an action when a write blocks for too long. If {@code kubectl exec} is
 * interrupted, its command stays in the container with a full pipe. Without a timeout it would wait
 * there forever, and use memory that the server needs.
 *
 * <p>For one writing thread.
 */
public final class TimeoutOutputStream extends FilterOutputStream {
    private final Duration timeout;
    private final Runnable onTimeout;
    private final Thread watch;

    /** Odd while a write goes on; written by the writing thread alone. */
    private volatile long steps;

    /**
     * @param timeout how long one write may take; it may take twice as long before that is noticed
     * @param onTimeout is run once, by a thread of its own, when a write has taken longer
     */
    public TimeoutOutputStream(OutputStream out, Duration timeout, Runnable onTimeout) {
        super(out);
        this.timeout = timeout;
        this.onTimeout = onTimeout;
        watch = Thread.ofPlatform().daemon().name("attended-output").start(this::watch);
    }

    private void watch() {
        try {
            Ticker ticker = Ticker.every(timeout);
            long before;
            long now = steps;
            do {
                before = now;
                ticker.await();
                now = steps;
            } while (now != before || now % 2 == 0);
            onTimeout.run();
        } catch (InterruptedException closed) {
            // Nothing more is written.
        }
    }

    /** Stops the timer. The underlying stream stays open. */
    @Override
    public void close() throws IOException {
        watch.interrupt();
        flush();
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        long step = steps;
        steps = step + 1;
        out.write(bytes, offset, length);
        steps = step + 2;
    }
}
