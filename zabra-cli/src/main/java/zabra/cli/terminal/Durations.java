package zabra.cli.terminal;

import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;
import zabra.tools.text.Periods;

/**
 * Converts the value of an option that is a length of time. A bare number has the option's unit.
 */
public abstract class Durations implements ITypeConverter<Duration> {
    /** Deadlines are nanoseconds in a long, which holds 292 years. */
    private static final Duration LONGEST = Duration.ofDays(36_500);

    private final Duration bareUnit;

    private Durations(Duration bareUnit) {
        this.bareUnit = bareUnit;
    }

    /** A bare number counts seconds. */
    public static final class Seconds extends Durations {
        public Seconds() {
            super(Duration.ofSeconds(1));
        }
    }

    /** A bare number counts days. */
    public static final class Days extends Durations {
        public Days() {
            super(Duration.ofDays(1));
        }
    }

    /** A bare number counts milliseconds. */
    public static final class Millis extends Durations {
        public Millis() {
            super(Duration.ofMillis(1));
        }
    }

    @Override
    public Duration convert(String text) {
        Optional<Duration> duration;
        try {
            duration = Periods.parse(text, bareUnit);
        } catch (IllegalArgumentException e) {
            throw tooLong(text);
        }
        if (duration.isEmpty()) {
            throw new TypeConversionException(
                    "'"
                            + text
                            + "' is not a duration. Use ms, s, m, h, d or w, as in 500ms or 1h30m");
        }
        if (duration.get().abs().compareTo(LONGEST) > 0) {
            throw tooLong(text);
        }
        return duration.get();
    }

    private static TypeConversionException tooLong(String text) {
        return new TypeConversionException(
                "'" + text + "' is too long. The most is " + LONGEST.toDays() + "d");
    }
}
