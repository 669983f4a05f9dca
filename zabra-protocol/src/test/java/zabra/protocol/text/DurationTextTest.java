package zabra.protocol.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DurationTextTest {
    @ParameterizedTest
    @CsvSource({
        "-1, 0 s, 0 s, 0s, 0 ms",
        "1500, 1 s, 2 s, 1s, 1.5 s",
        "121000, 2 minutes, 3 minutes, 2m1s, 2m1s",
        "7200000, 2 hours, 2 hours, 2h, 2h",
        "273600000, 3 days, 4 days, 3d4h, 3d4h"
    })
    void writesEachForm(long millis, String down, String up, String compact, String precise) {
        assertThat(DurationText.words(millis)).isEqualTo(down);
        assertThat(DurationText.wordsRoundedUp(millis)).isEqualTo(up);
        assertThat(DurationText.compact(millis)).isEqualTo(compact);
        assertThat(DurationText.precise(millis)).isEqualTo(precise);
    }
}
