package zabra.tools.text;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TimeZone;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the offsets that a written time may have.
 *
 * @param local the zone of this process
 * @param tz the variable TZ, or an empty text
 */
public record Zones(ZoneId local, String tz) {
    private static final Pattern OFFSET =
            Pattern.compile("(?i)(?:UTC|GMT)? ?([+-])(\\d\\d?)((?::?\\d\\d){0,2})");

    /** In this variable POSIX counts hours to the west, and Java to the east. */
    private static final Pattern SIGNED_TZ =
            Pattern.compile("(UTC|GMT)[+-](0?\\d|1[0-4])(:[0-5]\\d)?");

    /**
     * A time and its possible offsets.
     *
     * @param doubt why there are several
     * @param earliest the first instant at which a clock showed the time, or had skipped it
     */
    record Readings(LocalDateTime time, List<ZoneOffset> offsets, String doubt, Instant earliest) {
        static Readings of(LocalDateTime time, Collection<ZoneOffset> offsets, String doubt) {
            List<ZoneOffset> sorted = offsets.stream().distinct().sorted().toList();
            return new Readings(time, sorted, doubt, time.toInstant(sorted.getFirst()));
        }

        Stream<Instant> instants() {
            return offsets.stream().map(time::toInstant);
        }
    }

    /**
     * @param name an offset, an abbreviation, a region, or null
     * @throws DateTimeException if the name is unknown
     */
    Readings read(LocalDateTime time, String name) {
        if (name == null) {
            return isSignReversed()
                    ? Readings.of(time, List.of(posix(), reversed(posix())), reversedSign())
                    : in(local, time);
        }
        if (OFFSET.matcher(name).matches()) {
            return in(offset(name), time);
        }
        if (name.matches("(?i)Z|UTC?|GMT")) {
            return SIGNED_TZ.matcher(tz).matches() && tz.startsWith(name)
                    ? Readings.of(
                            time,
                            List.of(ZoneOffset.UTC, posix()),
                            "with TZ=" + tz + ", date calls its local time " + name)
                    : in(ZoneOffset.UTC, time);
        }
        return name.contains("/") ? in(ZoneId.of(name), time) : abbreviated(time, name);
    }

    private static Readings in(ZoneId zone, LocalDateTime time) {
        ZoneOffsetTransition change = zone.getRules().getTransition(time);
        if (change == null) {
            return Readings.of(time, List.of(zone.getRules().getOffset(time)), "");
        }
        List<ZoneOffset> both = List.of(change.getOffsetBefore(), change.getOffsetAfter());
        String clocks = "the clocks of " + zone;
        return change.isGap()
                ? new Readings(time, both, clocks + " skipped that time", change.getInstant())
                : Readings.of(time, both, clocks + " showed that time twice");
    }

    /** The meaning on this machine comes first, because its programs print that. */
    private Readings abbreviated(LocalDateTime time, String name) {
        Set<ZoneOffset> offsets = named(local, time, name).collect(Collectors.toSet());
        if (offsets.isEmpty()) {
            offsets.addAll(namedAnywhere(time, name));
            // People also write CET when their clocks show CEST.
            if (name.equals(abbreviation(local, false))) {
                offsets.add(local.getRules().getOffset(time));
            }
        }
        return Readings.of(time, offsets, name + " has several meanings");
    }

    /** Also looks at the days around, which are tried for a time without a date. */
    private static List<ZoneOffset> namedAnywhere(LocalDateTime time, String name) {
        List<ZoneOffset> offsets = new ArrayList<>();
        for (String id : ZoneId.getAvailableZoneIds()) {
            if (id.contains("/") && !id.startsWith("SystemV/")) {
                Stream.of(time.minusDays(3), time.plusDays(3))
                        .flatMap(near -> named(ZoneId.of(id), near, name))
                        .forEach(offsets::add);
            }
        }
        if (offsets.isEmpty()) {
            throw new DateTimeException("no zone is called " + name + " at " + time);
        }
        return offsets;
    }

    private static Stream<ZoneOffset> named(ZoneId zone, LocalDateTime time, String name) {
        return zone.getRules().getValidOffsets(time).stream()
                .filter(offset ->
                        name.equals(
                                abbreviation(
                                        zone,
                                        zone.getRules()
                                                .isDaylightSavings(time.toInstant(offset)))));
    }

    private static String abbreviation(ZoneId zone, boolean summer) {
        return TimeZone.getTimeZone(zone).getDisplayName(summer, TimeZone.SHORT, Locale.US);
    }

    /** Whether this process has taken its zone from TZ, but not as other programs do. */
    private boolean isSignReversed() {
        return SIGNED_TZ.matcher(tz).matches() && local.normalized().equals(reversed(posix()));
    }

    private String reversedSign() {
        return "with TZ=%s, Zabra's log has the offset %s, and date has %s"
                .formatted(tz, reversed(posix()), posix());
    }

    private ZoneOffset posix() {
        return reversed(offset(tz));
    }

    private static ZoneOffset reversed(ZoneOffset offset) {
        return ZoneOffset.ofTotalSeconds(-offset.getTotalSeconds());
    }

    private static ZoneOffset offset(String text) {
        Matcher parts = OFFSET.matcher(text);
        return ZoneOffset.of(
                parts.replaceFirst(part ->
                        part.group(1)
                                + (part.group(2).length() == 1 ? "0" : "")
                                + part.group(2)
                                + part.group(3)));
    }
}
