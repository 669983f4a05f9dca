package zabra.tools.status;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import zabra.admin.findings.FindingKind;
import zabra.admin.operations.Operations;
import zabra.admin.reports.Reports;
import zabra.admin.survey.EnsembleLoad;
import zabra.admin.survey.ReportSource;
import zabra.admin.survey.Sessions;
import zabra.admin.verdict.Assessment;
import zabra.protocol.Printable;

/**
 * Names the clients whose watches fill a server's memory. The findings name no client, because
 * every monitor may read them. So this class asks for reports that only an administrator gets.
 */
public final class LargestWatchers {
    private static final String KIND = "watchMemory";

    private LargestWatchers() {}

    /** One sentence for each server with that warning; none if the servers refuse the reports. */
    public static List<String> describe(ReportSource servers, Assessment assessment) {
        List<String> sentences = new ArrayList<>();
        if (assessment.findings().stream()
                .noneMatch(
                        line -> line.is(FindingKind.CAPACITY_WATCH_MEMORY) && !line.accepted())) {
            return sentences;
        }
        try {
            var answers = servers.askAll(Operations.CAPACITY.call());
            for (var usage : EnsembleLoad.capacity(answers).capacity()) {
                if (usage.row().kind().equals(KIND) && usage.row().warning()) {
                    sentences.add(describe(servers, usage.row().subject().orElseThrow()));
                }
            }
        } catch (IOException e) {
            // The user is no administrator, or the client has just left. The finding stays.
        }
        return sentences;
    }

    private static String describe(ReportSource servers, String session) throws IOException {
        Reports.Client client = new Sessions(servers).show(session).report().row().client();
        return Printable.line(
                "The client %s has the most watches on its server. It has the session %s and the identities %s."
                        .formatted(
                                client.address(), session, String.join(", ", client.identities())));
    }
}
