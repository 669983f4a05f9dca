package zabra.cli.history;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;
import zabra.cli.terminal.Report;
import zabra.json.JsonObject;
import zabra.protocol.text.DurationText;
import zabra.tools.text.Dates;
import zabra.tools.text.Periods;

/** The option {@code --max-age}. */
final class MaxAge {
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(15);

    /** Refuses a bare number, which could mean seconds or days. */
    static final class Converter implements ITypeConverter<Duration> {
        @Override
        public Duration convert(String text) {
            return Periods.parse(text)
                    .filter(Duration::isPositive)
                    .orElseThrow(() ->
                            new TypeConversionException(
                                    "'" + text + "' is not a period, such as 15m or 1d"));
        }
    }

    @Option(
            names = "--max-age",
            paramLabel = "DURATION",
            converter = Converter.class,
            description =
                    "Exit with 1 if the backup was last complete longer ago. The backup of an idle"
                            + " server renews its age every ten minutes.")
    private Duration limit;

    /**
     * {@code start} is when the command began: what it has read is not older because it is slow.
     */
    static Duration since(Instant time, Instant start) {
        Duration age = Duration.between(time, start);
        return age.isNegative() ? Duration.ZERO : age;
    }

    /**
     * Prints the finding, if the option is given.
     *
     * @param times when each series was last complete, if it can be restored and that is known
     * @param start when the command began
     * @return false if the backup is stale
     */
    boolean check(String name, List<Instant> times, Instant start, Report report) {
        if (limit == null) {
            return true;
        }
        // A time from a wrong clock would stay fresh until it has come.
        Instant latest = Instant.now().plus(CLOCK_SKEW);
        Optional<Instant> completeAt =
                times.stream().filter(latest::isAfter).max(Comparator.naturalOrder());
        Optional<Duration> age = completeAt.map(time -> since(time, start));
        String unknown =
                times.isEmpty()
                        ? "it has no end with a known time that can be restored."
                        : "its end lies in the future. Check the clocks.";
        boolean fresh = age.filter(value -> value.compareTo(limit) <= 0).isPresent();
        report.result(
                () ->
                        new JsonObject()
                                .put("source", name)
                                .put("good", fresh)
                                .put("stale", !fresh)
                                .put("ageSeconds", age.map(Duration::toSeconds).orElse(null))
                                .put("maxAgeSeconds", limit.toSeconds()),
                () ->
                        name
                                + (fresh ? " is fresh: " : " is stale: ")
                                + (age.isEmpty()
                                        ? unknown
                                        : "it was last complete "
                                                + DurationText.compact(age.get().toMillis())
                                                + " ago, at "
                                                + Dates.ISO.text(completeAt.get().toEpochMilli())
                                                + "."));
        return fresh;
    }
}
