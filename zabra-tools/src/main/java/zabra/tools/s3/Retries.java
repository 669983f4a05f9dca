package zabra.tools.s3;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Consumer;

/** Repeats a request during an outage, with pauses that double. Thread-safe. */
public final class Retries {
    private static final int ATTEMPTS_MIN = 3;
    private static final Duration FIRST_PAUSE = Duration.ofMillis(125);
    private static final Duration PAUSE_MAX = Duration.ofSeconds(8);

    /** Waits between two attempts. */
    interface Pause {
        void sleep(Duration duration) throws InterruptedException;
    }

    /** One attempt. */
    interface Attempt<T> {
        T run() throws IOException;
    }

    private final Duration limit;
    private final InstantSource clock;
    private final Pause pause;
    private final Consumer<String> notes;

    Retries(Duration limit, InstantSource clock, Pause pause, Consumer<String> notes) {
        this.limit = limit;
        this.clock = clock;
        this.pause = pause;
        this.notes = notes;
    }

    /** Three attempts, for a caller that reports the failure and tries again by itself. */
    public static Retries few(Consumer<String> notes) {
        return new Retries(Duration.ZERO, InstantSource.system(), Thread::sleep, notes);
    }

    /** Two minutes for each request. It reports each pause of a second or more. */
    public static Retries forTwoMinutes(Consumer<String> notes) {
        return new Retries(Duration.ofMinutes(2), InstantSource.system(), Thread::sleep, notes);
    }

    /** Takes what the user should know about the way to the store. */
    Consumer<String> notes() {
        return notes;
    }

    <T> T repeat(String name, Attempt<T> attempt) throws IOException {
        Instant end = clock.instant().plus(limit);
        Duration wait = FIRST_PAUSE;
        boolean reported = false;
        for (int attempts = 1; ; attempts++) {
            try {
                T result = attempt.run();
                if (reported) {
                    notes.accept("The store answers again");
                }
                return result;
            } catch (Outage e) {
                if (attempts >= ATTEMPTS_MIN && !clock.instant().isBefore(end)) {
                    throw e;
                }
                if (wait.toSeconds() > 0) {
                    reported = true;
                    notes.accept(
                            "%s: %s. Trying again in %d s"
                                    .formatted(name, e.getMessage(), wait.toSeconds()));
                }
            }
            sleep(wait);
            wait = wait.compareTo(PAUSE_MAX) < 0 ? wait.multipliedBy(2) : PAUSE_MAX;
        }
    }

    private void sleep(Duration wait) throws InterruptedIOException {
        try {
            pause.sleep(wait);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }
}
