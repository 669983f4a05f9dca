package zabra.simulator.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.fixtures.PlantedBug;

/**
 * Brings back defects that a release had and that 20,000 seeds missed, and plants three bugs that
 * need a write between two slow parts. The search finds each.
 *
 * <p>The scripts {@code large} and {@code crowd} were written with two of those defects in mind,
 * but place no fault.
 */
@Tag("soak")
final class TakenBackFixesTest {
    private static final List<String> TWO_DISKS = List.of("slow-disks", "slow-disks-reversed");

    @TempDir Path directory;

    @Test
    void anOldWriteOverwritesANewerOne() throws Exception {
        find(
                PlantedBug.named("an old write overwrites a newer one"),
                "nothing of an old connection follows a newer one");
    }

    @Test
    void theNextLeaderUsesTheFirstTimeoutOfASession() throws Exception {
        find(PlantedBug.named("the next leader uses the first timeout of a session"), "session");
    }

    /** The script "crowd" needs no fault for it, so it is left out. */
    @Test
    void aWriteGetsTheResultOfAnother() throws Exception {
        List<String> scripts = new ArrayList<>(SearchOptions.allScripts());
        scripts.remove("crowd");
        find(
                PlantedBug.named("a write gets the result of another"),
                "an acknowledged write is history|reply",
                scripts);
    }

    /**
     * No sync is dropped unless a transaction is taken for another write, so both fixes go. Only
     * one script has enough clients for it.
     */
    @Test
    void aDroppedSyncLeavesItsAnswerToTheNextOne() throws Exception {
        find(
                PlantedBug.named("a dropped sync leaves its answer to the next one"),
                "linearizable",
                List.of("crowd"));
    }

    @Test
    void aHangingSnapshotDiskStopsAllWrites() throws Exception {
        find(PlantedBug.named("a hanging snapshot disk stops all writes"), "writes go on");
    }

    @Test
    void aFlippedBitAmongZerosDropsAnAcknowledgedWrite() throws Exception {
        find(
                PlantedBug.named("a flipped bit among zeros drops an acknowledged write"),
                "what was synced comes back");
    }

    @Test
    void theAcknowledgementOfALostDiskStillCounts() throws Exception {
        find(
                PlantedBug.named("the acknowledgement of a lost disk still counts"),
                "history stays",
                TWO_DISKS);
    }

    /** The follower would refuse this truncation, so its guard goes, too. */
    @Test
    void aReturningFollowerDropsAWriteThatItHasAcknowledged() throws Exception {
        find(
                PlantedBug.named("a returning follower drops a write that it has acknowledged"),
                "history stays",
                TWO_DISKS);
    }

    @Test
    void theOpenWriteOfAReturningFollowerCountsAsCommitted() throws Exception {
        find(
                PlantedBug.named("the open write of a returning follower counts as committed"),
                "history stays",
                TWO_DISKS);
    }

    private void find(PlantedBug defect, String rule) throws Exception {
        find(defect, rule, SearchOptions.allScripts());
    }

    private void find(PlantedBug defect, String rule, List<String> scripts) throws Exception {
        Instant start = Instant.now();
        String report = defect.run(FirstFinding.class, directory, rule, scripts);
        System.out.println(Duration.between(start, Instant.now()).toSeconds() + " s, " + report);
        assertThat(report).contains("BROKEN");
    }

    /** Searches until a rule breaks whose name has this pattern in it. */
    public record FirstFinding(String rule, List<String> scripts) implements Supplier<String> {
        @Override
        public String get() {
            int threads = Runtime.getRuntime().availableProcessors();
            List<String> reports = new ArrayList<>();
            Tally all =
                    Search.run(
                            new SearchOptions(scripts, 2, 1, 0, 1, threads),
                            (script, finding) -> {
                                if (finding.violation().rule().matches(".*(" + rule + ").*")) {
                                    reports.add(script + ": " + finding.report());
                                }
                                return reports.isEmpty();
                            });
            return all.schedules() + " schedules, " + String.join("", reports);
        }
    }
}
