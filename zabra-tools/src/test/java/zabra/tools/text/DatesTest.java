package zabra.tools.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.Locale;
import org.junit.jupiter.api.Test;

final class DatesTest {
    @Test
    void onlyPlainSpacesAreBetweenTheWords() {
        DateTimeFormatter american =
                DateTimeFormatter.ofLocalizedDateTime(FormatStyle.SHORT, FormatStyle.LONG)
                        .withLocale(Locale.US);
        assertThat(new Dates(american).text(0).split(" ")).hasSize(4).containsAnyOf("AM", "PM");
    }

    @Test
    void theTextOfASecondDoesNotDependOnTheTimeBefore() {
        for (long millis : new long[] {0, 999, 1000, 0, -1, -1000, -1001, Long.MAX_VALUE}) {
            assertThat(Dates.STAT.textOfSecond(millis)).isEqualTo(Dates.STAT.text(millis));
        }
    }
}
