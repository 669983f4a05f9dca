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
        StringWriter text = new StringWriter();
        report.print(new PrintWriter(text, true));

        assertThat(text.toString().lines().map(String::strip))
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
    void theNextStepOfAMigrationComesLast() {
        CheckReport report = new CheckReport();
        report.about("server 1").add(FindingKind.SERVER_WORDS.found("It refuses mntr."));
        report.about("server 2").add(FindingKind.SERVER_WORDS.found("It refuses mntr."));
        report.about("the migration")
                .add(FindingKind.MIGRATION_NEXT.fine("Migrate server 1 next."));
        StringWriter text = new StringWriter();
        report.print(new PrintWriter(text, true));

        assertThat(text.toString()).endsWith("Migrate server 1 next.\nNo blocking problems.\n");
    }
}
