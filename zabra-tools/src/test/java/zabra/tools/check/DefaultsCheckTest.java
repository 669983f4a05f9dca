package zabra.tools.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.admin.findings.FindingKind;
import zabra.server.config.ConfigReader;

final class DefaultsCheckTest {
    @ParameterizedTest
    @CsvSource({", , true", "3.8.4, 3.9.5, false", "3.9.5, 3.10.0, true"})
    void warnsUnlessOnlyOlderVersionsAnswer(
            String one, String other, boolean warns, @TempDir Path home) throws Exception {
        Path file = Files.writeString(home.resolve("zoo.cfg"), "dataDir=" + home);
        CheckReport report = new CheckReport();

        DefaultsCheck.check(
                ConfigReader.of(Map.of(), new Properties()).read(file, List.of()),
                Stream.concat(Stream.ofNullable(one), Stream.ofNullable(other)).toList(),
                report);

        assertThat(report.has(FindingKind.CONFIG_DEFAULT)).isEqualTo(warns);
    }
}
