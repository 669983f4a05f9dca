package zabra.tools.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import zabra.admin.findings.Finding;
import zabra.admin.findings.Finding.Severity;
import zabra.admin.findings.FindingKind;
import zabra.admin.findings.StopRule;
import zabra.admin.verdict.Judge;
import zabra.admin.verdict.StopVerdict;

/**
 * Puts the verdict of the {@link Judge} into the report of a check.
 *
 * @param headings the heading of each server that the check has asked, by its id
 * @param shown how the report shows a finding; empty if the report leaves that finding out
 */
record StopCheck(
        Judge judge,
        Map<Long, String> headings,
        Function<Finding, Optional<Finding>> shown,
        CheckReport report) {

    /** Other parts of the check report these facts, with more details. */
    private static final Set<FindingKind> REPORTED_ELSEWHERE =
            Set.of(
                    FindingKind.CAPACITY_CHILD_LIST,
                    FindingKind.CAPACITY_SEQUENCE_COUNTER,
                    FindingKind.CAPACITY_ZNODE_SIZE,
                    FindingKind.ENSEMBLE_VERSIONS,
                    FindingKind.ENSEMBLE_ZONE,
                    FindingKind.SERVER_DOWN,
                    FindingKind.SETTING_IGNORED);

    /**
     * Scripts also run the check to wait for a server. So if the server of the checked file does
     * not serve, the check asks about each server.
     *
     * @param own the server that is about to stop; empty for each server
     * @param notes the ids of the findings that count as accepted
     * @return the verdict about each server
     */
    StopVerdict check(OptionalLong own, Set<String> notes) {
        Set<String> explained = explained();
        Set<String> accepted = new TreeSet<>(explained);
        accepted.addAll(report.accepted());
        accepted.addAll(notes);
        StopVerdict each = judge.mayStopEach(accepted);
        StopVerdict ofOwn =
                own.isPresent() ? judge.mayStop(own.getAsLong(), Set.of(), accepted) : each;
        boolean serves =
                judge.servers().stream()
                        .anyMatch(one -> one.serves() && own.equals(OptionalLong.of(one.sid())));
        List<String> decisive =
                (serves ? ofOwn : each).findings().stream().map(Finding::id).toList();
        Stream.concat(
                        judge.findings().stream().filter(StopCheck::isShown),
                        each.findings().stream())
                .filter(found -> !explained.contains(found.id()) && found.stop() != StopRule.OUTAGE)
                .distinct()
                .flatMap(found -> shown.apply(found).stream())
                .forEach(found ->
                        add(found, decisive.contains(found.id()), !serves && ofOwn.isYes()));
        return each;
    }

    /** The ids of the findings whose cause the report names already. */
    private Set<String> explained() {
        List<FindingKind> kinds = new ArrayList<>(List.of(FindingKind.ENSEMBLE_DOWN));
        if (report.has(FindingKind.SERVER_IDENTITY) || report.has(FindingKind.ENSEMBLE_UNASKED)) {
            kinds.addAll(List.of(FindingKind.SERVER_UNASKED, FindingKind.ENSEMBLE_QUORUM_UNKNOWN));
        }
        if (report.has(FindingKind.ENSEMBLE_NO_LEADER)) {
            kinds.add(FindingKind.ENSEMBLE_QUORUM_UNKNOWN);
        }
        if (report.has(FindingKind.ENSEMBLE_DOWN)) {
            kinds.addAll(
                    List.of(
                            FindingKind.ENSEMBLE_NO_QUORUM,
                            FindingKind.ENSEMBLE_QUORUM_UNKNOWN,
                            FindingKind.ENSEMBLE_FAILOVER,
                            FindingKind.SERVER_UNASKED));
        }
        return kinds.stream().map(FindingKind::id).collect(Collectors.toSet());
    }

    /** Also shows the problems that prevent no stop, such as a client that could not come back. */
    private static boolean isShown(Finding found) {
        return found.severity() != Severity.OK
                && found.stop() != StopRule.ENDANGERS
                && !FindingKind.isOfSetup(found.id())
                && REPORTED_ELSEWHERE.stream().noneMatch(found::is);
    }

    /**
     * @param harmless whether the server of the checked file serves nobody, and may stop
     */
    private void add(Finding judged, boolean decisive, boolean harmless) {
        boolean atRisk = judged.is(FindingKind.ENSEMBLE_AT_RISK);
        // The check has released this finding under another id.
        Finding found =
                atRisk
                        ? FindingKind.ENSEMBLE_FRAGILE.found(judged.text(), judged.remedy())
                        : judged;
        CheckReport under = report;
        if (found.servers().size() == 1
                && !found.about().isEmpty()
                && headings.containsKey(found.servers().getFirst())) {
            under = report.about(headings.get(found.servers().getFirst()));
        } else if (!found.about().isEmpty()) {
            found =
                    found.saying(
                            Character.toUpperCase(found.about().charAt(0))
                                    + found.about().substring(1)
                                    + ": "
                                    + found.text(),
                            found.remedy());
        }
        if (!decisive && found.is(FindingKind.SERVER_DETAILS_UNKNOWN)) {
            under.note(found.saying(found.text(), "").as(Severity.WARNING));
        } else if (!decisive) {
            // A changed file is the reason for the restart, and an excused finding needs no advice.
            boolean advises =
                    !found.is(FindingKind.RESTART_DIFFERS) && found.severity() != Severity.UNKNOWN;
            under.add(
                    found.saying(found.text(), advises ? found.remedy() : "").as(Severity.WARNING));
        } else if (StopVerdict.Answer.of(found) == StopVerdict.Answer.UNKNOWN) {
            under.add(found.as(Severity.UNKNOWN));
        } else if (judged.stop() == StopRule.ENDANGERS && !harmless) {
            under.add(found.as(Severity.BLOCKER));
        } else {
            under.blockerUnlessAccepted(found);
        }
    }
}
