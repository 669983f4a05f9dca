package zabra.tools.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import zabra.admin.survey.EnsembleStatus;
import zabra.admin.survey.MemberStatus;
import zabra.admin.verdict.Assessment;
import zabra.admin.verdict.Judge;
import zabra.json.JsonReader;
import zabra.server.views.health.HealthPages;
import zabra.server.views.health.Readiness;
import zabra.server.views.health.StopWait;
import zabra.tools.ensemble.EnsembleReport;

/**
 * Asks each caller of the judge about generated ensembles, and compares their answers with each
 * other and with the planted faults. The console prints the same {@link Assessment} as the status.
 */
@Tag("slow")
final class OneJudgeTest {
    private static final int SEEDS = Integer.getInteger("judge.seeds", 2_000);

    private final Map<String, Integer> seen = new TreeMap<>();
    private GeneratedEnsemble ensemble;
    private List<MemberStatus> answers;

    @Test
    void noTwoCallersDisagree() throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            ensemble = new GeneratedEnsemble(seed);
            answers = ensemble.answers();
            try {
                compare();
            } catch (AssertionError e) {
                throw new AssertionError(
                        "seed " + seed + ": " + e.getMessage() + "\n" + ensemble, e);
            }
        }
        assertThat(seen)
                .containsKeys(
                        "yes",
                        "no",
                        "unknown",
                        "waits",
                        "critical",
                        "ensemble-at-risk",
                        "ensemble-failover",
                        "ensemble-link",
                        "ensemble-fragile",
                        "restart-fails",
                        "restart-unknown",
                        "capacity-connections");
    }

    private void compare() throws IOException {
        Assessment status = Assessment.of(Optional.of(ensemble.members), answers, Set.of());
        Map<?, ?> listed =
                (Map<?, ?>)
                        JsonReader.read(
                                new EnsembleReport(
                                                new EnsembleStatus(ensemble.members, answers, 5, 0))
                                        .json()
                                        .toString());
        if (answers.stream().anyMatch(MemberStatus::leads)) {
            assertThat(listed.get("quorum")).isEqualTo(status.quorum());
        }
        assertThat(listed.get("survivesOneFailure")).isEqualTo(status.mayFail().orElse(0) > 0);
        assertThat(
                        ((List<?>) listed.get("servers"))
                                .stream()
                                        .map(one ->
                                                String.valueOf(((Map<?, ?>) one).get("mayStop"))))
                .containsExactlyElementsOf(
                        status.servers().stream().map(one -> one.stop().mayStop()).toList());
        boolean allMayStop =
                status.servers().stream().allMatch(one -> one.stop().mayStop().equals("yes"));
        if (status.quorum()) {
            assertThat(checkPasses(OptionalLong.empty()))
                    .as("the check of all servers")
                    .isEqualTo(allMayStop);
            assertThat(
                            listed.get("outlook").equals("Any server may fail: the others go on.")
                                    && !allMayStop)
                    .isFalse();
        }
        if (status.severity().equals("critical")) {
            seen.merge("critical", 1, Integer::sum);
            compareAlarm();
        }
        for (Assessment.Server server : status.servers()) {
            seen.merge(server.stop().mayStop(), 1, Integer::sum);
            server.stop().stopFindings().forEach(id -> seen.merge(id, 1, Integer::sum));
            if (!ensemble.role(server.id()).equals("looking")) {
                compareStop(server, status);
            }
        }
    }

    /** Critical means that there is no leader, or that no server takes a client. */
    private void compareAlarm() {
        boolean reached = answers.stream().anyMatch(one -> one.serves() && one.isReachable());
        assertThat(ensemble.leader >= 0 && reached).as("a false alarm").isFalse();
    }

    private void compareStop(Assessment.Server server, Assessment status) {
        long sid = server.id();
        boolean yes = server.stop().mayStop().equals("yes");
        boolean outage = server.stop().stopFindings().contains("ensemble-fragile");
        // Beside a server that does not serve, the check asks about each server.
        if (status.quorum() && !server.mode().equals("silent")) {
            assertThat(checkPasses(OptionalLong.of(sid)))
                    .as("the check on server %d", sid)
                    .isEqualTo(yes);
        }
        if (!ensemble.members.isVoter(sid)) {
            return;
        }
        assertThat(yes && !outage && !ensemble.survivesLossOf(sid))
                .as("a false yes for server %d", sid)
                .isFalse();
        // A voter that waits learns of these faults in other ways than a command does.
        if (Collections.disjoint(
                ensemble.faults.values(),
                List.of(
                        GeneratedEnsemble.Fault.LATE,
                        GeneratedEnsemble.Fault.TAKES_NO_CONNECTION,
                        GeneratedEnsemble.Fault.CLOSED_CLIENT_PORT))) {
            boolean endangers =
                    !Collections.disjoint(
                            server.stop().stopFindings(),
                            List.of("ensemble-at-risk", "ensemble-failover"));
            assertThat(waits(sid))
                    .as("the wait of server %d", sid)
                    .isEqualTo(endangers && hasReadyNeighbour(sid));
            assertThat(endangers)
                    .as("the danger for server %d", sid)
                    .isEqualTo(!outage && !ensemble.survivesLossOf(sid));
            assertThat(endangers && status.mayFail().orElse(0) > 0).isFalse();
        }
    }

    private boolean checkPasses(OptionalLong own) {
        CheckReport report = new CheckReport();
        new StopCheck(
                        Judge.of(Optional.of(ensemble.members), answers),
                        Map.of(),
                        Optional::of,
                        report)
                .check(own, Set.of());
        return report.passed();
    }

    private boolean hasReadyNeighbour(long self) {
        return readiness(self).containsValue(Readiness.READY);
    }

    private Map<Long, Readiness> readiness(long self) {
        Map<Long, Readiness> others = new TreeMap<>();
        ensemble.members
                .voters()
                .forEach(sid ->
                        others.put(sid, ensemble.runs(sid) ? Readiness.READY : Readiness.AWAY));
        others.remove(self);
        return others;
    }

    /** Whether the voter waits for longer than for late evidence. */
    private boolean waits(long self) {
        AtomicInteger pauses = new AtomicInteger();
        new StopWait(
                        self,
                        ensemble.members,
                        () -> readiness(self),
                        () -> answers,
                        new HealthPages(() -> false, Optional.empty()))
                .await(() -> pauses.incrementAndGet() <= StopWait.UNKNOWN_ROUNDS);
        boolean waits = pauses.get() > StopWait.UNKNOWN_ROUNDS;
        seen.merge(waits ? "waits" : "stops", 1, Integer::sum);
        return waits;
    }
}
