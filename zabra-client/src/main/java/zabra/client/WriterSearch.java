package zabra.client;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.function.BooleanSupplier;

/**
 * Looks for a server that takes writes while a session is on one that does not. Its thread ends
 * with that connection.
 */
final class WriterSearch {
    private static final int TIMEOUT_MILLIS = 1_000;
    private static final long PAUSE_MIN_MILLIS = 1_000;
    private static final long PAUSE_MAX_MILLIS = 60_000;

    private final SessionOptions options;
    private final BooleanSupplier isNeeded;
    private final Runnable onFound;

    /**
     * @param onFound gives up the connection, so that the next one is made
     */
    WriterSearch(SessionOptions options, BooleanSupplier isNeeded, Runnable onFound) {
        this.options = options;
        this.isNeeded = isNeeded;
        this.onFound = onFound;
    }

    void start() {
        Thread.ofVirtual().name("zabra-client-search").start(this::run);
    }

    private void run() {
        try {
            long pause = PAUSE_MIN_MILLIS;
            while (isNeeded.getAsBoolean()) {
                Thread.sleep(pause);
                pause = Math.min(2 * pause, PAUSE_MAX_MILLIS);
                for (InetSocketAddress server : options.servers().servers()) {
                    if (isNeeded.getAsBoolean() && takesWrites(server)) {
                        onFound.run();
                        return;
                    }
                }
            }
        } catch (InterruptedException e) {
            // Nobody interrupts it; without it the session stays where it is.
            Thread.currentThread().interrupt();
        }
    }

    private boolean takesWrites(InetSocketAddress server) {
        try {
            return FourLetterWord.ask(server, "isro", TIMEOUT_MILLIS, options.sockets())
                    .strip()
                    .equals("rw");
        } catch (IOException e) {
            return false;
        }
    }
}
