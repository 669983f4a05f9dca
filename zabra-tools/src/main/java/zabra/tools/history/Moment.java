package zabra.tools.history;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import zabra.protocol.Zxid;
import zabra.protocol.txn.LoggedTxn;
import zabra.tools.text.Dates;
import zabra.tools.text.Periods;

/**
 * A moment as a user names it.
 *
 * @param value a zxid, or milliseconds since 1970
 */
public record Moment(Kind kind, long value) {
    /** How the moment was named. */
    public enum Kind {
        END,
        ZXID,
        BEFORE_ZXID,
        TIME,
        TIME_AGO
    }

    /** The last transaction that the files have. */
    public static final Moment END = new Moment(Kind.END, Long.MAX_VALUE);

    /** The forms that {@link #parse} accepts. */
    public static final String FORMS =
            "10m (ago), 14:05, '2026-03-01 14:05:30', 2026-03-01T13:05:30Z, a zxid such as 0x2a,"
                    + " before:0x2a, or end";

    private static final Pattern ZXID = Pattern.compile("(before:)?0x(\\p{XDigit}{1,16})");

    /**
     * Reads a moment. A time without a zone is in the zone of {@code now}.
     *
     * @throws IllegalArgumentException if the text is invalid or ambiguous
     */
    public static Moment parse(String text, ZonedDateTime now) {
        if (text.equals("end")) {
            return END;
        }
        Optional<Duration> ago = Periods.parse(text.replaceFirst(" ago$", ""));
        if (ago.isPresent()) {
            return new Moment(Kind.TIME_AGO, now.toInstant().minus(ago.get()).toEpochMilli());
        }
        try {
            Matcher zxid = ZXID.matcher(text);
            if (zxid.matches()) {
                return new Moment(
                        zxid.group(1) == null ? Kind.ZXID : Kind.BEFORE_ZXID,
                        Long.parseLong(zxid.group(2), 16));
            }
            return new Moment(Kind.TIME, instant(text.replaceFirst(" ", "T"), now).toEpochMilli());
        } catch (DateTimeException | NumberFormatException | ArithmeticException e) {
            throw new IllegalArgumentException("'" + text + "' is not a moment. Use " + FORMS, e);
        }
    }

    private static Instant instant(String text, ZonedDateTime now) {
        if (text.matches(".*T.*[Z+-].*")) {
            return ZonedDateTime.parse(text).toInstant();
        }
        LocalDateTime local;
        if (text.contains("T")) {
            local = LocalDateTime.parse(text);
        } else {
            LocalTime time = LocalTime.parse(text.indexOf(':') == 1 ? "0" + text : text);
            local =
                    now.toLocalDate()
                            .minusDays(time.isAfter(now.toLocalTime()) ? 1 : 0)
                            .atTime(time);
        }
        List<ZoneOffset> offsets = now.getZone().getRules().getValidOffsets(local);
        if (offsets.size() != 1) {
            throw new IllegalArgumentException(
                    "the clocks of "
                            + now.getZone()
                            + " changed at "
                            + local
                            + ". Add the offset, as in "
                            + local
                            + now.getOffset());
        }
        return local.toInstant(offsets.getFirst());
    }

    /** Whether the transaction had happened at this moment. */
    boolean includes(LoggedTxn txn) {
        return kind == Kind.BEFORE_ZXID ? txn.zxid() < value : position(txn) <= value;
    }

    /** Whether the transaction happened strictly earlier. */
    boolean isAfter(LoggedTxn txn) {
        return position(txn) < value;
    }

    private long position(LoggedTxn txn) {
        return kind == Kind.TIME || kind == Kind.TIME_AGO ? txn.timeMillis() : txn.zxid();
    }

    @Override
    public String toString() {
        return switch (kind) {
            case END -> "end";
            case ZXID -> Zxid.toString(value);
            case BEFORE_ZXID -> "before:" + Zxid.toString(value);
            case TIME, TIME_AGO -> Dates.ISO.text(value);
        };
    }
}
