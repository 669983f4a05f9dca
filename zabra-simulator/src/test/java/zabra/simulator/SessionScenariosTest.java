package zabra.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.peer.ensemble.MemberOptions;
import zabra.protocol.ErrorCode;
import zabra.protocol.quorum.QuorumMessage;
import zabra.simulator.check.Operation;
import zabra.simulator.client.ScriptedClient;
import zabra.simulator.client.SimulatedClient.Xids;
import zabra.simulator.machine.Machine;

/** Sessions that move from one server to another. The times are simulated. */
@ParameterizedClass
@ValueSource(longs = {1, 2, 3, 4, 5})
@Tag("slow")
@Tag("mutation")
final class SessionScenariosTest {
    private static final int SESSION_MILLIS = 30_000;

    @Parameter long seed;

    private ScriptedEnsemble ensemble;
    private Machine leader;

    /** Of the two followers, this one leads next. */
    private Machine high;

    private Machine low;

    @BeforeEach
    void start() {
        ensemble = new ScriptedEnsemble(seed).serving();
        ensemble.machines().forEach(Machine::calm);
        leader = ensemble.leader();
        low = ensemble.follower(0);
        high = ensemble.follower(1);
        ensemble.complete(ensemble.connect(leader).create("/a"));
        ensemble.run(2_000);
    }

    /** The network keeps the write until the test mends it. */
    private void sendLateWrite(ScriptedClient client, Machine server) {
        ensemble.network().cut(client.name(), server.name());
        client.set("/a");
    }

    private void endLeader(boolean killed) {
        if (killed) {
            leader.kill();
        } else {
            leader.stop();
        }
        ensemble.run(1_000);
    }

    private int version() {
        ScriptedClient reader = ensemble.connect(high);
        reader.sync("/a");
        return ensemble.complete(reader.get("/a", false)).stat().version();
    }

    @ParameterizedTest
    @CsvSource({"true,true", "true,false", "false,true", "false,false"})
    void aLateWriteDoesNotFollowANewerOneUnderTheNextLeader(
            boolean killed, boolean oldServerLeads) {
        Machine old = oldServerLeads ? high : low;
        ScriptedClient client = ensemble.connect(old);
        sendLateWrite(client, old);
        ensemble.move(client, leader, SESSION_MILLIS);
        ensemble.complete(client.set("/a"));
        ensemble.network().cut(client.name(), low.name());
        endLeader(killed);
        ensemble.network().mendAll();
        ensemble.run(1_000);

        assertThat(version()).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLateWriteDoesNotFollowAMoveWithoutAWrite(boolean killed) {
        ScriptedClient client = ensemble.connect(high);
        sendLateWrite(client, high);
        ensemble.move(client, low, SESSION_MILLIS);
        ensemble.complete(client.get("/a", false));
        endLeader(killed);
        ensemble.network().mendAll();
        ensemble.run(1_000);

        assertThat(version()).isZero();
        assertThat(ensemble.complete(client.set("/a")).stat().version()).isOne();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 200, 400, 600, 800, 1_000, 1_200, 1_400, 1_600, 1_800})
    void theLastRequestOfAClosedConnectionExtendsItsSession(int millisIntoTick) {
        ensemble.run(millisIntoTick);
        ScriptedClient client = ensemble.connect(low, 6_000);
        ensemble.complete(client.createEphemeral("/lock"));
        ensemble.run(1_900);
        ensemble.complete(client.get("/a", false));
        client.leave();
        ensemble.run(5_990);

        assertThat(leader.tree().ephemeralCount()).isOne();
    }

    @Test
    void aWriteOfAClosedConnectionBehindAnUnansweredMoveIsAppliedOnce() {
        ensemble = new ScriptedEnsemble(seed, new MemberOptions(true, true, false)).serving();
        ensemble.machines().forEach(Machine::calm);
        leader = ensemble.leader();
        low = ensemble.follower(0);
        ScriptedClient returning = ensemble.connect(low);
        ScriptedClient writer = ensemble.connect(low);
        ensemble.complete(writer.create("/a"));
        ensemble.run(2_000);
        ensemble.network().cut(leader.name(), low.name());
        ensemble.move(returning, low, SESSION_MILLIS);
        returning.create("/b");
        ensemble.run(20);
        writer.set("/a");
        ensemble.run(20);
        returning.walkAway();
        writer.walkAway();
        ensemble.await("the follower looks for a leader", () -> !low.isServing());
        ensemble.network().mendAll();
        ensemble.serving().run(1_000);

        Operation read = ensemble.complete(ensemble.connect(leader).get("/a", false));
        assertThat(read.stat().version()).isOne();
    }

