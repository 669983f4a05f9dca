package zabra.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import zabra.protocol.quorum.QuorumMessage;
import zabra.simulator.client.ScriptedClient;
import zabra.simulator.machine.Machine;
import zabra.storage.DelegatingDisk;
import zabra.storage.Disk;

@Tag("slow")
class FileDamageTest {
    private static final int REPAIR_STEPS_MAX = 34;

    /** With this seed, the damaged server keeps its log in a directory of its own. */
    private static final long TWO_DIRECTORIES = 10;

    private int repairs;

    private Optional<Outcome> firstBroken(int seeds) {
        return LongStream.rangeClosed(1, seeds)
                .mapToObj(seed ->
                        SimulationOptions.of(seed)
                                .withDamagedFiles(true)
                                .withTrace(line ->
                                        repairs +=
                                                line.contains("replaces the damaged data") ? 1 : 0))
                .map(options -> new Simulation(options).run())
                .filter(outcome -> !outcome.isGood())
                .findFirst();
    }

    @Test
    void damagedServersReturnAndNothingIsLost() {
        assertThat(firstBroken(10).map(Outcome::report)).isEmpty();
        assertThat(repairs).isGreaterThan(5);
    }

    @Test
    void aCrashAtEachStepOfARepairLosesNothing() {
        interruptEachStep(UnaryOperator.identity());
    }

    @Test
    void aServerThatForgetsAnInterruptedRepairIsFound() {
        UnaryOperator<Disk> forgets =
                disk ->
                        new DelegatingDisk(disk) {
                            @Override
                            public boolean exists(String name) throws IOException {
                                return !name.equals("repairing") && super.exists(name);
                            }
                        };
        assertThatThrownBy(() -> interruptEachStep(forgets)).hasMessageContaining("history stays");
    }

    private static void interruptEachStep(UnaryOperator<Disk> bug) {
        for (int step = 0; step < REPAIR_STEPS_MAX; step++) {
            ScriptedEnsemble ensemble =
                    new ScriptedEnsemble(TWO_DIRECTORIES) {
                        @Override
                        public Disk disk(Disk disk) {
                            return bug.apply(disk);
                        }
                    };
            ScriptedClient client = ensemble.serving().connect(ensemble.leader());
            // Only the leader and the damaged server get the writes.
            ensemble.delay(ensemble.follower(1), QuorumMessage.Proposal.class);
            for (int write = 0; write < 5; write++) {
                ensemble.complete(client.create("/" + write));
            }
            Machine damaged = ensemble.follower(0);
            damaged.kill();
            damaged.corruption().damage("log.");
            assertThat(damaged.corruption().awaitsRepair()).isTrue();
            damaged.start();
            damaged.crashAtDisk(step, false);
            ensemble.run(1_000);
            ensemble.start(damaged);
            ensemble.run(500);
            ensemble.release();
            ensemble.serving();
        }
    }
}
