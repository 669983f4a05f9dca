package zabra.tools.text;

import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads lengths of time, such as {@code 90s}, {@code 1h30m} or {@code 7d}. */
public final class Periods {
    private static final Pattern PART = Pattern.compile("(\\d{1,6})([smhd])");

    private Periods() {}

    /** Empty if the text has another form. */
    public static Optional<Duration> parse(String text) {
        if (!PART.matcher(text).replaceAll("").isEmpty()) {
            return Optional.empty();
        }
        return PART.matcher(text)
                .results()
                .map(part ->
                        Duration.parse((part.group(2).equals("d") ? "P" : "PT") + part.group()))
                .reduce(Duration::plus);
    }
}