    @Test
    void aServerThatMissedTheMoveDoesNotSubmitTheOldWriteAgain() {
        ScriptedClient client = ensemble.connect(high);
        ensemble.cut(high, leader);
        client.set("/a");
        ensemble.run(20);
        ensemble.network().cut(client.name(), high.name());
        ensemble.move(client, low, SESSION_MILLIS);
        ensemble.complete(client.sync("/a"));
        endLeader(true);

        assertThat(version()).isZero();
    }

    @Test
    void aLateWriteDoesNotPassForThatOfALocalSessionAfterItsSessionHasEnded() {
        ensemble = new ScriptedEnsemble(seed, new MemberOptions(true, true, false)).serving();
        ensemble.machines().forEach(Machine::calm);
        Machine old = ensemble.follower(0);
        high = ensemble.follower(1);
        ScriptedClient client = ensemble.connect(old);
        ensemble.complete(client.create("/a"));
        ensemble.complete(client.createEphemeral("/e"));
        ensemble.cut(old, ensemble.leader());
        client.set("/a");
        ensemble.run(20);
        ensemble.move(client, high, SESSION_MILLIS);
        ensemble.complete(client.closeSession());
        ensemble.network().mendAll();
        ensemble.run(100);

        assertThat(version()).isZero();
    }

    @Test
    void theWritesOfAClosedConnectionAreSubmittedBeforeTheReturnOfItsClient() {
        ScriptedClient client = ensemble.connect(low);
        client.setXids(Xids.RESTARTING);
        leader.pause(600_000_000);
        client.create("/old");
        ensemble.run(20);
        client.leave();
        ensemble.run(20);
        ensemble.move(client, low, SESSION_MILLIS);
        Operation refused = client.create("/a");
        ensemble.run(100);

        assertThat(refused.error()).isEqualTo(ErrorCode.NODEEXISTS.code());
    }

    @Test
    void aConnectionWhoseMoveIsLostWithTheLeaderIsClosed() {
        ScriptedClient client = ensemble.connect(high);
        ensemble.cut(leader, high);
        ensemble.cut(leader, low);
        ensemble.move(client, leader, SESSION_MILLIS);
        Operation write = client.set("/a");
        ensemble.run(1_500);
        ensemble.network().mendAll();
        ensemble.run(1_500);

        assertThat(write.isOk()).isFalse();
        assertThat(version()).isZero();
        ensemble.complete(client.set("/a"));
    }

