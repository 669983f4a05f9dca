package zabra.tools.check;

import zabra.server.findings.Finding;
import zabra.server.findings.Finding.Severity;
import zabra.server.findings.FindingKind;
import zabra.server.reports.ServerFacts;
import zabra.server.survey.EnsembleStatus;
import zabra.server.survey.MemberStatus;
import zabra.server.verdict.FailoverFindings;
import zabra.tools.connect.FoundMembers;

/** Lets no server stop while the members know that a failover or a restart would fail. */
final class ForecastCheck {

    /** A server stops right after the check, so the check wants newer evidence than the status. */
    private static final long AGE_MILLIS_MAX = 15_000;

    private ForecastCheck() {}

    /** ZooKeeper and older releases prove nothing, which must not block their replacement. */
    static void check(FoundMembers found, CheckReport report) {
        for (MemberStatus server : found.servers()) {
            server.facts().stream()
                    .flatMap(facts -> facts.findings().stream())
                    .map(ServerFacts.OwnFinding::finding)
                    .forEach(one ->
                            add(
                                    one.saying(
                                            "Server " + server.name() + ": " + one.text(),
                                            one.remedy()),
                                    report));
        }
        if (found.members().isEmpty()) {
            return;
        }
        FailoverFindings failover =
                new FailoverFindings(
                        new EnsembleStatus(found.members().get(), found.servers(), -1, 0));
        failover.brokenLinks().forEach(report::blockerUnlessAccepted);
        if (failover.status().hasQuorum() && failover.outsiders().isEmpty()) {
            failover.unknown(AGE_MILLIS_MAX).ifPresent(report::add);
        }
    }

    /** People restart a server because they have changed its files, so a change is no obstacle. */
    private static void add(Finding finding, CheckReport report) {
        if (finding.is(FindingKind.RESTART_FAILS) || finding.is(FindingKind.SERVER_DISK_FAILS)) {
            report.blockerUnlessAccepted(finding);
        } else if (finding.is(FindingKind.RESTART_DIFFERS)
                || finding.is(FindingKind.RESTART_UNKNOWN)) {
            report.add(finding.saying(finding.text(), "").as(Severity.WARNING));
        }
    }
}
