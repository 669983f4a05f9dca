package zabra.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import zabra.simulator.check.Operation;
import zabra.simulator.client.ScriptedClient;
import zabra.simulator.machine.Machine;
import zabra.simulator.machine.ServerThread;

/** Each fault of a machine hinders the part that it names, and no other. */
final class MachineFaultsTest {
    private static final long STALL_MICROS = 200_000;

    private ScriptedEnsemble ensemble;
    private Machine follower;
    private ScriptedClient client;

    @BeforeEach
    void start() {
        ensemble = new ScriptedEnsemble(1).serving();
        ensemble.machines().forEach(Machine::calm);
        follower = ensemble.follower(0);
        client = ensemble.connect(follower);
        ensemble.complete(client.create("/a"));
        ensemble.run(100);
    }

    @ParameterizedTest
    @EnumSource(names = {"QUORUM", "LOG"})
    void aStalledThreadStopsWritesButNotReads(ServerThread thread) {
        ScriptedClient reader = ensemble.connect(follower);
        ensemble.machines().forEach(each -> each.stall(thread, 0, STALL_MICROS));
        Operation write = client.set("/a");
        Operation read = reader.get("/a", false);
        ensemble.run(150);
        assertThat(read.isOk()).isTrue();
        assertThat(write.isOpen()).isTrue();
        ensemble.complete(write);
    }

    @Test
    void aStalledLaneAnswersNothingWhileItsServerAppliesWrites() {
        ScriptedClient writer = ensemble.connect(ensemble.leader());
        // Connections go to the lanes in turn, and a server has three at most.
        List<ScriptedClient> readers =
                Stream.generate(() -> ensemble.connect(follower)).limit(3).toList();
        follower.stall(ServerThread.LANE, 0, STALL_MICROS);
        List<Operation> reads = readers.stream().map(each -> each.get("/a", false)).toList();
        Operation write = writer.set("/a");
        ensemble.run(150);
        assertThat(reads).anyMatch(Operation::isOpen);
        assertThat(follower.tree().lastZxid()).isEqualTo(write.zxid());
        reads.forEach(ensemble::complete);
    }

    @Test
    void whatAFrozenStepSendsLeavesAfterTheFreeze() {
        follower.freeze(0, STALL_MICROS);
        Operation read = client.get("/a", false);
        ensemble.run(150);
        follower.heal();
        ensemble.run(20);
        assertThat(read.isOpen()).isTrue();
        ensemble.complete(read);
    }

    @Test
    void theLeadersWallClockGivesTheTimeOfAWrite() {
        long before = ensemble.complete(client.set("/a")).stat().mtime();
        ensemble.leader().moveWallClock(-3_600_000);
        assertThat(ensemble.complete(client.set("/a")).stat().mtime()).isLessThan(before);
    }

    @Test
    void hangingDataDisksStopElectionsButNotWrites() {
        ensemble.machines().forEach(each -> each.hangDataDisk(3_600_000_000L));
        ensemble.complete(client.set("/a"));
        ensemble.leader().kill();
        ensemble.run(3_000);
        assertThat(ensemble.machines()).noneMatch(Machine::isServing);
        ensemble.machines().forEach(Machine::heal);
        ensemble.serving();
    }

    @Test
    void aMemberWithAFlippedBitCopiesTheLeadersState() {
        ensemble.complete(client.set("/a"));
        ensemble.run(100);
        follower.kill();
        follower.corruption().flipBit("log.", 0, 100);
        ensemble.start(follower);
        ensemble.await("it notices the damage", follower.corruption()::awaitsRepair);
        assertThat(ensemble.serving().machines())
                .noneMatch(each -> each.corruption().awaitsRepair());
    }
}
