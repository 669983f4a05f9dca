package zabra.tools.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.ZonedDateTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class MomentTest {
    private static final ZonedDateTime NOW =
            ZonedDateTime.parse("2026-03-01T00:30+01:00[Europe/Berlin]");

    @ParameterizedTest
    @CsvSource({
        "10m, 2026-02-28T23:20:00Z",
        "1h30m ago, 2026-02-28T22:00:00Z",
        "2d, 2026-02-26T23:30:00Z",
        "0:10, 2026-02-28T23:10:00Z",
        "23:55:01, 2026-02-28T22:55:01Z",
        "2025-07-01 14:05, 2025-07-01T12:05:00Z",
        "2025-07-01T14:05:00.123-05:00, 2025-07-01T19:05:00.123Z"
    })
    void readsTimes(String text, Instant expected) {
        assertThat(Moment.parse(text, NOW).value()).isEqualTo(expected.toEpochMilli());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "10",
                "10x",
                "25:00",
                "0xffffffffffffffff",
                "2025-10-26 02:30",
                "2025-03-30 02:30"
            })
    void refusesInvalidAndAmbiguousMoments(String text) {
        assertThatThrownBy(() -> Moment.parse(text, NOW))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"end", "0x2a", "before:0x2a", "14:05"})
    void readsWhatItPrints(String text) {
        Moment moment = Moment.parse(text, NOW);
        assertThat(Moment.parse(moment.toString(), NOW)).isEqualTo(moment);
    }
}
