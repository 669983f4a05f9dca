package zabra.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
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
        assertThat(firstBroken(Tampering.NONE, 100).map(Outcome::report)).isEmpty();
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
        assertThat(firstBroken(savesNothing, 100).map(outcome -> outcome.violation().rule()))
                .hasValue("the last copy stays");
    }
}
