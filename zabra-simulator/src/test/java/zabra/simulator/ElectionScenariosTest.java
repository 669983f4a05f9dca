package zabra.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.peer.ensemble.MemberOptions;
import zabra.peer.ensemble.RareBranch;
import zabra.protocol.quorum.QuorumMessage;
import zabra.simulator.check.Operation;
import zabra.simulator.check.Session;
import zabra.simulator.client.ScriptedClient;
import zabra.simulator.machine.Machine;
import zabra.simulator.world.Socket;

/** Scripted faults while a server has no leader. Each must work with any seed. */
@ParameterizedClass
@ValueSource(longs = {1, 2, 3, 4, 5})
final class ElectionScenariosTest {
    @Parameter long seed;

    @Test
    void aReadOnlySessionEndsWhenItsServerLeads() {
        var ensemble = new ScriptedEnsemble(seed, new MemberOptions(false, false, true));
        // The leader waits so long for its followers that it begins to serve reads.
        ensemble.machines().forEach(each -> ensemble.delay(each, QuorumMessage.Ack.class));
        ScriptedClient client = ensemble.connect(ensemble.leader());
        assertThat(ensemble.complete(client.get("/", false)).session().isReadOnly()).isTrue();

        ensemble.release();
        ensemble.serving().run(10);
        ensemble.await("the client reconnects", client::isConnected);
        Operation write = client.create("/a");
        assertThat(write.session().isReadOnly()).as("the session is still read-only").isFalse();
        ensemble.complete(write);
        assertThat(ensemble.branches()).containsKey(RareBranch.READ_ONLY_UNTIL_ESTABLISHED);
    }

    @Test
    void aLocalSessionBecomesReadOnlyWithoutALeader() {
        var ensemble = new ScriptedEnsemble(seed, new MemberOptions(true, true, true)).serving();
        ScriptedClient client = ensemble.connect(ensemble.follower(0));
        long id = ensemble.complete(client.create("/a")).session().id();

        ensemble.follower(1).kill();
        ensemble.leader().kill();
        ensemble.await("the client is disconnected", () -> !client.isConnected());
        ensemble.await("the client reconnects", client::isConnected);
        Session session = ensemble.complete(client.get("/a", false)).session();
        assertThat(session.id()).isEqualTo(id);
        assertThat(session.isReadOnly()).as("the session is read-only").isTrue();
    }

    @Test
    void aServerFindsTheLeaderAfterAFirewallForgetsItsConnections() {
        ScriptedEnsemble ensemble = new ScriptedEnsemble(seed).serving();
        ensemble.run(5_000);
        Machine follower = ensemble.follower(0);
        ensemble.network().sockets().stream()
                .filter(socket -> socket.remoteHost().equals(follower.name()))
                .forEach(Socket::swallow);
        ensemble.await("the follower loses its leader", () -> !follower.isServing());
        ensemble.await("it finds the leader again", follower::isServing);
    }

    @Test
    void aServerThatStartsWithoutAQuorumBecomesReadOnly() {
        ScriptedEnsemble ensemble =
                new ScriptedEnsemble(seed, new MemberOptions(false, false, true)).serving();
        Machine alone = ensemble.follower(0);
        ensemble.killAll();
        ensemble.start(alone);
        assertThat(
                        ensemble.complete(ensemble.connect(alone).get("/", false))
                                .session()
                                .isReadOnly())
                .isTrue();
    }

    @Test
    void aReadOnlySessionEndsBeforeTheTreeIsReplaced() {
        ScriptedEnsemble ensemble =
                new ScriptedEnsemble(seed, new MemberOptions(false, false, true)).serving();
        Machine late = ensemble.follower(0);
        late.kill();
        ensemble.complete(ensemble.connect(ensemble.leader()).create("/a"));
        ensemble.delay(late, QuorumMessage.LeaderInfo.class);
        ensemble.start(late);
        ScriptedClient reader = ensemble.connect(late);
        ensemble.release();
        ensemble.delay(late, QuorumMessage.UpToDate.class);
        ensemble.await("the snapshot is installed", () -> late.tree().lastZxid() > 0);
        Operation read = reader.get("/a", false);
        ensemble.run(100);
        assertThat(read.isOk()).isFalse();
    }
}
