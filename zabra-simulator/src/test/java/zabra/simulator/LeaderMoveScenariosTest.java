package zabra.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.consensus.zab.handover.Preferences.STEADY_MILLIS;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.protocol.quorum.LeaderPreference;
import zabra.protocol.quorum.MoveVerdict;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.quorum.QuorumMessage.MoveAnswer;
import zabra.simulator.client.ScriptedClient;
import zabra.simulator.machine.Machine;

/** An administrator or a preference moves the leader. Each scenario must work with any seed. */
@ParameterizedClass
@ValueSource(longs = {1, 2})
final class LeaderMoveScenariosTest {
    @Parameter long seed;

    private ScriptedEnsemble ensemble;
    private Machine first;
    private Machine second;
    private Machine third;

    @BeforeEach
    void start() {
        ensemble = new ScriptedEnsemble(seed).serving();
        first = ensemble.leader();
        second = ensemble.follower(0);
        third = ensemble.follower(1);
    }

    private MoveAnswer await(CompletableFuture<MoveAnswer> answer) {
        ensemble.await("the answer comes", answer::isDone);
        return answer.join();
    }

    private void move(Machine asked, Machine wanted) {
        assertThat(await(asked.moveLeader(wanted.sid())))
                .isEqualTo(new MoveAnswer(MoveVerdict.LEADS, wanted.sid()));
        ensemble.await(
                "all follow it",
                () ->
                        ensemble.machines().stream()
                                .filter(Machine::isUp)
                                .allMatch(each ->
                                        each.isServing()
                                                && each.member().view().leader() == wanted.sid()));
    }

    private void restart(Machine machine, LeaderPreference preference) {
        machine.kill();
        machine.setPreference(preference);
        ensemble.start(machine);
        ensemble.serving();
    }

    private long epoch() {
        return ensemble.leader().member().view().epoch();
    }

    /** The epochs that began without a handover. */
    private long elections() {
        return ensemble.sent(QuorumMessage.NewLeader.class).stream()
                        .map(QuorumMessage.NewLeader::epoch)
                        .distinct()
                        .count()
                - ensemble.sent(QuorumMessage.HandOver.class).stream().distinct().count();
    }

    @Test
    void aHundredMovesDisconnectNobodyAndApplyEachWriteOnce() {
        List<Machine> all = ensemble.machines();
        List<ScriptedClient> clients = all.stream().map(ensemble::connect).toList();
        ensemble.complete(clients.getFirst().create("/a"));
        long elections = elections();
        for (int i = 0; i < 100; i++) {
            var writes = clients.stream().map(client -> client.set("/a")).toList();
            move(all.get(i % 3), ensemble.follower(i % 2));
            writes.forEach(ensemble::complete);
        }
        assertThat(clients).allMatch(ScriptedClient::isConnected);
        assertThat(ensemble.complete(clients.getFirst().set("/a")).stat().version()).isEqualTo(301);
        assertThat(elections()).isEqualTo(elections);
    }

    @Test
    void theOldLeaderCountsForTheQuorumOfItsSuccessor() {
        third.kill();
        ensemble.run(100);
        long elections = elections();
        move(first, second);
        assertThat(elections()).isEqualTo(elections);
        assertThat(await(first.moveLeader(third.sid())))
                .isEqualTo(new MoveAnswer(MoveVerdict.ABSENT, third.sid()));
    }

    @Test
    void aSuccessorThatDiesWithItsEpochForcesNoElection() {
        ScriptedClient client = ensemble.connect(third);
        long elections = elections();
        ensemble.delay(second, QuorumMessage.Prepared.class);
        CompletableFuture<MoveAnswer> answer = third.moveLeader(second.sid());
        ensemble.await(
                "it has stored the epoch",
                () -> !ensemble.sent(QuorumMessage.Prepared.class).isEmpty());
        second.kill();
        ensemble.breakDelayedLink(second);

        assertThat(await(answer)).isEqualTo(new MoveAnswer(MoveVerdict.FAILED, first.sid()));
        ensemble.start(second);
        ensemble.serving();
        move(third, second);
        ensemble.complete(client.create("/a"));
        assertThat(elections()).isEqualTo(elections);
    }

    /** Asks for a move that must be refused, and checks that no client has noticed it. */
    private MoveAnswer refused(Machine wanted, Runnable fault) {
        List<ScriptedClient> clients = ensemble.machines().stream().map(ensemble::connect).toList();
        ensemble.complete(clients.getFirst().create("/a"));
        long epoch = epoch();
        fault.run();
        MoveAnswer answer = await(first.moveLeader(wanted.sid()));
        ensemble.run(15_000);
        assertThat(clients).allMatch(ScriptedClient::isConnected);
        ensemble.machines().forEach(Machine::heal);
        clients.forEach(client -> ensemble.complete(client.set("/a")));
        assertThat(epoch()).isEqualTo(epoch);
        return answer;
    }

    private void block(Machine from, Machine to) {
        ensemble.network().blockPort(from.name(), to.name() + ":2888");
    }

    @ParameterizedTest
    @ValueSource(strings = {"leader", "follower", "learner without a vote"})
    void theLeaderStaysIfOneMemberCannotReachTheSuccessor(String who) {
        Machine learner = ensemble.addLearner();
        Machine blocked = who.equals("leader") ? first : who.equals("follower") ? third : learner;
        MoveAnswer answer = refused(second, () -> block(blocked, second));
        assertThat(answer.verdict()).isEqualTo(MoveVerdict.CANNOT_CONNECT);
        assertThat(answer.server()).isEqualTo(blocked.sid());
        assertThat(answer.detail()).contains(second.name() + ":2888");

        ensemble.network().mendAll();
        move(first, second);
    }

