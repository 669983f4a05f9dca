package zabra.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.peer.ensemble.RareBranch;
import zabra.protocol.quorum.QuorumMessage;
import zabra.simulator.client.ScriptedClient;
import zabra.simulator.machine.Machine;
import zabra.storage.ReplacedData;

/** A server saves a copy when it drops a write, and not when it drops anything else. */
@ParameterizedClass
@ValueSource(longs = {1, 2, 3})
final class SavedCopyScenariosTest {
    /** The log of so many writes is longer than the state, and they fit into one epoch. */
    private static final int WRITES = 20;

    @Parameter long seed;

    private ScriptedEnsemble ensemble;

    @BeforeEach
    void start() {
        ensemble = new ScriptedEnsemble(seed).serving();
        ensemble.machines().forEach(Machine::calm);
        ensemble.run(500);
    }

    /** No znode shows afterwards what the stopped server had. */
    @Test
    void aRollingRestartSavesNothingAlthoughEachWriteIsOverwritten() throws IOException {
        ensemble.complete(ensemble.connect(ensemble.leader()).create("/a"));
        List<Machine> order =
                List.of(ensemble.follower(0), ensemble.follower(1), ensemble.leader());
        for (Machine restarted : order) {
            missWrites(restarted);
        }
        for (Machine restarted : order.reversed()) {
            missWrites(restarted);
        }
        assertThat(ensemble.branches().get(RareBranch.SNAPSHOT_SYNC)).isGreaterThanOrEqualTo(6);
        assertNoCopies();
    }

    @Test
    void aServerThatHasOnlyTheIdOfTheEnsembleSavesNothing() throws IOException {
        Machine stopped = ensemble.follower(0);
        stop(stopped);
        ensemble.complete(ensemble.connect(ensemble.leader()).create("/a"));
        overwrite(ensemble.leader());
        startAgain(stopped);
        assertThat(ensemble.branches()).containsKey(RareBranch.SNAPSHOT_SYNC);
        assertNoCopies();
    }

    @Test
    void aTruncationOfARefusedWriteAndOfTheEndOfASessionSavesNothing() throws IOException {
        ScriptedClient client = clientWithZnode();
        truncateLeaderAfter(() -> {
            client.create("/a");
            client.closeSession();
        });
        assertNoCopies();
    }

    @Test
    void aTruncationOfAWriteSavesACopy() throws IOException {
        ScriptedClient client = clientWithZnode();
        Machine truncated = truncateLeaderAfter(() -> client.set("/a"));
        assertThat(ReplacedData.copies(truncated.disk())).hasSize(1);
    }

    @Test
    void aTruncationOfTheEndOfASessionWithAnEphemeralSavesACopy() throws IOException {
        ScriptedClient client = clientWithZnode();
        ensemble.complete(client.createEphemeral("/e"));
        Machine truncated = truncateLeaderAfter(client::closeSession);
        assertThat(ReplacedData.copies(truncated.disk())).hasSize(1);
    }

    @Test
    void aStateThatLacksAnOverwrittenWriteSavesACopy() throws IOException {
        ScriptedClient client = clientWithZnode();
        Machine former = killLeaderAfter(() -> client.set("/a"));
        overwrite(ensemble.leader());
        startAgain(former);
        assertThat(ensemble.branches()).containsKey(RareBranch.SNAPSHOT_SYNC);
        assertThat(ReplacedData.copies(former.disk())).hasSize(1);
    }

    @Test
    void aStateThatReplacesAnUnfinishedCopySavesNothing() throws IOException {
        ScriptedClient client = clientWithZnode();
        Machine emptied = ensemble.follower(0);
        emptied.replaceDisk();
        ensemble.delay(emptied, QuorumMessage.NewLeader.class);
        long states = states();
        ensemble.start(emptied);
        ensemble.await("the state is installed", () -> states() > states);
        for (int i = 0; i < WRITES; i++) {
            ensemble.complete(client.set("/a", 200));
        }
        ensemble.breakDelayedLink(emptied);
        ensemble.serving().run(3_000);
        assertThat(states()).isEqualTo(states + 2);
        assertNoCopies();
    }

    private long states() {
        return ensemble.branches().getOrDefault(RareBranch.SNAPSHOT_SYNC, 0L);
    }

    private ScriptedClient clientWithZnode() {
        ScriptedClient client = ensemble.connect(ensemble.leader());
        ensemble.complete(client.create("/a"));
        return client;
    }

    private Machine truncateLeaderAfter(Runnable requests) {
        Machine former = killLeaderAfter(requests);
        startAgain(former);
        assertThat(ensemble.branches()).containsKey(RareBranch.TRUNCATION_WITH_RELOAD);
        return former;
    }

    /** Only the leader logs the requests. The others then elect another leader. */
    private Machine killLeaderAfter(Runnable requests) {
        Machine former = ensemble.leader();
        ensemble.run(100);
        ensemble.rewrite(message -> message instanceof QuorumMessage.Proposal ? null : message);
        requests.run();
        ensemble.run(100);
        former.kill();
        ensemble.rewrite(message -> message);
        ensemble.await("the others elect", () -> ensemble.leader() != former);
        ensemble.serving();
        return former;
    }

    private void missWrites(Machine restarted) {
        stop(restarted);
        overwrite(ensemble.machines().stream().filter(Machine::isUp).findFirst().orElseThrow());
        startAgain(restarted);
    }

    private void stop(Machine machine) {
        machine.stop();
        ensemble.await("it stops", () -> !machine.isUp());
        ensemble.serving();
    }

    private void overwrite(Machine server) {
        ScriptedClient client = ensemble.connect(server);
        for (int i = 0; i < WRITES; i++) {
            ensemble.complete(client.set("/a", 200));
        }
        ensemble.complete(client.closeSession());
        // Early in its epoch, a leader sends its predecessor the log, however long that is.
        ensemble.run(6 * ScriptedEnsemble.TICK_MILLIS);
    }

    /** A copy is written within the time that this waits. */
    private void startAgain(Machine machine) {
        ensemble.start(machine);
        ensemble.serving().run(3_000);
    }

    private void assertNoCopies() throws IOException {
        for (Machine machine : ensemble.machines()) {
            assertThat(ReplacedData.copies(machine.disk())).as(machine.name()).isEmpty();
        }
    }
}
