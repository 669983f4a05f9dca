package zabra.tools.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import zabra.admin.findings.FindingKind;
import zabra.admin.reports.ServerFacts;
import zabra.admin.reports.ServerFacts.OwnFinding;
import zabra.admin.survey.MemberStatus;
import zabra.admin.survey.MemberStatus.Mode;
import zabra.admin.survey.MemberStatus.Obstacle;
import zabra.admin.verdict.Assessment;
import zabra.admin.verdict.Findings;
import zabra.admin.verdict.Judge;

/**
 * Hides and delays the facts of generated ensembles. Less evidence must never give a better answer.
 */
@Tag("slow")
final class MissingEvidenceTest {

    private static final int SEEDS = Integer.getInteger("judge.seeds", 4_000);

    private enum Loss {
        HIDDEN,
        LATE_FACTS,
        LATE_ANSWER,
        LATE_DISK,
        LATE_RESTART,
        LATE_LINKS
    }

    private final Set<Loss> decisive = EnumSet.noneOf(Loss.class);

    @Test
    void lessEvidenceNeverGivesAYes() {
        for (int seed = 0; seed < SEEDS; seed++) {
            GeneratedEnsemble ensemble = new GeneratedEnsemble(seed);
            Random random = new Random(seed);
            List<MemberStatus> answers = new ArrayList<>(ensemble.answers());
            for (int step = 0; step < 2 * answers.size(); step++) {
                int index = random.nextInt(answers.size());
                Loss loss = Loss.values()[random.nextInt(Loss.values().length)];
                // A ZooKeeper leader cannot tell whether a silent server follows, which is excused.
                boolean seemsStopped =
                        !answers.get(index).isReachable()
                                && ensemble.faults.get(ensemble.leader)
                                        == GeneratedEnsemble.Fault.ZOOKEEPER;
                if (answers.get(index).facts().isPresent() && !seemsStopped) {
                    Assessment before =
                            Assessment.of(Optional.of(ensemble.members), answers, Set.of());
                    answers.set(index, lose(answers.get(index), loss));
                    Assessment after =
                            Assessment.of(Optional.of(ensemble.members), answers, Set.of());
                    compare(
                            before,
                            after,
                            loss,
                            "seed %d, %s of server %d: %s"
                                    .formatted(seed, loss, index + 1, ensemble));
                }
            }
        }
        assertThat(decisive)
                .as("the losses that have taken a yes away")
                .containsExactly(Loss.values());
    }

    @Test
    void aHealthyEnsembleThatHidesItsFactsSurvivesOneFailureButGetsNoYes() {
        GeneratedEnsemble ensemble =
                IntStream.range(0, SEEDS)
                        .mapToObj(GeneratedEnsemble::new)
                        .filter(one ->
                                Judge.of(Optional.of(one.members), one.answers())
                                                .survivesOneFailure()
                                        && one.answers().stream()
                                                .allMatch(server ->
                                                        server.isReachable()
                                                                && server.facts().isPresent()))
                        .findFirst()
                        .orElseThrow();
        List<MemberStatus> answers = new ArrayList<>(ensemble.answers());
        answers.replaceAll(server -> lose(server, Loss.HIDDEN).with(Obstacle.LOGIN_REFUSED));
        Judge hidden = Judge.of(Optional.of(ensemble.members), answers);

        assertThat(hidden.survivesOneFailure()).isTrue();
        assertThat(yeses(Assessment.of(hidden, Set.of()))).isEmpty();
        assertThat(hidden.findings())
                .anyMatch(found -> found.text().startsWith("It has refused the login"));

        answers.set(0, answers.getFirst().with(Obstacle.LATE));
        assertThat(Judge.of(Optional.of(ensemble.members), answers).survivesOneFailure()).isFalse();
    }

    @Test
    void aServerThatHasNotReadItsDiskHasNoOkLineForItsDisk() {
        GeneratedEnsemble ensemble = new GeneratedEnsemble(0);
        MemberStatus server =
                ensemble.answers().stream()
                        .filter(one -> one.facts().isPresent())
                        .findFirst()
                        .orElseThrow();
        List<OwnFinding> fine = List.of(OwnFinding.of(FindingKind.CAPACITY.fine("Planted.")));
        for (boolean complete : List.of(true, false)) {
            MemberStatus told =
                    with(server, changed(server.facts().orElseThrow(), List.of(), fine, complete));
            assertThat(
                            Findings.ofItself(told).stream()
                                    .anyMatch(found -> found.is(FindingKind.CAPACITY)))
                    .isEqualTo(complete);
        }
    }

    private void compare(Assessment before, Assessment after, Loss loss, String name) {
        assertThat(yeses(before)).as(name).containsAll(yeses(after));
        assertThat(after.mayFail().orElse(0))
                .as(name)
                .isLessThanOrEqualTo(before.mayFail().orElse(0));
        assertThat(after.severity().equals("ok") && !before.severity().equals("ok"))
                .as(name)
                .isFalse();
        if (yeses(after).size() < yeses(before).size()) {
            decisive.add(loss);
        }
    }

    private static List<Long> yeses(Assessment status) {
        return status.servers().stream()
                .filter(one -> one.stop().isYes())
                .map(Assessment.Server::id)
                .toList();
    }

    private static MemberStatus lose(MemberStatus server, Loss loss) {
        ServerFacts facts = server.facts().orElseThrow();
        // Without its facts, a server that takes no connection tells nothing.
        MemberStatus bySrvr =
                MemberStatus.of(
                        server.sid(),
                        server.address(),
                        server.isReachable() ? server.mode() : Mode.SILENT,
                        server.connectError());
        List<OwnFinding> others =
                facts.findings().stream().filter(one -> !one.id().startsWith("restart")).toList();
        return switch (loss) {
            case HIDDEN -> server.isReachable() ? bySrvr.with(Obstacle.NOT_ALLOWED) : bySrvr;
            case LATE_FACTS -> server.isReachable() ? bySrvr.with(Obstacle.LATE) : bySrvr;
            case LATE_ANSWER -> MemberStatus.late(server.sid(), server.address());
            case LATE_DISK ->
                    with(server, changed(facts, facts.evidence().links(), List.of(), false));
            case LATE_RESTART ->
                    with(
                            server,
                            changed(facts, facts.evidence().links(), others, facts.complete())
                                    .with(FindingKind.SERVER_LATE.found("Planted.")));
            case LATE_LINKS ->
                    with(
                            server,
                            changed(
                                    facts,
                                    facts.evidence().links().stream()
                                            .filter(link -> !link.fails() && link.from() != 2)
                                            .toList(),
                                    facts.findings(),
                                    facts.complete()));
        };
    }

    private static MemberStatus with(MemberStatus server, ServerFacts facts) {
        return server.isReachable()
                ? MemberStatus.of(facts, server.address(), 0)
                : server.withRelayed(facts);
    }

    private static ServerFacts changed(
            ServerFacts facts,
            List<ServerFacts.Link> links,
            List<OwnFinding> findings,
            boolean complete) {
        ServerFacts.Evidence old = facts.evidence();
        return new ServerFacts(
                facts.sid(),
                facts.build(),
                facts.zone(),
                facts.state(),
                facts.members(),
                facts.settings(),
                new ServerFacts.Evidence(
                        old.backup(),
                        old.store(),
                        links,
                        old.followers(),
                        old.logWaitMillis(),
                        old.ownLine(),
                        old.connections(),
                        old.provesChanges(),
                        Optional.empty(),
                        Optional.empty()),
                findings,
                complete,
                facts.accepted());
    }
}
