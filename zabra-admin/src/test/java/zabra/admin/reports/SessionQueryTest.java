package zabra.admin.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SessionQueryTest {
    @Test
    void eachQuerySurvivesAsTheNameOfAZnode() {
        for (int seed = 0; seed < 1_000; seed++) {
            Random random = new Random(seed);
            int[] letters = random.ints(random.nextInt(20), 0, 300).toArray();
            SessionQuery query =
                    new SessionQuery(
                            random.nextLong(),
                            1 + random.nextInt(500),
                            random.nextBoolean(),
                            new String(letters, 0, letters.length));
            assertThat(query.encode()).matches("[!-.0-~]+");
            assertThat(SessionQuery.parse(query.encode())).as("seed %d", seed).isEqualTo(query);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"rows=0", "rows", "row=1", "after=x", "text=%"})
    void aMistakeIsRefused(String text) {
        assertThatThrownBy(() -> SessionQuery.parse(text))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
