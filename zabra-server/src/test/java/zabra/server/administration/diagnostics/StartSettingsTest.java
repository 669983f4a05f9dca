package zabra.server.administration.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StartSettingsTest {

    @ParameterizedTest
    @CsvSource({
        "-Xmx512m, -Xmx512m",
        "-XX:+UseG1GC, -XX:+UseG1GC",
        "-XX:MaxRAMPercentage=70.0, -XX:MaxRAMPercentage=70.0",
        "-Dapi.pin=1234, -Dapi.pin=***",
        "-Dhunter2, ***",
        "-javaagent:a.jar=key=hunter2, -javaagent:***",
        "-XX:OnError=curl -u a:hunter2, -XX:OnError=***"
    })
    void aFlagKeepsOnlyAHarmlessValue(String flag, String shown) {
        assertThat(StartSettings.flag(flag)).isEqualTo(shown);
    }
}
