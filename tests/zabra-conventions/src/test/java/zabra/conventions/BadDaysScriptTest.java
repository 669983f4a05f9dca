package zabra.conventions;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class BadDaysScriptTest {
    @ParameterizedTest
    @ValueSource(strings = {"--cells", "--lanes", "--zabra", "--results"})
    void anOptionWithoutItsValueIsNamed(String option) throws Exception {
        String script = Repository.ofWorkingDirectory().root().resolve("bench/bad-days").toString();
        Process process = new ProcessBuilder(script, option).redirectErrorStream(true).start();
        assertThat(new String(process.getInputStream().readAllBytes(), UTF_8))
                .startsWith("bench/bad-days: " + option + " needs a value");
        assertThat(process.waitFor()).isOne();
    }
}
