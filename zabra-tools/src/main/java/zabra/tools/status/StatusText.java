package zabra.tools.status;

import java.util.ArrayList;
import java.util.List;
import zabra.admin.findings.Finding.Severity;
import zabra.admin.findings.FindingKind;
import zabra.admin.verdict.Assessment;
import zabra.admin.verdict.Findings;
import zabra.admin.verdict.StopVerdict;
import zabra.protocol.Printable;
import zabra.tools.text.Table;

/** Formats the answer of {@code zabra status} for people. */
public final class StatusText {
    private StatusText() {}

    public static String of(Assessment assessment) {
        List<String> lines = new ArrayList<>();
        lines.add(assessment.title() + ". " + assessment.summary());
        lines.add("");
        boolean outage =
                assessment.findings().stream().anyMatch(line -> Findings.isOutage(line.id()));
        for (Assessment.Line finding : assessment.findings()) {
            Severity severity = Severity.of(finding.severity());
            if (outage && Findings.canWait(finding.id(), severity)) {
                continue;
            }
            String about = finding.about().isEmpty() ? "" : finding.about() + ": ";
            String id = severity == Severity.OK ? "" : " [" + finding.id() + "]";
            lines.add(
                    line(
                            finding.accepted() ? "accepted" : severity.label(),
                            about + finding.text() + id));
            if (!finding.remedy().isEmpty() && !finding.accepted()) {
                lines.add(line("", "-> " + finding.remedy()));
            }
        }
        lines.add("");
        Table servers =
                new Table(
                        0, List.of("SERVER", "CLIENTS AT", "ZONE", "VERSION", "MODE", "MAY STOP"));
        for (Assessment.Server server : assessment.servers()) {
            long behind = server.behind().orElse(0L);
            servers.add(
                    List.of(
                            server.id() < 0 ? "?" : Long.toString(server.id()),
                            server.address(),
                            known(server.zone()),
                            known(server.version()),
                            server.mode()
                                    + (server.member().orElse(true) ? "" : ", no member")
                                    + (behind == 0 ? "" : ", " + behind + " behind"),
                            mayStop(server.stop(), assessment.findings())));
        }
        lines.addAll(servers.lines());
        assessment.servers().stream()
                .flatMap(server -> unexplained(server.stop(), assessment.findings()).stream())
                .distinct()
                .flatMap(id -> FindingKind.of(id).stream())
                .forEach(kind ->
                        lines.add(
                                "\nThe answer is unknown, because %s. %s [%s]"
                                        .formatted(kind.meaning(), kind.advice(), kind.id())));
        return String.join("\n", lines);
    }

    /** The reasons for an "unknown" that no finding shows. A stop needs newer evidence. */
    private static List<String> unexplained(Assessment.Stop stop, List<Assessment.Line> shown) {
        return stop.mayStop().equals(StopVerdict.Answer.UNKNOWN.word())
                        && shown.stream()
                                .map(Assessment.Line::id)
                                .noneMatch(stop.stopFindings()::contains)
                ? stop.stopFindings()
                : List.of();
    }

    private static String mayStop(Assessment.Stop stop, List<Assessment.Line> shown) {
        if (!unexplained(stop, shown).isEmpty()) {
            return stop.mayStop() + " " + stop.stopFindings();
        }
        if (stop.isYes() && !stop.stopFindings().isEmpty()) {
            return "yes, with an outage";
        }
        return stop.mayStop() + stop.excused().map(_ -> ", partly unchecked").orElse("");
    }

    private static String line(String label, String text) {
        return "%-8s  %s".formatted(label, Printable.line(text));
    }

    private static String known(String text) {
        return text.isEmpty() ? "?" : text;
    }
}
