package zabra.tools.text;

import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Month;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import zabra.tools.text.Zones.Readings;

/**
 * Reads a date and a time as logs and other programs write them. Their layouts differ mostly in the
 * order of the same parts, so this takes the parts in any order, each at most once.
 */
public final class WrittenTime {
    private static final String MONTH = "(?<name>" + names(Month.values()) + ")";
    private static final String ZONE =
            "(?<zone>(?:(?i:UTC|GMT) ?)?[+-]\\d\\d?(?::?\\d\\d){0,2}|[A-Z]\\w+/[\\w/+-]+"
                    + "|(?i:Z|UTC|GMT)|[A-Z]{2,5})";

    private static final List<Pattern> PARTS =
            Stream.of(
                            "(?<year>[+-]?\\d{4,9})[-/](?<month>\\d\\d?)[-/](?<day>\\d\\d?)[Tt_]?",
                            "(?<day>\\d\\d?)\\.(?<month>\\d\\d?)\\.(?<year>\\d{4}|\\d\\d)\\b",
                            "(?<first>\\d\\d?)/(?<second>\\d\\d?)/(?<year>\\d{4}|\\d\\d)\\b",
                            MONTH + " (?<day>\\d\\d?)\\b(?!:)",
                            "(?<day>\\d\\d?) " + MONTH + "\\b",
                            "(?<weekday>" + names(DayOfWeek.values()) + ")\\b",
                            "(?<recent>(?i:today|yesterday))\\b",
                            "(?<clock>\\d\\d?:\\d\\d(?::\\d\\d(?:[.,]\\d{0,9})?)?)(?![\\d:])"
                                    + "(?: ?(?<half>(?i:[AP]M))\\b)?",
                            "(?<year>\\d{4})(?= |$)",
                            ZONE + "(?![\\w:])")
                    .map(Pattern::compile)
                    .toList();

    /** How a line of Zabra's log or of the journal goes on after a time without a zone. */
    private static final Pattern REST =
            Pattern.compile(
                    "\\[myid:|(?:- )?(?:TRACE|DEBUG|INFO|WARN|ERROR)\\b|[a-z][\\w.-]+ \\S+\\[\\d+]:"
                            + " ");

    /** After such a time, as kubectl and the continuous backup print it, anything may follow. */
    private static final Pattern COMPLETE =
            Pattern.compile("^([\\d-]{10}T[\\d:]{8}[\\d.,]*(?:Z|[+-]\\d\\d:?\\d\\d)) .*");

    /** Java, Go and JavaScript repeat the zone as a name after its offset. */
    private static final Pattern NAME_AFTER_OFFSET =
            Pattern.compile(
                    "(?<=Z|[+-]\\d\\d|[+-]\\d{4}|[+-]\\d\\d:\\d\\d|[+-]\\d\\d:\\d\\d:\\d\\d)\\[[\\w/:+-]+]$|(?<=[+-]\\d{4})"
                        + " (?:[A-Z]{3,5}|\\([\\w ]+\\))$");

    private static final Pattern WITHOUT_DASHES =
            Pattern.compile("^(\\d{4})(\\d\\d)(\\d\\d)T(\\d\\d)(\\d\\d)(\\d\\d)\\.?(\\d*)");

    /** February 29 can be eight years ago. */
    private static final int DAYS_BACK = 8 * 366;

    private final Map<String, String> parts = new HashMap<>();
    private final String text;
    private final Instant now;
    private final Zones zones;

    private WrittenTime(String text, Instant now, Zones zones) {
        this.text = text;
        this.now = now;
        this.zones = zones;
    }

    /**
     * Without a date or a year, this is the latest such time. A date alone is its midnight.
     *
     * @param text has single spaces between its words
     * @return empty if the text has another form
     * @throws DateTimeException if there is no such date, time or zone
     * @throws IllegalArgumentException if it is ambiguous, with the spellings that are not
     */
    public static Optional<Instant> read(String text, Instant now, Zones zones) {
        WrittenTime time = new WrittenTime(text, now, zones);
        return time.split() ? Optional.of(time.instant()) : Optional.empty();
    }

    /** Whether the whole text consists of parts that name a time. */
    private boolean split() {
        String rest = WITHOUT_DASHES.matcher(text).replaceFirst("$1-$2-$3T$4:$5:$6.$7");
        rest = COMPLETE.matcher(rest).replaceFirst("$1");
        rest = NAME_AFTER_OFFSET.matcher(rest).replaceFirst("");
        while (!rest.isEmpty() && !(has("clock") && hasDay() && REST.matcher(rest).lookingAt())) {
            int length = takePart(rest);
            if (length == 0) {
                return false;
            }
            rest = rest.substring(length).replaceFirst("^,? ", "");
        }
        if (has("recent")) {
            return !hasDay() && !has("year");
        }
        return has("year") ? hasDay() : has("clock");
    }