    @Test
    void theNextLeaderUsesTheTimeoutOfTheLastReconnect() {
        ScriptedClient client = ensemble.connect(low, 4_000);
        long session = ensemble.complete(client.get("/a", false)).session().id();
        ensemble.move(client, low, SESSION_MILLIS);
        ensemble.run(100);
        leader.stop();
        ensemble.run(9_000);

        assertThat(high.tree().sessions()).containsKey(session);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLongerTimeoutIsGrantedOnlyWhenTheNextLeaderWouldKnowIt(boolean atLeader) {
        Machine learner = ensemble.addLearner();
        ScriptedClient client = ensemble.connect(low, 4_000);
        for (Machine minority : List.of(leader, learner)) {
            ensemble.cut(minority, low);
            ensemble.cut(minority, high);
        }
        // The second attempt asks for the timeout that the leader already has.
        for (int i = 0; i < 2; i++) {
            client.moveTo((atLeader ? leader : learner).name(), SESSION_MILLIS);
            ensemble.run(100);
            assertThat(client.isConnected()).isFalse();
        }
        ensemble.network().mendAll();
        ensemble.await("the client returns", client::isConnected);
    }

    @ParameterizedTest
    @EnumSource(Xids.class)
    void aWriteDoesNotGetTheReplyOfAnOlderConnection(Xids xids) {
        ScriptedClient client = ensemble.connect(low);
        ScriptedClient bystander = ensemble.connect(high);
        client.setXids(xids);
        ensemble.machines().forEach(each -> each.hangDisk(3_000_000));
        client.create("/mine");
        ensemble.run(20);
        Operation other = bystander.set("/a");
        Operation sync = bystander.sync("/a");
        ensemble.move(client, high, SESSION_MILLIS);
        Operation refused = client.create("/a");
        ensemble.run(4_000);

        assertThat(refused.error()).isEqualTo(ErrorCode.NODEEXISTS.code());
        assertThat(List.of(other, sync)).allMatch(Operation::isOk);
    }

    @ParameterizedTest
    @EnumSource(Xids.class)
    void theRefusalOfALateWriteDoesNotDisturbTheNewConnection(Xids xids) {
        ScriptedClient client = ensemble.connect(low);
        client.setXids(xids);
        sendLateWrite(client, low);
        ensemble.machines().forEach(each -> each.hangDisk(3_000_000));
        ensemble.move(client, high, SESSION_MILLIS);
        ensemble.network().mendAll();
        ensemble.run(20);

        assertThat(ensemble.complete(client.set("/a")).stat().version()).isOne();
    }

    @Test
    void aLeaderThatCannotProposeChangesTheOwnerOnlyWithTheMove() {
        ensemble = new ScriptedEnsemble(seed, MemberOptions.DEFAULT, true).serving();
        ensemble.machines().forEach(Machine::calm);
        ScriptedClient client = ensemble.connect(ensemble.follower(0));
        ensemble.complete(client.create("/a"));
        List<ScriptedClient> writers =
                Stream.generate(() -> ensemble.connect(ensemble.leader())).limit(10).toList();
        ensemble.machines().forEach(each -> each.hangDisk(1_000_000));
        for (int i = 0; i < 8; i++) {
            writers.forEach(writer -> writer.set("/a"));
        }
        ensemble.run(20);
        Operation old = client.create("/old");
        ensemble.run(20);
        ensemble.move(client, ensemble.leader(), 40_000);

        // A refusal before the move would leave the old server waiting for its answer.
        assertThat(ensemble.complete(client.get(old.path(), false)).stat()).isNotNull();
    }

    @Test
    void theFirstReadOfANewConnectionShowsTheWritesOfTheOldOne() {
        int version = 0;
        for (Machine from : ensemble.machines()) {
            for (Machine to : ensemble.machines()) {
                ScriptedClient client = ensemble.connect(from);
                ensemble.machines().forEach(each -> each.hangDisk(1_000_000));
                client.set("/a");
                ensemble.run(20);
                ensemble.move(client, to, SESSION_MILLIS);
                assertThat(ensemble.complete(client.get("/a", false)).stat().version())
                        .isEqualTo(++version);
            }
        }
    }

    @Test
    void theLearnerOfAReplacedLeaderRefusesNoLivingSession() {
        Machine learner = ensemble.addLearner();
        for (Machine minority : List.of(leader, learner)) {
            ensemble.cut(minority, low);
            ensemble.cut(minority, high);
        }
        ScriptedClient client = ensemble.connect(high);
        client.moveTo(learner.name(), SESSION_MILLIS);
        ensemble.run(100);
        ensemble.network().mendAll();
        ensemble.await("the client returns", client::isConnected);

        assertThat(ensemble.complete(client.get("/a", false)).session().id() >> 56)
                .isEqualTo(high.sid());
    }

    /** A follower of ZooKeeper would take it for the transaction of such a write. */
    @Test
    void aMoveHasNoXidThatAClientUses() {
        ensemble.move(ensemble.connect(low), high, SESSION_MILLIS);
        ensemble.run(100);
        assertThat(ensemble.sent(QuorumMessage.Proposal.class).getLast().decoded().cxid())
                .isLessThan(-1_000_000);
    }

    @Test
    void aReconnectDoesNotWaitForTheDisks() {
        ScriptedClient client = ensemble.connect(low, 4_000);
        ensemble.machines().forEach(each -> each.hangDisk(8_000_000));
        client.moveTo(high.name(), 4_000);
        for (int i = 0; i < 70; i++) {
            ensemble.run(100);
            assertThat(client.isConnected()).isTrue();
        }
    }

    /**
     * The follower answers under its lease while its last reply is on the way. That reply arrives
     * when the client seems to have been silent for long.
     */
    @ParameterizedTest
    @ValueSource(ints = {0, 400, 800, 1_200, 1_600})
    void aLateReportDoesNotShowThatAClientWasSilent(int millisIntoTick) {
        ensemble.run(millisIntoTick);
        ScriptedClient holder = ensemble.connect(low, 12_000);
        ensemble.complete(holder.createEphemeral("/lock"));
        ensemble.run(3_500);
        ensemble.network().cut(low.name(), leader.name());
        ensemble.run(300);
        ensemble.network().cut(leader.name(), low.name());
        ensemble.run(3_100);
        ensemble.complete(holder.get("/lock", false));
        low.pause(60_000_000);
        ensemble.run(1_600);
        ensemble.network().mendAll();

        ensemble.await("the lock ends", () -> leader.tree().ephemeralCount() == 0);
        assertThat(holder.isConnected()).isFalse();
    }
}
