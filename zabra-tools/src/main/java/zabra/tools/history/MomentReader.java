package zabra.tools.history;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import zabra.protocol.Printable;
import zabra.tools.history.Moment.Kind;
import zabra.tools.text.Periods;
import zabra.tools.text.WrittenTime;
import zabra.tools.text.Zones;

/** Reads a moment as people type or paste it. */
record MomentReader(Instant now, Zones zones) {
    private static final String HEX = "(0x\\p{XDigit}{1,16})";

    /** A zxid alone, with its time in brackets, and in the three layouts of {@code zabra log}. */
    private static final List<Pattern> ZXIDS =
            List.of(
                    Pattern.compile("(?i)(?:zxid[:= ] ?)?" + HEX + "(?: \\(\\d{4}-[^)]*\\))?"),
                    Pattern.compile("(?i)zxid[:= ] ?(\\d+)"),
                    Pattern.compile("\\d{4}-\\S+T\\S+ " + HEX + "(?: .*)?"),
                    Pattern.compile(".*? session 0x\\w+ cxid 0x\\w+ zxid " + HEX + "(?: .*)?"),
                    Pattern.compile("\\{[^{]*?\"zxid\": ?\"" + HEX + "\".*"));

    /** The time in a line of JSON, or that field alone. */
    private static final Pattern FIELD =
            Pattern.compile(
                    "(?:\\{(?:[^{]*?, ?)??)?\"(?:@?timestamp|time)\":"
                            + " ?(?:(\\d+)|\"([^\"]+)\")(?:[,}].*)?");

    private static final Pattern UNIX = Pattern.compile("@?(\\d{1,19}(?:\\.\\d{1,9})?)");

    /** As seconds this is the year 5138, and as milliseconds 1973. */
    private static final BigDecimal FIRST_MILLIS = BigDecimal.TEN.pow(11);

    /** Numbers that no year, count of minutes, Unix time or date without dashes could be. */
    private static final long FIRST_PLAIN_ZXID = 1L << 32;

    private static final long LAST_PLAIN_ZXID = 999_999_999_999L;
    private static final String DATE_WITHOUT_DASHES = "20\\d\\d[01]\\d[0-3]\\d[0-2]\\d[0-5]\\d";

    /** Fails with an {@link IllegalArgumentException} if the text is invalid or ambiguous. */
    Moment read(String given) {
        String text = tidy(given);
        try {
            Optional<Moment> moment =
                    text.startsWith("before:")
                            ? before(tidy(text.substring("before:".length())))
                            : at(text);
            return moment.orElseThrow(() -> invalid(given, null));
        } catch (DateTimeException | NumberFormatException | ArithmeticException e) {
            throw invalid(given, e);
        }
    }

    /** Removes what a selection with the mouse brings along. */
    private static String tidy(String text) {
        return text.replaceAll("[\\h\\v]+", " ")
                .strip()
                .replaceFirst("[,;]$", "")
                .replaceFirst("^[\"'\\[(]([^\"'\\[(]*)[\"'\\])]$", "$1");
    }

    private static Optional<Moment> before(String text) {
        return zxid(text.matches("\\d+") ? "zxid:" + text : text)
                .map(zxid -> new Moment(Kind.BEFORE_ZXID, zxid));
    }

    private Optional<Moment> at(String text) {
        if (text.equalsIgnoreCase("end") || text.equalsIgnoreCase("now")) {
            return Optional.of(Moment.END);
        }
        Matcher unix = UNIX.matcher(text);
        if (unix.matches()) {
            return Optional.of(text.startsWith("@") ? unixTime(unix.group(1)) : number(text));
        }
        return zxid(text)
                .map(zxid -> new Moment(Kind.ZXID, zxid))
                .or(() -> ago(text))
                .or(() -> field(text))
                .or(() -> time(text));
    }

    private static Optional<Long> zxid(String text) {
        return ZXIDS.stream()
                .map(layout -> layout.matcher(text))
                .filter(Matcher::matches)
                .map(found -> found.group(1))
                .map(zxid ->
                        zxid.matches("\\d+")
                                ? Long.parseLong(zxid)
                                : Long.parseLong(zxid.substring(2), 16))
                .findFirst();
    }

    private Optional<Moment> ago(String text) {
        return Periods.parse(text.replaceFirst("^(now ?)?- ?| ago$", ""))
                .map(period -> new Moment(Kind.TIME_AGO, now.minus(period).toEpochMilli()));
    }

    private Optional<Moment> field(String text) {
        Matcher field = FIELD.matcher(text);
        if (!field.matches()) {
            return Optional.empty();
        }
        return field.group(1) == null
                ? time(field.group(2))
                : Optional.of(unixTime(field.group(1)));
    }

    private Optional<Moment> time(String text) {
        return WrittenTime.read(text, now, zones)
                .map(time -> new Moment(Kind.TIME, time.toEpochMilli()));
    }

    private static Moment unixTime(String digits) {
        BigDecimal number = new BigDecimal(digits);
        BigDecimal millis = number.compareTo(FIRST_MILLIS) < 0 ? number.movePointRight(3) : number;
        return new Moment(Kind.TIME, millis.toBigInteger().longValueExact());
    }

    /** A bare number counts only where its size leaves one likely meaning. */
    private Moment number(String text) {
        Moment time = unixTime(text);
        Duration age = Duration.between(Instant.ofEpochMilli(time.value()), now);
        if (age.toDays() >= 0 && age.toDays() <= 365) {
            return time;
        }
        long number = new BigDecimal(text).longValue();
        boolean whole = !text.contains(".");
        if (whole
                && number >= FIRST_PLAIN_ZXID
                && number <= LAST_PLAIN_ZXID
                && !text.matches(DATE_WITHOUT_DASHES)) {
            return new Moment(Kind.ZXID, number);
        }
        throw new IllegalArgumentException(
                "'%s' is ambiguous. Write %s%s, or a time such as '2026-03-01 14:05'"
                        .formatted(
                                text,
                                text.matches("\\d{1,6}(\\..*)?")
                                        ? text + "m for minutes ago"
                                        : "@" + text + " for Unix time",
                                whole ? ", zxid:" + text + " for a transaction" : ""));
    }

    private static IllegalArgumentException invalid(String text, Exception cause) {
        return new IllegalArgumentException(
                "'%s' is not a moment. Use %s. Put quotes around a moment with spaces"
                        .formatted(Printable.line(text), Moment.FORMS),
                cause);
    }
}
