package zabra.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.protocol.ErrorCode;
import zabra.protocol.OpCode;
import zabra.protocol.quorum.LearnerInfo;
import zabra.protocol.quorum.QuorumMessage;
import zabra.simulator.check.Operation;
import zabra.simulator.client.ScriptedClient;
import zabra.simulator.client.SimulatedClient.Xids;
import zabra.simulator.machine.Machine;

/** Followers whose leader does not tell them of moves, as ZooKeeper does not. */
@ParameterizedClass
@ValueSource(longs = {1, 2, 3, 4, 5})
final class OlderLeaderScenariosTest {
    @Parameter long seed;

    private ScriptedEnsemble ensemble;
    private Machine first;
    private Machine second;

    @BeforeEach
    void start() {
        ensemble = new ScriptedEnsemble(seed);
        ensemble.rewrite(OlderLeaderScenariosTest::withoutMoves);
        ensemble.serving().machines().forEach(Machine::calm);
        first = ensemble.follower(0);
        second = ensemble.follower(1);
        ensemble.complete(ensemble.connect(first).create("/a"));
        ensemble.run(2_000);
    }

    private static QuorumMessage withoutMoves(QuorumMessage message) {
        return switch (message) {
            // The leader then answers as ZooKeeper does.
            case QuorumMessage.FollowerInfo(long epoch, LearnerInfo info) ->
                    new QuorumMessage.FollowerInfo(
                            epoch, LearnerInfo.of(info.sid(), info.configVersion()));
            case QuorumMessage.Revalidated m ->
                    new QuorumMessage.Revalidated(m.sessionId(), m.valid());
            default -> message;
        };
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void connectionsDoNotOutliveIt(boolean killed) {
        ScriptedClient client = ensemble.connect(first);
        Operation read = ensemble.complete(client.get("/a", false));
        if (killed) {
            ensemble.leader().kill();
        } else {
            ensemble.leader().stop();
        }
        ensemble.await("the client is disconnected", () -> !client.isConnected());
        ensemble.await("it returns", client::isConnected);
        assertThat(ensemble.complete(client.set("/a")).session()).isSameAs(read.session());
    }

    @ParameterizedTest
    @EnumSource(Xids.class)
    void aWriteDoesNotGetTheReplyOfAnOlderConnection(Xids xids) {
        ScriptedClient client = ensemble.connect(first);
        ScriptedClient bystander = ensemble.connect(second);
        client.setXids(xids);
        ensemble.machines().forEach(each -> each.hangDisk(3_000_000));
        client.create("/mine");
        ensemble.run(20);
        Operation other = bystander.set("/a");
        ensemble.move(client, second, 30_000);
        Operation read = client.get("/mine", false);
        Operation refused = client.create("/a");
        ensemble.run(4_000);

        assertThat(refused.error()).isEqualTo(ErrorCode.NODEEXISTS.code());
        assertThat(List.of(other, read)).allMatch(Operation::isOk);
    }

    @Test
    void aWriteThatTheLeaderSkipsCostsOnlyItsOwnClient() {
        ScriptedClient skipped = ensemble.connect(first);
        ScriptedClient reader = ensemble.connect(first);
        ScriptedClient writer = ensemble.connect(first);
        ensemble.rewrite(message ->
                message instanceof QuorumMessage.Request request
                                && request.opCode() == OpCode.CREATE2.code()
                        ? null
                        : message);
        Operation lost = skipped.create("/lost");
        ensemble.run(20);
        Operation sync = reader.sync("/a");
        ensemble.run(20);
        ensemble.complete(writer.set("/a"));

        ensemble.complete(sync);
        assertThat(lost.isOk()).isFalse();
    }
}
