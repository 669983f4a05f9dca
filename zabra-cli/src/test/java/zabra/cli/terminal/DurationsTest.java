package zabra.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.TypeConversionException;

final class DurationsTest {
    private static final List<String> UNITS = List.of("ms", "s", "m", "h", "d");
    private static final long[] MILLIS = {1, 1_000, 60_000, 3_600_000, 86_400_000};

    private final Durations seconds = new Durations.Seconds();

    @Test
    void partsAddUpOrAreTooLong() {
        BigInteger most = BigInteger.valueOf(Duration.ofDays(36_500).toMillis());
        for (int seed = 0; seed < 1_000; seed++) {
            Random random = new Random(seed);
            StringBuilder text = new StringBuilder();
            BigInteger sum = BigInteger.ZERO;
            for (int parts = 1 + random.nextInt(3); parts > 0; parts--) {
                BigInteger number = new BigInteger(random.nextInt(8) == 0 ? 80 : 15, random);
                int unit = random.nextInt(UNITS.size());
                text.append(number).append(UNITS.get(unit));
                sum = sum.add(number.multiply(BigInteger.valueOf(MILLIS[unit])));
            }
            if (sum.compareTo(most) <= 0) {
                assertThat(seconds.convert(text.toString()))
                        .as("seed %d", seed)
                        .hasMillis(sum.longValueExact());
            } else {
                assertThatThrownBy(() -> seconds.convert(text.toString()), "seed %d", seed)
                        .isInstanceOf(TypeConversionException.class)
                        .hasMessage("'%s' is too long. The most is 36500d", text);
            }
        }
    }

    @Test
    void everyIntKeepsItsMeaning() {
        new Random(1)
                .ints(1_000)
                .forEach(number -> {
                    assertThat(seconds.convert("" + number)).isEqualTo(Duration.ofSeconds(number));
                    assertThat(new Durations.Millis().convert("" + number))
                            .isEqualTo(Duration.ofMillis(number));
                });
    }

    @ParameterizedTest
    @CsvSource({
        "0.5, 500",
        ".5, 500",
        "2., 2000",
        "+3, 3000",
        "1e2, 100000",
        "1.0E-3, 1",
        "1.5m, 90000"
    })
    void fractionsCount(String text, long millis) {
        assertThat(seconds.convert(text)).isEqualTo(Duration.ofMillis(millis));
    }

    @ParameterizedTest
    @CsvSource({"1min, PT1M", "5 s, PT5S", "1w, P7D", "2 weeks, P14D", "1 hour 30 mins, PT1H30M"})
    void unitsMayBeWords(String text, Duration expected) {
        assertThat(seconds.convert(text)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "", "s", "5 s ", "5S", "1h30", "-5s", "1M", "1mo", "1y", "NaN", "1e9999", "1.2.3s"
            })
    void otherTextIsRefused(String text) {
        assertThatThrownBy(() -> seconds.convert(text))
                .hasMessageStartingWith(
                        "'" + text + "' is not a duration. Use ms, s, m, h, d or w");
    }
}
