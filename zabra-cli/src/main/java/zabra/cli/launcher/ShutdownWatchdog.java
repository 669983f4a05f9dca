package zabra.cli.launcher;

import java.time.Duration;
import java.util.function.IntConsumer;

/**
 * Ends a process that cannot end itself. After a bug or a failed disk some threads may not answer
 * any more. A process that waits for them would serve nobody, but keep the ports and the data
 * directory for ever, so that no other server could replace it.
 */
final class ShutdownWatchdog {
    /**
     * Longer than a normal shutdown. A large snapshot that takes longer is abandoned, as in a
     * crash.
     */
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    private ShutdownWatchdog() {}

    /**
     * Waits on a thread of its own, which does not keep the process alive.
     *
     * @param halt ends the process with a code
     */
    static Thread after(Duration timeout, int code, IntConsumer halt) {
        return Thread.ofPlatform()
                .daemon()
                .name("last-resort")
                .start(() -> {
                    try {
                        Thread.sleep(timeout);
                        announce(timeout);
                    } catch (InterruptedException e) {
                        return;
                    }
                    halt.accept(code);
                });
    }

    /** Gives up after a second, because standard error may be a pipe that nobody reads. */
    private static void announce(Duration timeout) throws InterruptedException {
        String line =
                "zabra: could not stop within "
                        + timeout.toSeconds()
                        + " s after a failure, exiting anyway";
        Thread.ofPlatform().daemon().start(() -> System.err.println(line)).join(1000);
    }
}
