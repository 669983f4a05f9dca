package zabra.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.admin.findings.Finding.Severity;
import zabra.admin.findings.FindingKind;

/** Scripts and {@code --accept} name findings by their ids, so a released id must stay. */
final class ReleasedFindingsTest {

    @Test
    void eachReleasedFindingKeepsItsIdAndItsSeverity() throws Exception {
        List<String> released =
                Files.readAllLines(
                        Path.of(getClass().getResource("released-findings.txt").toURI()));
        assertThat(Stream.of(FindingKind.values()).map(ReleasedFindingsTest::line))
                .doesNotHaveDuplicates()
                .containsAll(released.subList(1, released.size()));
    }

    private static String line(FindingKind kind) {
        String command = kind.scope() == FindingKind.Scope.STATUS ? "status" : "check";
        return command + " " + kind.id() + " " + kind.severity().word();
    }

    @ParameterizedTest
    @CsvSource({
        "ok, 0, fine",
        "warning, 1, know",
        "critical, 2, in-the-way",
        "unknown, 3, unknown"
    })
    void eachSeverityKeepsItsExitCodeAndItsWords(String inStatus, int exitCode, String inCheck) {
        Severity severity = Severity.of(inStatus);
        assertThat(severity.word()).isEqualTo(inStatus);
        assertThat(severity.exitCode()).isEqualTo(exitCode);
        assertThat(severity.wordOfCheck()).isEqualTo(inCheck);
    }
}