    /** Returns the length of the part at the beginning, or 0 if there is no new one. */
    private int takePart(String rest) {
        for (Pattern part : PARTS) {
            Matcher found = part.matcher(rest);
            if (found.lookingAt()) {
                for (String name : part.namedGroups().keySet()) {
                    if (found.group(name) != null && parts.put(name, found.group(name)) != null) {
                        return 0;
                    }
                }
                return has("day") && has("first") ? 0 : found.end();
            }
        }
        return 0;
    }

    private Instant instant() {
        List<Readings> all = has("year") || has("recent") ? onDates() : List.of(latest());
        if (all.size() == 2) {
            List<Readings> printed = all.stream().filter(this::isAsZabraLogPrintsIt).toList();
            all = printed.size() == 1 ? printed : all;
        }
        if (all.size() == 1 && all.getFirst().offsets().size() == 1) {
            return all.getFirst().earliest();
        }
        throw new IllegalArgumentException(
                "'%s' is ambiguous: %s. Write %s"
                        .formatted(
                                text,
                                all.size() == 1
                                        ? all.getFirst().doubt()
                                        : "the day or the month may come first",
                                all.stream()
                                        .flatMap(WrittenTime::spellings)
                                        .collect(Collectors.joining(" or "))));
    }

    private static Stream<String> spellings(Readings readings) {
        return readings.offsets().stream().map(offset -> readings.time() + offset.getId());
    }

    /** For a single file, {@code zabra log} prints dates in the order of this machine's locale. */
    private boolean isAsZabraLogPrintsIt(Readings readings) {
        Dates dates =
                new Dates(
                        DateTimeFormatter.ofLocalizedDateTime(FormatStyle.SHORT, FormatStyle.LONG),
                        zones.local());
        return readings.instants().anyMatch(time -> dates.text(time.toEpochMilli()).equals(text));
    }

    private List<Readings> onDates() {
        List<Readings> all = dates().distinct().filter(this::fits).map(this::on).toList();
        if (all.isEmpty()) {
            throw new DateTimeException("there is no such day");
        }
        return all;
    }

    private Stream<LocalDate> dates() {
        if (has("recent")) {
            return Stream.of(
                    today().minusDays(parts.get("recent").equalsIgnoreCase("today") ? 0 : 1));
        }
        int year = number("year") + (parts.get("year").length() == 2 ? 2000 : 0);
        if (!has("first")) {
            return Stream.of(LocalDate.of(year, month(), number("day")));
        }
        int low = Math.min(number("first"), number("second"));
        int high = Math.max(number("first"), number("second"));
        LocalDate date = LocalDate.of(year, low, high);
        return high > 12 ? Stream.of(date) : Stream.of(date, LocalDate.of(year, high, low));
    }

    /** Begins after today, because another zone can be two dates ahead. */
    private Readings latest() {
        return Stream.iterate(today().plusDays(2), date -> date.minusDays(1))
                .limit(DAYS_BACK)
                .filter(date ->
                        !has("day")
                                || (date.getDayOfMonth() == number("day")
                                        && date.getMonthValue() == month()))
                .filter(date -> has("day") || fits(date))
                .map(this::on)
                .filter(readings -> !readings.earliest().isAfter(now))
                .findFirst()
                .filter(readings -> fits(readings.time().toLocalDate()))
                .orElseThrow(() -> new DateTimeException("there is no such day"));
    }

    private boolean fits(LocalDate date) {
        return !has("weekday") || isNamed(date.getDayOfWeek(), parts.get("weekday"));
    }

    private Readings on(LocalDate date) {
        return zones.read(date.atTime(clock()), parts.get("zone"));
    }

    private LocalTime clock() {
        String clock = parts.getOrDefault("clock", "00:00").replace(',', '.');
        LocalTime time = LocalTime.parse(clock.indexOf(':') == 1 ? "0" + clock : clock);
        if (!has("half")) {
            return time;
        }
        if (time.getHour() == 0 || time.getHour() > 12) {
            throw new DateTimeException("there is no such hour");
        }
        return time.withHour(
                time.getHour() % 12 + (parts.get("half").equalsIgnoreCase("PM") ? 12 : 0));
    }

    private LocalDate today() {
        return LocalDate.ofInstant(now, zones.local());
    }

    private int month() {
        return has("month")
                ? number("month")
                : Stream.of(Month.values())
                        .filter(month -> isNamed(month, parts.get("name")))
                        .findFirst()
                        .orElseThrow()
                        .getValue();
    }

    private boolean hasDay() {
        return has("day") || has("first");
    }

    private boolean has(String part) {
        return parts.containsKey(part);
    }

    private int number(String part) {
        return Integer.parseInt(parts.get(part));
    }

    private static boolean isNamed(Enum<?> value, String name) {
        return value.name().startsWith(name.toUpperCase(Locale.ROOT));
    }

    /** A pattern for the English names, whole or as three letters. */
    private static String names(Enum<?>[] values) {
        return Arrays.stream(values)
                .map(value -> value.name() + "|" + value.name().substring(0, 3))
                .collect(Collectors.joining("|", "(?i:", ")"));
    }
}
