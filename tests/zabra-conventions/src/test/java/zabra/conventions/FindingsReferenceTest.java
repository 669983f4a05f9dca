package zabra.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import zabra.admin.findings.Finding.Severity;
import zabra.admin.findings.FindingKind;

final class FindingsReferenceTest {
    private final ReferencePage page = new ReferencePage("findings.md");

    @Test
    void theManualListsEveryFinding() throws IOException {
        page.expectSection("status", table(true));
        page.expectSection("check", table(false));
    }

    @Test
    void aProblemOfTheStatusHasAdvice() {
        assertThat(FindingKind.values())
                .filteredOn(kind -> kind.scope() == FindingKind.Scope.STATUS)
                .allMatch(kind -> kind.advice().isEmpty() == (kind.severity() == Severity.OK));
    }

    private static String table(boolean ofStatus) {
        return ReferencePage.table(
                        cells(ofStatus, "id", "severity", "means", "for a stop", "what to do"))
                + Stream.of(FindingKind.values())
                        .filter(kind -> ofStatus == (kind.scope() == FindingKind.Scope.STATUS))
                        .map(kind -> ReferencePage.row(row(kind, ofStatus)))
                        .collect(Collectors.joining());
    }

    /** The check's table has no column for a stop, because the severity says the same. */
    private static String[] cells(
            boolean ofStatus,
            String id,
            String severity,
            String means,
            String stop,
            String advice) {
        return ofStatus
                ? new String[] {id, severity, means, stop, advice}
                : new String[] {id, severity, means, advice};
    }

    private static String[] row(FindingKind kind, boolean ofStatus) {
        return cells(
                ofStatus,
                "`" + kind.id() + "`",
                ofStatus ? kind.severity().label() : kind.severity().labelOfCheck(),
                kind.meaning(),
                kind.stop().meaning(),
                ReferencePage.prose(kind.advice()).replaceAll("\\)(#[a-z-]+)", "$1)"));
    }
}
