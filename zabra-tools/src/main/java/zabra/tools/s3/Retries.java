package zabra.tools.s3;

import java.time.Duration;
import java.time.InstantSource;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * How long the SDK repeats a request during an outage.
 *
 * @param limit a request ends after this time, if it has had three attempts
 * @param pause gives the time to sleep for a planned pause; tests move their clock instead
 * @param notes takes what the user should know about the way to the store
 */
public record Retries(
        Duration limit,
        InstantSource clock,
        UnaryOperator<Duration> pause,
        Consumer<String> notes) {
    /** Three attempts, for a caller that reports the failure and tries again by itself. */
    public static Retries few(Consumer<String> notes) {
        return new Retries(Duration.ZERO, InstantSource.system(), UnaryOperator.identity(), notes);
    }

    /** Two minutes for each request. Each pause of a second or more is reported. */
    public static Retries forTwoMinutes(Consumer<String> notes) {
        return new Retries(
                Duration.ofMinutes(2), InstantSource.system(), UnaryOperator.identity(), notes);
    }
}
