package zabra.simulator.procedure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import zabra.consensus.zab.Abstention;
import zabra.consensus.zab.ZabState;
import zabra.peer.durable.DataWriters;
import zabra.peer.durable.StartOutcome;
import zabra.simulator.machine.Tampering;
import zabra.simulator.procedure.Verdict.Count;

/** Plays drawn procedures under both rules, also with bugs that are planted in the start. */
@Tag("slow")
final class ProceduresTest {
    private static final int SEEDS = 300;

    /**
     * These seeds still have a fault: an operator is editing the members, and Zabra serves only
     * when the last server has the new list. Remove a seed when it is mended.
     */
    private static final List<Long> OPEN_FAULTS = List.of(49L, 85L);

    @Test
    void onlyTheKnownSeedsHaveAFault() {
        SimulatedComparison comparison = new SimulatedComparison(Tampering.NONE);
        Map<Count, Long> counts = new EnumMap<>(Count.class);
        for (long seed = 1; seed <= SEEDS; seed++) {
            Procedure procedure = Procedure.draw(seed);
            Verdict verdict = comparison.play(procedure, null);
            String name = "seed " + seed + ": ";
            assertThat(verdict.fault().map(Verdict.Fault::kind))
                    .as(() -> name + comparison.explain(procedure, null))
                    .isEqualTo(
                            OPEN_FAULTS.contains(seed)
                                    ? Optional.of(Count.OUTAGE_WITH_OTHER_LISTS)
                                    : Optional.empty());
            verdict.counts().forEach((count, value) -> counts.merge(count, value, Long::sum));
        }
        assertThat(counts).containsKeys(Count.WAIT, Count.FOREIGN, Count.ZABRA_KEEPS_MORE);
        assertThat(counts.get(Count.KEPT_BY_ZOOKEEPER)).isGreaterThan(2L * SEEDS);
    }

    @Test
    void findsAnEmptyVoterThatWinsEachElection() {
        assertFound(
                Count.LOSS,
                new Tampering() {
                    private long epoch;

                    @Override
                    public StartOutcome.Starts started(StartOutcome.Starts found, DataWriters files)
                            throws IOException {
                        if (!(found instanceof StartOutcome.Abstains)) {
                            return found;
                        }
                        var voting = new ZooKeepersRule().started(found, files);
                        epoch += 1_000;
                        return new StartOutcome.HasData(
                                voting.tree(),
                                voting.recovered(),
                                withState(found, new ZabState(0, 0, epoch, epoch)),
                                false,
                                Optional.empty());
                    }
                });
    }

    @Test
    void findsAnEmptyVoterThatWaitsForNobody() {
        assertFound(
                Count.OUTAGE,
                new Tampering() {
                    @Override
                    public StartOutcome.Starts started(
                            StartOutcome.Starts found, DataWriters files) {
                        if (!(found instanceof StartOutcome.Abstains)) {
                            return found;
                        }
                        ZabState state = found.member().orElseThrow().state();
                        ZabState damaged =
                                new ZabState(
                                        -1,
                                        0,
                                        state.acceptedEpoch(),
                                        state.currentEpoch(),
                                        state.autocreate(),
                                        state.proposed(),
                                        state.exclusion(),
                                        Optional.of(Abstention.DAMAGED),
                                        0);
                        return new StartOutcome.Abstains(
                                found.tree(),
                                found.recovered(),
                                withState(found, damaged),
                                false,
                                Optional.empty());
                    }
                });
    }

    private static Optional<StartOutcome.Member> withState(
            StartOutcome.Starts found, ZabState state) {
        return found.member().map(member -> new StartOutcome.Member(member.memberships(), state));
    }

    /** The fault must come from the bug, so the same procedure must pass without the bug. */
    private static void assertFound(Count kind, Tampering bug) {
        SimulatedComparison planted = new SimulatedComparison(bug);
        SimulatedComparison shipped = new SimulatedComparison(Tampering.NONE);
        assertThat(
                        LongStream.rangeClosed(1, 50)
                                .mapToObj(Procedure::draw)
                                .filter(procedure -> planted.play(procedure, null).count(kind) > 0)
                                .anyMatch(procedure ->
                                        shipped.play(procedure, null).fault().isEmpty()))
                .isTrue();
    }

    @Test
    void aProcedureShrinksToTheStepsThatMatter() {
        Procedure procedure = Procedure.draw(1);
        Step first = procedure.steps().getFirst();
        assertThat(procedure.shrink(shorter -> shorter.steps().contains(first)).steps())
                .containsExactly(first);
    }
}
