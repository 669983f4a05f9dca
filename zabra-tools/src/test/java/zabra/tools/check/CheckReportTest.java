package zabra.tools.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;
import zabra.admin.findings.FindingKind;

final class CheckReportTest {

    @Test
    void theTextHasARepeatedProblemOnceAndTheJsonHasEach() {
        CheckReport report = new CheckReport();
        for (String server : List.of("server 1", "server 2")) {
            report.about(server).add(FindingKind.SERVER_GOOD.fine("It serves."));
            report.about(server).add(FindingKind.SERVER_WORDS.found("It refuses mntr.", "Add it."));
        }

        assertThat(text(report).lines().map(String::strip))
                .containsExactly(
                        "server 1",
                        "ok        It serves.",
                        "server 2",
                        "ok        It serves.",
                        "server 1, server 2",
                        "warning   It refuses mntr.",
                        "-> Add it.",
                        "No blocking problems.");
        assertThat(report.json().split("It refuses mntr", -1)).hasSize(3);
    }

    @Test
    void aMigrationThatCanGoOnShowsOnlyWhatNeedsAnAction() {
        CheckReport report = new CheckReport();
        report.about("server 1").add(FindingKind.SERVER_GOOD.fine("It serves."));
        report.about("server 1").note(FindingKind.SERVER_WORDS.found("It refuses mntr."));
        report.about("server 1").add(FindingKind.SERVER_CLOCK.found("Its clock is wrong."));
        assertThat(text(report)).contains("It serves.", "It refuses mntr.");

        report.about("the migration").add(FindingKind.MIGRATION_NEXT.fine("Migrate server 1."));
        assertThat(text(report))
                .contains("Its clock is wrong.", "Migrate server 1.")
                .doesNotContain("It serves.", "It refuses mntr.");
        assertThat(report.json()).contains("It serves.", "It refuses mntr.");
    }

    private static String text(CheckReport report) {
        StringWriter text = new StringWriter();
        report.print(new PrintWriter(text, true));
        return text.toString();
    }

    @Test
    void theNextStepOfAMigrationComesLast() {
        CheckReport report = new CheckReport();
        report.about("server 1").add(FindingKind.SERVER_WORDS.found("It refuses mntr."));
        report.about("server 2").add(FindingKind.SERVER_WORDS.found("It refuses mntr."));
        report.about("the migration")
                .add(FindingKind.MIGRATION_NEXT.fine("Migrate server 1 next."));

        assertThat(text(report)).endsWith("Migrate server 1 next.\nNo blocking problems.\n");
    }
}
