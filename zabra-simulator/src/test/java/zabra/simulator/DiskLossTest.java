package zabra.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.fixtures.PlantedBug;
import zabra.simulator.machine.Tampering;
import zabra.storage.DelegatingDisk;
import zabra.storage.Disk;

class DiskLossTest {
    private static Optional<Outcome> firstBroken(Tampering tampering, int seeds) {
        return LongStream.rangeClosed(1, seeds)
                .mapToObj(seed ->
                        SimulationOptions.of(seed)
                                .withServers(3)
                                .withLostDisks(true)
                                .withTampering(tampering))
                .map(options -> new Simulation(options).run())
                .filter(outcome -> !outcome.isGood())
                .findFirst();
    }

    @Tag("slow")
    @Test
    void aSurvivingDiskKeepsWhatItHadCommitted() {
        assertThat(firstBroken(Tampering.NONE, 40).map(Outcome::report)).isEmpty();
    }

    @Tag("soak")
    @Test
    void aSurvivingDiskKeepsWhatItHadCommittedInManySeeds() {
        int seeds = Integer.getInteger("simulation.seeds", 300);
        assertThat(firstBroken(Tampering.NONE, seeds).map(Outcome::report)).isEmpty();
    }

    @Tag("slow")
    @Test
    void aServerThatVotesWithoutItsLogIsFound() {
        Tampering recordsNothing = PlantedMemberBugsTest.forgetting("newestLog"::equals);
        new BugSearch(recordsNothing, 3, 200).by("what was synced comes back");
    }

    /** Runs in the class loader of the planted bug. */
    public static final class FirstBrokenRule implements Supplier<String> {
        @Override
        public String get() {
            return firstBroken(Tampering.NONE, 100)
                    .map(outcome -> outcome.violation().rule())
                    .orElse("");
        }
    }

    @Tag("slow")
    @Test
    void aVerdictOnAServerInsteadOfItsHistoryIsFound(@TempDir Path directory) throws Exception {
        String found =
                PlantedBug.named("a verdict is on a server instead of its history")
                        .run(FirstBrokenRule.class, directory);
        assertThat(found).isEqualTo("servers serve soon after their disks return");
    }

    @Test
    void aServerThatSavesNoCopyIsFound() {
        Tampering savesNothing =
                new Tampering() {
                    @Override
                    public Disk disk(Disk disk) {
                        return new DelegatingDisk(disk) {
                            @Override
                            public void rename(String from, String to) throws IOException {
                                if (to.endsWith(".zip")) {
                                    delete(from);
                                } else {
                                    super.rename(from, to);
                                }
                            }
                        };
                    }
                };
        assertThat(firstBroken(savesNothing, 300).map(outcome -> outcome.violation().rule()))
                .hasValue("the last copy stays");
    }
}
