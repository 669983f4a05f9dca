package zabra.tools.text;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Dates as ZooKeeper's tools print them in this machine's locale and time zone. */
public final class Dates {
    /** The format of ctime and mtime in a stat. */
    public static final Dates STAT =
            new Dates(DateTimeFormatter.ofPattern("EEE MMM dd HH:mm:ss zzz yyyy", Locale.US));

    /** With the offset of the zone, so that a user can give it back as a moment. */
    public static final Dates ISO =
            new Dates(DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSxxx", Locale.ROOT));

    /** Since Java 20 it stands before AM and PM. */
    private static final char NARROW_SPACE = '\u202f';

    private record Second(long second, String text) {}

    private final DateTimeFormatter format;

    /** Neighbours in a log or a snapshot often have the same second. */
    private volatile Second last = new Second(Long.MIN_VALUE, "");

    public Dates(DateTimeFormatter format) {
        this(format, ZoneId.systemDefault());
    }

    Dates(DateTimeFormatter format, ZoneId zone) {
        this.format = format.withZone(zone);
    }

    /** With plain spaces, at which scripts split lines. */
    public String text(long millis) {
        return format.format(Instant.ofEpochMilli(millis)).replace(NARROW_SPACE, ' ');
    }

    /** The text of a time without its milliseconds. It is faster for many similar times. */
    public String textOfSecond(long millis) {
        Second known = last;
        long second = Math.floorDiv(millis, 1000);
        if (known.second() != second) {
            known = new Second(second, text(second * 1000));
            last = known;
        }
        return known.text();
    }
}