    @Test
    void theLeaderStaysIfTheSuccessorIsFrozen() {
        assertThat(refused(second, () -> second.pause(4_000_000)))
                .isEqualTo(new MoveAnswer(MoveVerdict.BEHIND, second.sid()));
    }

    @Test
    void theLeaderStaysIfTheDiskOfAnotherFollowerHangs() {
        assertThat(refused(second, () -> third.hangDataDisk(12_000_000)))
                .isEqualTo(new MoveAnswer(MoveVerdict.BEHIND, third.sid()));
    }

    @Test
    void aProbeOfDisksThatHangStopsNoWrite() {
        List<ScriptedClient> clients = ensemble.machines().stream().map(ensemble::connect).toList();
        ensemble.complete(clients.getFirst().create("/a"));
        ensemble.machines().forEach(each -> each.hangDataDisk(600_000_000));
        for (int i = 0; i < 3; i++) {
            assertThat(await(first.moveLeader(second.sid())).verdict())
                    .isEqualTo(MoveVerdict.BEHIND);
            clients.forEach(client -> ensemble.complete(client.set("/a")));
        }
        ensemble.machines().forEach(Machine::heal);
        move(first, second);
    }

    @Test
    void theLeaderStaysIfTheLogOfAnotherFollowerHangs() {
        ScriptedClient writer = ensemble.connect(first);
        Runnable hangs =
                () -> {
                    third.hangDisk(5_000_000);
                    ensemble.complete(writer.set("/a"));
                };
        assertThat(refused(second, hangs))
                .isEqualTo(new MoveAnswer(MoveVerdict.BEHIND, third.sid()));
    }

    @Test
    void theLeaderStaysIfAFollowerCannotStoreAnEpoch() {
        assertThat(refused(second, third::fillDataDisk).verdict())
                .isEqualTo(MoveVerdict.CANNOT_WRITE);
    }

    @Test
    void aPreferredServerBehindAFirewallLeadsAMinuteAfterItsPortOpens() {
        restart(second, LeaderPreference.PREFERRED);
        long epoch = epoch();
        block(first, second);
        block(third, second);
        ensemble.run(5 * STEADY_MILLIS);
        assertThat(epoch()).isEqualTo(epoch);

        ensemble.network().mendAll();
        ensemble.run(STEADY_MILLIS + 5_000);
        assertThat(second.isLeading()).isTrue();
    }

    @Test
    void aLeaderThatStopsPassesOverAServerBehindAFirewall() {
        ScriptedClient client = ensemble.connect(second);
        long elections = elections();
        block(second, third);
        first.stop();
        ensemble.await("the old leader stops", () -> !first.isUp());
        ensemble.complete(client.create("/a"));
        assertThat(second.isLeading()).isTrue();
        assertThat(elections()).isEqualTo(elections);
    }

    @Test
    void aPreferredServerThatKeepsCrashingCausesNoChangeOfTheLeader() {
        long epoch = epoch();
        for (int i = 0; i < 20; i++) {
            restart(second, LeaderPreference.PREFERRED);
            ensemble.run(5_000);
        }
        assertThat(epoch()).isEqualTo(epoch);

        ensemble.run(STEADY_MILLIS);
        assertThat(second.isLeading()).isTrue();
        assertThat(epoch()).isEqualTo(epoch + 1);
    }

    @Test
    void aPreferredServerThatFailsAsTheLeaderWaitsTwiceAsLong() {
        restart(second, LeaderPreference.PREFERRED);
        ensemble.run(STEADY_MILLIS + 1_000);
        assertThat(second.isLeading()).isTrue();
        second.kill();
        ensemble.await("another server leads", () -> first.isLeading() || third.isLeading());
        restart(second, LeaderPreference.PREFERRED);

        ensemble.run(2 * STEADY_MILLIS - 5_000);
        assertThat(second.isLeading()).isFalse();
        ensemble.await("it leads again", second::isLeading);
    }

    @Test
    void aChosenLeaderStaysThroughItsEpochs() {
        restart(second, LeaderPreference.PREFERRED);
        move(first, third);
        ScriptedClient client = ensemble.connect(third);
        ensemble.complete(client.create("/a"));
        long epoch = epoch();
        for (int i = 0; i < ScriptedEnsemble.EPOCH_LENGTH; i++) {
            ensemble.complete(client.set("/a"));
        }
        ensemble.run(STEADY_MILLIS + 5_000);
        assertThat(third.isLeading()).isTrue();
        assertThat(epoch()).isEqualTo(epoch + 1);
    }

    @Test
    void aLastResortLeadsOnlyUntilAnotherServerCan() {
        restart(third, LeaderPreference.LAST_RESORT);
        second.kill();
        ensemble.complete(ensemble.connect(first).create("/a"));
        first.kill();
        ensemble.start(second);
        ensemble.await("the longer history wins", third::isLeading);
        long elections = elections();

        ensemble.await("the other server leads", second::isLeading);
        assertThat(elections()).isEqualTo(elections);
    }

    @Test
    void aLeaderThatStopsPassesOverTheLastResort() {
        restart(third, LeaderPreference.LAST_RESORT);
        first.stop();
        ensemble.await("the old leader stops", () -> !first.isUp());
        assertThat(ensemble.sent(QuorumMessage.HandOver.class))
                .isNotEmpty()
                .allMatch(message -> message.successor() == second.sid());
    }
}
