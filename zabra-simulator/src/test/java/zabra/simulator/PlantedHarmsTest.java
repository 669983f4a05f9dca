package zabra.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.fixtures.PlantedBug;
import zabra.simulator.machine.UnansweredSessionsEnd;

/** Takes back the fixes for harms to clients, which random seeds must find. */
@Tag("soak")
final class PlantedHarmsTest {
    private static final int SEEDS = 500;

    @TempDir Path directory;

    @Test
    void theLeaderMovesWithoutProof() throws Exception {
        find(PlantedBug.named("the leader moves without proof"), HarmlessFaults.MOVES);
    }

    @Test
    void aClientThatMustLogInGetsOneTickAndIsNotReported() throws Exception {
        find(
                PlantedBug.named("a client that must log in gets one tick and is not reported"),
                HarmlessFaults.RETURNS);
    }

    @Test
    void aProbeMeetsNoGate() throws Exception {
        find(PlantedBug.named("a probe meets no gate"), LostQuorums.PROBES);
    }

    @Test
    void timeWithoutALeaseCountsAgainstASession() throws Exception {
        find(
                PlantedBug.named("time without a lease counts against a session"),
                LostQuorums.SESSIONS);
    }

    @Test
    void eachStallRenewsASession() throws Exception {
        find(PlantedBug.named("each stall renews a session"), UnansweredSessionsEnd.RULE);
    }

    @Test
    void eachKnockAtALearnerRenewsASession() throws Exception {
        find(
                PlantedBug.named("each knock at a learner renews a session"),
                UnansweredSessionsEnd.RULE);
    }

    @Test
    void aLeaderIgnoresTheVotersThatItNeeds() throws Exception {
        find(PlantedBug.named("a leader ignores the voters that it needs"), LostQuorums.WRITES);
    }

    private void find(PlantedBug defect, String rule) throws Exception {
        String report = defect.run(Search.class, directory, rule);
        System.out.println(report);
        assertThat(report).contains(rule);
    }

    /** Reports the first seed that breaks the rule. */
    public record Search(String rule) implements Supplier<String> {
        @Override
        public String get() {
            return LongStream.rangeClosed(1, SEEDS)
                    .mapToObj(seed -> new Simulation(SimulationOptions.of(seed)).run())
                    .filter(outcome -> !outcome.isGood() && outcome.violation().rule().equals(rule))
                    .map(outcome ->
                            "Seed "
                                    + outcome.options().seed()
                                    + " breaks "
                                    + outcome.violation().getMessage())
                    .findFirst()
                    .orElse("not found");
        }
    }
}
