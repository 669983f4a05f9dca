package zabra.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.QuorumMessage;
import zabra.simulator.check.Operation;
import zabra.simulator.client.ScriptedClient;
import zabra.simulator.machine.Machine;
import zabra.simulator.world.Socket;

/** The log disk of the leader hangs for good, and one of its two followers has to join again. */
@ParameterizedClass
@ValueSource(longs = {1, 2})
final class HangingDiskScenariosTest {
    private static final long FOR_EVER_MICROS = 3_600_000_000L;
    private static final int SYNC_LIMIT_MILLIS = 5 * ScriptedEnsemble.TICK_MILLIS;

    @Parameter long seed;

    private ScriptedEnsemble ensemble;
    private Machine leader;
    private Machine staying;
    private Machine returning;
    private ScriptedClient client;

    @BeforeEach
    void start() {
        ensemble = new ScriptedEnsemble(seed).serving();
        ensemble.machines().forEach(Machine::calm);
        leader = ensemble.leader();
        staying = ensemble.follower(0);
        returning = ensemble.follower(1);
        client = ensemble.connect(staying);
        ensemble.complete(client.create("/a"));
        ensemble.run(100);
    }

    @Test
    void theLeaderGivesWayIfAFollowerWaitsForACommitThatNeedsItsDisk() {
        leader.hangDisk(FOR_EVER_MICROS);
        ensemble.network().cut(returning.name(), leader.name());
        client.set("/a");
        ensemble.run(50);
        // It has logged the write, but the leader never gets its acknowledgement.
        returning.kill();
        ensemble.run(50);
        ensemble.network().sockets().stream()
                .filter(socket -> socket.remoteHost().equals(returning.name()))
                .forEach(Socket::breakBeforeArrival);
        ensemble.network().mendAll();
        ensemble.start(returning);
        assertOthersTakeOver();
    }

    @Test
    void theLeaderGivesWayIfAFollowerWaitsForHistoryOnItsDisk() {
        returning.kill();
        for (int i = 0; i < 5; i++) {
            ensemble.complete(client.set("/a"));
        }
        leader.hangDisk(FOR_EVER_MICROS);
        client.set("/a");
        ensemble.start(returning);
        assertOthersTakeOver();
    }

    /** After a failed move, a leader begins a new epoch. With a hanging disk it cannot do that. */
    @Test
    void theLeaderGivesWayIfAFollowerReturnsWithTheEpochOfAFailedMove() {
        ensemble.rewrite(message -> {
            if (message instanceof QuorumMessage.Prepare) {
                leader.hangDisk(FOR_EVER_MICROS);
            }
            return message;
        });
        leader.moveLeader(returning.sid());
        ensemble.await(
                "the successor has stored its epoch",
                () -> !ensemble.sent(QuorumMessage.Prepared.class).isEmpty());
        returning.kill();
        client.set("/a");
        ensemble.start(returning);
        assertOthersTakeOver();
    }

    @Test
    void theLeaderStaysIfTheOthersWouldBeNoQuorum() {
        returning.kill();
        leader.hangDisk(2_000L * SYNC_LIMIT_MILLIS);
        Operation write = ensemble.complete(client.set("/a"));
        assertThat(Zxid.epoch(write.zxid())).isEqualTo(1);
    }

    private void assertOthersTakeOver() {
        ensemble.run(SYNC_LIMIT_MILLIS + 2L * ScriptedEnsemble.TICK_MILLIS);
        assertThat(leader.isLeading()).isFalse();
        ensemble.complete(ensemble.connect(returning).set("/a"));
    }
}
