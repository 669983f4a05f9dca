package zabra.tools.text;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads lengths of time, such as {@code 500ms}, {@code 1.5s}, {@code 1h30m} or {@code 2 weeks}. */
public final class Periods {
    private static final Pattern PART =
            Pattern.compile("(\\d++(?:\\.\\d++)?) ?([a-z]++)(?: (?=\\d))?");
    private static final Pattern NUMBER =
            Pattern.compile("[+-]?(?:\\d++\\.?\\d*+|\\.\\d++)(?:[eE][+-]?\\d{1,3})?");

    /** A million years. Such a period still fits into a long as milliseconds. */
    private static final BigDecimal SECONDS_MAX = BigDecimal.valueOf(365L * 86_400 * 1_000_000);

    private Periods() {}

    /**
     * Empty if the text has another form.
     *
     * @throws IllegalArgumentException if the period is too long
     */
    public static Optional<Duration> parse(String text) {
        if (!PART.matcher(text).replaceAll("").isEmpty()
                || PART.matcher(text).results().anyMatch(part -> unit(part.group(2)) == null)) {
            return Optional.empty();
        }
        return PART.matcher(text)
                .results()
                .map(part -> seconds(part.group(1), unit(part.group(2))))
                .reduce(BigDecimal::add)
                .map(seconds -> duration(seconds, text));
    }

    /** The same, but a bare number counts {@code bareUnit}, and may be negative. */
    public static Optional<Duration> parse(String text, Duration bareUnit) {
        return NUMBER.matcher(text).matches()
                ? Optional.of(duration(seconds(text, bareUnit), text))
                : parse(text);
    }

    /** Null for an unknown name. Months and years have no fixed length. */
    private static Duration unit(String name) {
        return switch (name) {
            case "ms", "msec", "millisecond", "milliseconds" -> Duration.ofMillis(1);
            case "s", "sec", "secs", "second", "seconds" -> Duration.ofSeconds(1);
            case "m", "min", "mins", "minute", "minutes" -> Duration.ofMinutes(1);
            case "h", "hr", "hrs", "hour", "hours" -> Duration.ofHours(1);
            case "d", "day", "days" -> Duration.ofDays(1);
            case "w", "week", "weeks" -> Duration.ofDays(7);
            default -> null;
        };
    }

    private static BigDecimal seconds(String number, Duration unit) {
        return new BigDecimal(number).multiply(BigDecimal.valueOf(unit.toNanos(), 9));
    }

    private static Duration duration(BigDecimal seconds, String text) {
        if (seconds.abs().compareTo(SECONDS_MAX) > 0) {
            throw new IllegalArgumentException("'" + text + "' is too long");
        }
        return Duration.ofSeconds(
                seconds.longValue(),
                seconds.remainder(BigDecimal.ONE).movePointRight(9).longValue());
    }
}
