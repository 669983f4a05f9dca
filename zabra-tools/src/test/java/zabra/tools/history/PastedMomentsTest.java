package zabra.tools.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Moments as other programs print them. Each is read exactly, or refused with its spellings. */
final class PastedMomentsTest {
    private static final ZonedDateTime NOW =
            ZonedDateTime.parse("2026-12-26T12:00+01:00[Europe/Berlin]");

    private static final List<ZoneId> ZONES =
            Stream.of(
                            "UTC",
                            "Europe/Berlin",
                            "Europe/London",
                            "America/Chicago",
                            "America/St_Johns",
                            "America/Santiago",
                            "Asia/Kolkata",
                            "Asia/Kathmandu",
                            "Australia/Lord_Howe",
                            "Pacific/Kiritimati")
                    .map(ZoneId::of)
                    .toList();

    private static final List<ChronoUnit> PRECISIONS =
            List.of(ChronoUnit.NANOS, ChronoUnit.MILLIS, ChronoUnit.SECONDS, ChronoUnit.MINUTES);

    private static final List<String> LAYOUTS =
            List.of(
                    "uuuu-MM-dd HH:mm:ss,SSS",
                    "uuuu-MM-dd HH:mm:ss,SSS' [myid:1] - INFO  [main:Peer] - zxid 0x2a'",
                    "uuuu-MM-dd'T'HH:mm:ss.SSSxxx",
                    "uuuu-MM-dd'T'HH:mm:ss.SSSXXX'['VV']'",
                    "uuuu-MM-dd HH:mm:ss.SSS xx",
                    "uuuu/MM/dd HH:mm:ss VV",
                    "uuuuMMdd'T'HHmmssSSSXX",
                    "EEE MMM ppd HH:mm:ss zzz uuuu",
                    "EEE MMM ppd hh:mm:ss a zzz uuuu",
                    "EEE dd MMM uuuu hh:mm:ss a x",
                    "EEE, dd MMM uuuu HH:mm:ss xx",
                    "EEE uuuu-MM-dd HH:mm:ss zzz",
                    "dd.MM.uuuu, HH:mm:ss",
                    "MMM dd HH:mm:ss.SSS",
                    "HH:mm:ss",
                    "HH:mm:ss zzz",
                    "HH:mm:ssXXX");

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    2026-12-26 10:10:30,123 | 09:10:30.123
                    2026-12-26 10:10:30,123 [myid:] - INFO  [main:A] - zxid 0x2a | 09:10:30.123
                    2026-12-26 10:10:30,123 WARN  [main:A] - text | 09:10:30.123
                    [2026-12-26 10:10:30,123] | 09:10:30.123
                    {"timestamp":1798276230123,"nanoseconds":123456789,"level":"INFO"} | 09:10:30.123
                    "timestamp":1798276230123, | 09:10:30.123
                    {"session":"0x1","time":"2026-12-26T09:10:30.123Z"} | 09:10:30.123
                    "2026-12-26T09:10:30.123Z", | 09:10:30.123
                    2026-12-26T09:10:30.123456789Z 2026-12-26 10:10:30,120 [myid:1] | 09:10:30.123
                    2026-12-26T10:10:30.123+01:00 Began a series | 09:10:30.123
                    Dec 26 10:10:30 zk1 zabra[712]: text | 09:10:30
                    2026-12-26T10:10:30+0100 | 09:10:30
                    2026-12-26 10:10:30 +0100 CET | 09:10:30
                    2026-12-26 09:10:30 UTC | 09:10:30
                    2026-12-26 11:10:30 GMT+2 | 09:10:30
                    2026-12-26 18:10:30 JST | 09:10:30
                    Sat Dec 26 10:10:30 CET 2026 | 09:10:30
                    Sat Dec 26 12:10:30 AM UTC 2026 | 00:10:30
                    Sat 26 Dec 12:10:30 +03 2026 | 09:10:30
                    Sat Dec 26 2026 10:10:30 GMT+0100 (Central European Standard Time) | 09:10:30
                    12/26/26, 10:10:30\u202fAM CET | 09:10:30
                    26/12/2026 10:10 | 09:10:00
                    09:10:30Z | 09:10:30
                    today 10:10 | 09:10:00
                    2026-12-26 UTC | 00:00:00
                    1min | 10:59:00
                    2 hours 5 minutes ago | 08:55:00
                    now-1h | 10:00:00
                    1798276230 | 09:10:30
                    1798276230123 | 09:10:30.123
                    @1798276230.5 | 09:10:30.500
                    """)
    void readsATimeOfThisDay(String text, String utc) {
        assertThat(instant(text, NOW)).isEqualTo(Instant.parse("2026-12-26T" + utc + "Z"));
    }

    @ParameterizedTest
    @CsvSource({
        "2026-03-01, 2026-02-28T23:00:00Z",
        "yesterday, 2026-12-24T23:00:00Z",
        "Dec 31 10:00, 2025-12-31T09:00:00Z",
        "Feb 29 10:00, 2024-02-29T09:00:00Z",
        "Mon 10:00, 2026-12-21T09:00:00Z",
        "11:30Z, 2026-12-25T11:30:00Z",
        "1w, 2026-12-19T11:00:00Z",
        "@1000000000, 2001-09-09T01:46:40Z",
        "2026-10-25 02:30 CEST, 2026-10-25T00:30:00Z",
        "2026-10-25 02:30 CET, 2026-10-25T01:30:00Z"
    })
    void readsEarlierTimes(String text, Instant expected) {
        assertThat(instant(text, NOW)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    now | end
                    zxid:42 | 0x2a
                    zxid 0x2A | 0x2a
                    before:42 | before:0x2a
                    12884904492 | 0x300000a2c
                    0x2a (2026-03-01T14:05:31.207+01:00) | 0x2a
                    before:2026-03-01T14:05:31.207+01:00 0x2a delete /a by session 0x1 | before:0x2a
                    3/1/26, 2:05:31 PM CET session 0x1 cxid 0x3 zxid 0x2a delete /a | 0x2a
                    {"time":"2026-03-01T13:05:31Z","zxid":"0x2a","path":"/a"} | 0x2a
                    """)
    void readsTransactions(String text, String expected) {
        assertThat(Moment.parse(text, NOW)).hasToString(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    10 | 10m for minutes ago | zxid:10
                    1500000000 | @1500000000 for Unix time | zxid:1500000000
                    202603011405 | 2026-03-01 14:05 | zxid:202603011405
                    2026-10-25 02:30 | 2026-10-25T02:30+02:00 | 2026-10-25T02:30+01:00
                    2026-03-29 02:30 | 2026-03-29T02:30+02:00 | 2026-03-29T02:30+01:00
                    2026-07-01 14:05 CET | 2026-07-01T14:05+02:00 | 2026-07-01T14:05+01:00
                    2026-12-01 14:05 CST | 2026-12-01T14:05+08:00 | 2026-12-01T14:05-06:00
                    01/02/2026 14:05 | 2026-01-02T14:05+01:00 | 2026-02-01T14:05+01:00
                    """)
    void refusesWhatIsAmbiguousWithItsSpellings(String text, String one, String other) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Moment.parse(text, NOW))
                .withMessageContainingAll("is ambiguous", one, other);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Sat",
                "Dec 26",
                "2026",
                "1M",
                "2026-02-30",
                "13:00 PM",
                "14:05 14:06",
                "14:05 Berlin",
                "14:05 XYZ",
                "14:05 +25",
                "2026-12-26 10:10:3",
                "2026-12-26 10:10 UTC +1 +2",
                "Fri Dec 26 10:10:30 CET 2026",
                "before:14:05",
                "zxid:99999999999999999999",
                "@9999999999999999999"
            })
    void refusesTheRest(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Moment.parse(text, NOW))
                .withMessageStartingWith("'" + text + "' is ");
    }

    @Test
    void aVariableThatJavaAndDateReadDifferentlyNeedsAnOffset() {
        ZonedDateTime now = NOW.withZoneSameInstant(ZoneId.of("GMT+2"));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Moment.parse("2026-12-26 08:00", now, "GMT+2"))
                .withMessageContainingAll("TZ=GMT+2", "T08:00+02:00", "T08:00-02:00");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Moment.parse("Sat Dec 26 08:00:00 GMT 2026", now, "GMT+2"))
                .withMessageContainingAll("T08:00Z", "T08:00-02:00");
        for (String text : List.of("10m", "2026-12-26T08:00-02:00", "08:00Z")) {
            assertThat(Moment.parse(text, now, "GMT+2")).isEqualTo(Moment.parse(text, now));
        }
        assertThat(Moment.parse("08:00", NOW, "GMT+2"))
                .as("user.timezone overrides TZ")
                .isEqualTo(Moment.parse("08:00", NOW));
    }

    @Test
    void theDateOfASingleLogFileHasTheOrderOfThisMachine() {
        ZonedDateTime time = ZonedDateTime.parse("2026-02-01T14:05:31+01:00[Europe/Berlin]");
        assertThat(
                        instant(
                                DateTimeFormatter.ofLocalizedDateTime(
                                                FormatStyle.SHORT, FormatStyle.LONG)
                                        .format(time),
                                NOW))
                .isEqualTo(time.toInstant());
    }

    @Test
    void aPrintedTimeIsReadExactlyOrItsSpellingIsOffered() {
        int refused = 0;
        for (int seed = 0; seed < 3_000; seed++) {
            Random random = new Random(seed * 7919L);
            ZonedDateTime time = nearAChangeOfClocks(random);
            String layout = LAYOUTS.get(random.nextInt(LAYOUTS.size()));
            time = layout.contains("SSS") ? time : time.truncatedTo(ChronoUnit.SECONDS);
            String text = DateTimeFormatter.ofPattern(layout, Locale.US).format(time);
            ZonedDateTime now = time.plusSeconds(random.nextInt(12 * 3600));
            try {
                assertThat(instant(text, now))
                        .as("seed %d: %s at %s", seed, text, now)
                        .isEqualTo(time.toInstant());
            } catch (IllegalArgumentException e) {
                refused++;
                String spelling = time.toOffsetDateTime().toString();
                assertThat(time.getZone().getRules().getValidOffsets(time.toLocalDateTime()))
                        .as("seed %d: %s", seed, e.getMessage())
                        .hasSize(2);
                assertThat(e).as("seed %d", seed).hasMessageContaining(spelling);
                assertThat(instant(spelling, now)).isEqualTo(time.toInstant());
            }
        }
        assertThat(refused).isPositive();
    }

    /** The first releases read these forms with the parsers of the JDK. */
    @Test
    void isoTimesKeepTheirMeaning() {
        for (int seed = 0; seed < 1_000; seed++) {
            Random random = new Random(seed * 7919L);
            ZonedDateTime time =
                    nearAChangeOfClocks(random)
                            .plusNanos(random.nextInt(1_000_000))
                            .truncatedTo(PRECISIONS.get(random.nextInt(PRECISIONS.size())));
            LocalDateTime local = time.toLocalDateTime();
            boolean unique = time.getZone().getRules().getValidOffsets(local).size() == 1;
            for (Object form : List.of(time, time.toOffsetDateTime(), unique ? local : time)) {
                String text = form.toString().replaceFirst("T", random.nextBoolean() ? "T" : " ");
                assertThat(instant(text, time))
                        .as("seed %d: %s", seed, text)
                        .isEqualTo(time.toInstant().truncatedTo(ChronoUnit.MILLIS));
            }
        }
    }

    @Test
    void garbledTextIsReadOrRefusedInWords() {
        String letters = "0123456789 :-+/.,@TZx[]\"{";
        for (int seed = 0; seed < 2_000; seed++) {
            Random random = new Random(seed * 7919L);
            StringBuilder text =
                    new StringBuilder(
                            DateTimeFormatter.ofPattern(
                                            LAYOUTS.get(random.nextInt(LAYOUTS.size())), Locale.US)
                                    .format(NOW));
            int at = random.nextInt(text.length());
            text.replace(
                    at,
                    at + random.nextInt(8),
                    String.valueOf(letters.charAt(random.nextInt(letters.length()))));
            try {
                Moment.parse(text.toString(), NOW);
            } catch (RuntimeException e) {
                assertThat(e)
                        .as("seed %d: %s", seed, text)
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageMatching("'.*' is (not a moment|ambiguous).*");
            }
        }
    }

    private static ZonedDateTime nearAChangeOfClocks(Random random) {
        ZoneId zone = ZONES.get(random.nextInt(ZONES.size()));
        Instant day = NOW.toInstant().minus(random.nextInt(1_000), ChronoUnit.DAYS);
        var change = zone.getRules().nextTransition(day);
        return (change == null || random.nextBoolean() ? day : change.getInstant())
                .plusMillis(random.nextLong(-3 * 3_600_000, 3 * 3_600_000))
                .atZone(zone);
    }

    private static Instant instant(String text, ZonedDateTime now) {
        Moment moment = Moment.parse(text, now);
        assertThat(moment.kind()).isIn(Moment.Kind.TIME, Moment.Kind.TIME_AGO);
        return Instant.ofEpochMilli(moment.value());
    }
}
