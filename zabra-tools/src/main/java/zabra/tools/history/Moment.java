package zabra.tools.history;

import java.time.ZonedDateTime;
import zabra.protocol.Zxid;
import zabra.protocol.txn.LoggedTxn;
import zabra.tools.text.Dates;
import zabra.tools.text.Zones;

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

    /** The main forms that {@link #parse} accepts. */
    public static final String FORMS =
            "10m (ago), 14:05, '2026-03-01 14:05:30', 2026-03-01T13:05:30Z, a line of a log, a zxid"
                    + " such as 0x2a, before:0x2a, or end";

    /**
     * Reads a moment. A time without a zone is in the zone of {@code now}.
     *
     * @throws IllegalArgumentException if the text is invalid or ambiguous
     */
    public static Moment parse(String text, ZonedDateTime now) {
        return parse(text, now, "");
    }

    /** The same in a process whose variable TZ has the value {@code tz}. */
    public static Moment parse(String text, ZonedDateTime now, String tz) {
        return new MomentReader(now.toInstant(), new Zones(now.getZone(), tz)).read(text);
    }

    /** Whether the transaction had happened at this moment. */
    boolean includes(LoggedTxn txn) {
        return kind == Kind.BEFORE_ZXID ? txn.zxid() < value : position(txn) <= value;
    }

    /** Whether the transaction happened strictly earlier. */
    boolean isAfter(LoggedTxn txn) {
        return position(txn) < value;
    }

    /** False if this is a time, and the point has none. */
    boolean isBefore(Point point) {
        return switch (kind) {
            case END, ZXID -> value < point.zxid();
            case BEFORE_ZXID -> value <= point.zxid();
            case TIME, TIME_AGO -> value < point.timeMillis().orElse(Long.MIN_VALUE);
        };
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
