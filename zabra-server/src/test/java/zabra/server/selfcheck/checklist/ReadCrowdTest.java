package zabra.server.selfcheck.checklist;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.admin.findings.Finding;
import zabra.peer.connection.CrowdRecord;

final class ReadCrowdTest {
    @ParameterizedTest
    @CsvSource({"200, 0, 0, OK", "1, 1, 0, OK", "5, 5, 195, OK", "200, 30, 0, WARNING"})
    void aCrowdIsAWarningOnlyIfManyClientsLeave(
            long reads, long left, int waiting, Finding.Severity severity) {
        assertThat(ReadCrowd.finding(new CrowdRecord.Crowd(reads, left, 9_000), waiting).severity())
                .isEqualTo(severity);
    }
}
