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

@Tag("slow")
class FileDamageTest {
    private int repairs;

    private Optional<Outcome> firstBroken(Tampering tampering, int seeds) {
        return LongStream.rangeClosed(1, seeds)
                .mapToObj(seed ->
                        SimulationOptions.of(seed)
                                .withDamagedFiles(true)
                                .withTampering(tampering)
                                .withTrace(line ->
                                        repairs +=
                                                line.contains("replaces the damaged data") ? 1 : 0))
                .map(options -> new Simulation(options).run())
                .filter(outcome -> !outcome.isGood())
                .findFirst();
    }

    @Test
    void damagedServersReturnAndNothingIsLost() {
        assertThat(firstBroken(Tampering.NONE, 10).map(Outcome::report)).isEmpty();
        assertThat(repairs).isGreaterThan(5);
    }

    @Test
    void aServerThatForgetsAnInterruptedRepairIsFound() {
        Tampering forgets =
                new Tampering() {
                    @Override
                    public Disk disk(Disk disk) {
                        return new DelegatingDisk(disk) {
                            @Override
                            public boolean exists(String name) throws IOException {
                                return !name.equals("repairing") && super.exists(name);
                            }
                        };
                    }
                };
        assertThat(firstBroken(forgets, 100).orElseThrow().violation().rule())
                .isIn(
                        "history stays",
                        "what was synced comes back",
                        "a server starts on what its crash left");
    }
}
