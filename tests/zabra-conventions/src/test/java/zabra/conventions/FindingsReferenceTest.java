package zabra.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import zabra.admin.findings.Finding.Severity;
import zabra.admin.findings.FindingKind;

final class FindingsReferenceTest {
    private final ReferencePage page = new ReferencePage("findings.md");

    @Test
    void theManualListsEveryFinding() throws IOException {
        page.expectSection("status", table(kind -> kind.scope() == FindingKind.Scope.STATUS));
        page.expectSection("check", table(kind -> kind.scope() != FindingKind.Scope.STATUS));
    }

    @Test
    void aProblemOfTheStatusHasAdvice() {
        assertThat(FindingKind.values())
                .filteredOn(kind -> kind.scope() == FindingKind.Scope.STATUS)
                .allMatch(kind -> kind.advice().isEmpty() == (kind.severity() == Severity.OK));
    }

    private static String table(Predicate<FindingKind> listed) {
        return ReferencePage.table("id", "severity", "means", "for a stop", "what to do")
                + Stream.of(FindingKind.values())
                        .filter(listed)
                        .map(FindingsReferenceTest::row)
                        .collect(Collectors.joining());
    }

    private static String row(FindingKind kind) {
        return ReferencePage.row(
                "`" + kind.id() + "`",
                kind.scope() == FindingKind.Scope.STATUS
                        ? kind.severity().label()
                        : kind.severity().labelOfCheck(),
                kind.meaning(),
                kind.stop().meaning(),
                ReferencePage.prose(kind.advice()).replaceAll("\\)(#[a-z-]+)", "$1)"));
    }
}
