package zabra.protocol.text;

import java.time.Duration;
import java.util.Locale;
import java.util.function.LongBinaryOperator;

/** Writes lengths of time. A negative length counts as 0. */
public final class DurationText {
    private DurationText() {}

    /** For sentences: the largest useful unit, rounded down, such as {@code 3 minutes}. */
    public static String words(long millis) {
        return words(millis, Math::floorDiv);
    }

    /** The same for a loss, which must not seem smaller than it is. */
    public static String wordsRoundedUp(long millis) {
        return words(millis, Math::ceilDiv);
    }

    private static String words(long millis, LongBinaryOperator divide) {
        long seconds = divide.applyAsLong(Math.max(0, millis), 1000);
        if (seconds < 120) {
            return seconds + " s";
        }
        if (seconds < 7200) {
            return divide.applyAsLong(seconds, 60) + " minutes";
        }
        return seconds < 172_800
                ? divide.applyAsLong(seconds, 3600) + " hours"
                : divide.applyAsLong(seconds, 86_400) + " days";
    }

    /** The two largest units, as options take them, such as {@code 3d4h}. */
    public static String compact(long millis) {
        Duration length = Duration.ofMillis(Math.max(0, millis));
        long[] parts = {
            length.toDays(), length.toHoursPart(), length.toMinutesPart(), length.toSecondsPart()
        };
        int first = 0;
        while (first < 3 && parts[first] == 0) {
            first++;
        }
        String rest =
                first == 3 || parts[first + 1] == 0
                        ? ""
                        : "" + parts[first + 1] + "dhms".charAt(first + 1);
        return "" + parts[first] + "dhms".charAt(first) + rest;
    }

    /** Like {@link #compact}, but with the parts of a second below a minute. */
    public static String precise(long millis) {
        if (millis < 1_000) {
            return Math.max(0, millis) + " ms";
        }
        return millis < 60_000
                ? String.format(Locale.ROOT, "%.1f s", millis / 1e3)
                : compact(millis);
    }
}
