package zabra.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import zabra.admin.findings.Finding.Severity;
import zabra.admin.findings.FindingKind;
import zabra.admin.findings.StopRule;

final class FindingsReferenceTest {
    private final ReferencePage page = new ReferencePage("findings.md");

    @Test
    void theManualListsEveryFinding() throws IOException {
        page.expectSection("status", table(kind -> kind.scope() == FindingKind.Scope.STATUS));
        page.expectSection("check", table(kind -> kind.scope() != FindingKind.Scope.STATUS));
        page.expectSection(
                "rules",
                Stream.of(StopRule.values())
                        .filter(rule -> rule != StopRule.NONE)
                        .map(rule -> ReferencePage.row(word(rule), rule.meaning()))
                        .collect(
                                Collectors.joining(
                                        "", ReferencePage.table("a stop", "means"), "")));
    }

    @Test
    void aProblemOfTheStatusHasAdvice() {
        assertThat(FindingKind.values())
                .filteredOn(kind -> kind.scope() == FindingKind.Scope.STATUS)
                .allMatch(kind -> kind.advice().isEmpty() == (kind.severity() == Severity.OK));
    }

    private static String table(Predicate<FindingKind> listed) {
        return ReferencePage.table("id", "severity", "a stop", "means", "what to do")
                + Stream.of(FindingKind.values())
                        .filter(listed)
                        .map(FindingsReferenceTest::row)
                        .collect(Collectors.joining());
    }

    private static String row(FindingKind kind) {
        return ReferencePage.row(
                "`" + kind.id() + "`",
                kind.scope() == FindingKind.Scope.STATUS
                        ? kind.severity().word()
                        : kind.severity().wordOfCheck(),
                kind.stop() == StopRule.NONE ? "" : word(kind.stop()),
                kind.meaning(),
                ReferencePage.prose(kind.advice()).replaceAll("\\)(#[a-z-]+)", "$1)"));
    }

    private static String word(StopRule rule) {
        return rule.name().toLowerCase(Locale.ROOT);
    }
}
