package zabra.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.peer.ensemble.MemberOptions;
import zabra.peer.ensemble.RareBranch;
import zabra.protocol.quorum.QuorumMessage;
import zabra.simulator.check.Operation;
import zabra.simulator.client.ScriptedClient;
import zabra.simulator.machine.Machine;
import zabra.simulator.machine.MachineOptions.WriterLimits;

/**
 * The log writer of simulated servers, with a full queue, a lost log, and crashes inside a sync.
 */
@ParameterizedClass
@ValueSource(longs = {1, 2, 3, 4, 5})
final class DiskScenariosTest {
    /** A sync takes about three transactions, and the queue about ten. */
    private static final WriterLimits SMALL = new WriterLimits(200, 2_000);

    private static final int WRITES = 40;

    @Parameter long seed;

    private ScriptedEnsemble ensemble;
    private ScriptedClient client;

    @BeforeEach
    void start() {
        ensemble = new ScriptedEnsemble(seed, MemberOptions.DEFAULT, false, SMALL).serving();
        ensemble.machines().forEach(Machine::calm);
        client = ensemble.connect(ensemble.leader());
        ensemble.complete(client.create("/a"));
        ensemble.run(100);
        assertThat(ensemble.branches()).doesNotContainKey(RareBranch.DISK_BEHIND);
    }

    /** The server without its log has the highest epoch, and would win the election. */
    @Test
    void aServerWithoutItsLogDoesNotLeadTheOthersAway() {
        Machine first = ensemble.leader();
        Machine second = ensemble.follower(0);
        Machine third = ensemble.follower(1);
        first.kill();
        ensemble.await("the others elect", () -> second.isLeading() || third.isLeading());
        ensemble.serving().killAll();
        LostDataScenariosTest.loseLog(second);

        ensemble.start(first, second);
        ensemble.run(30_000);
        assertThat(ensemble.machines()).noneMatch(Machine::isServing);
        ensemble.start(third);
        ensemble.complete(ensemble.serving().connect(second).get("/a", false));
    }

    /** A new connection repeats the last vote. Here that vote is from before the first write. */
    @Test
    void anEmptyServerDoesNotVoteBecauseOfVotesFromTheFirstElection() {
        Machine leader = ensemble.leader();
        Machine emptied = ensemble.follower(0);
        Machine lagging = ensemble.follower(1);
        ensemble.delay(lagging, QuorumMessage.Proposal.class);
        ensemble.complete(client.create("/b"));
        emptied.replaceDisk();
        int joins = ensemble.sent(QuorumMessage.LeaderInfo.class).size();
        ensemble.start(emptied);
        ensemble.await(
                "the empty server joins",
                () -> ensemble.sent(QuorumMessage.LeaderInfo.class).size() > joins);
        leader.kill();
        ensemble.breakDelayedLink(lagging);

        ensemble.run(30_000);
        assertThat(ensemble.machines()).noneMatch(Machine::isServing);
        ensemble.start(leader);
        ensemble.complete(ensemble.serving().connect(emptied).get("/b", false));
    }

    /** An empty ZooKeeper with db.autocreate=false reports that epoch. */
    @Test
    void anEmptyVoterThatReportsTheEpochMinusOneJoins() {
        Machine emptied = ensemble.follower(0);
        ensemble.rewrite(message ->
                message instanceof QuorumMessage.ObserverInfo(_, var info)
                        ? new QuorumMessage.ObserverInfo(-1, info)
                        : message);
        emptied.replaceDisk();
        ensemble.start(emptied);

        ensemble.complete(ensemble.serving().connect(emptied).get("/a", false));
        assertThat(ensemble.sent(QuorumMessage.ObserverInfo.class)).isNotEmpty();
    }

    @Test
    void aLeaderWhoseDiskIsBehindProposesNothingUntilItCatchesUp() {
        ensemble.leader().hangDisk(300_000);
        List<Operation> writes = Stream.generate(() -> client.set("/a")).limit(WRITES).toList();
        ensemble.run(250);
        // The followers are a quorum, so only the full queue can stop the writes.
        assertThat(writes.getFirst().isOk()).isTrue();
        assertThat(writes.getLast().isOk()).isFalse();

        ensemble.complete(writes.getLast());
        assertAllWritesAppliedOnce();
    }

    @Test
    void aFollowerWhoseDiskIsBehindCatchesUpLater() {
        Machine follower = ensemble.follower(0);
        follower.hangDisk(300_000);
        for (int i = 0; i < WRITES; i++) {
            ensemble.complete(client.set("/a"));
        }
        ensemble.run(500);
        assertAllWritesAppliedOnce();
        assertThat(ensemble.branches()).containsKey(RareBranch.DISK_BEHIND);
    }

    @Test
    void aWriteIsNotAcknowledgedIfPowerFailsBetweenTheWriteAndTheSync() {
        List<Machine> followers = List.of(ensemble.follower(0), ensemble.follower(1));
        int acknowledgements = ensemble.sent(QuorumMessage.Ack.class).size();
        // The next change of each disk is the write of the batch.
        followers.forEach(each -> each.crashAtDisk(0, false));
        Operation write = client.set("/a");
        ensemble.await("power fails", () -> followers.stream().noneMatch(Machine::isUp));
        ensemble.run(100);
        assertThat(ensemble.sent(QuorumMessage.Ack.class)).hasSize(acknowledgements);
        assertThat(write.isOk()).isFalse();

        followers.forEach(ensemble::start);
        ensemble.complete(ensemble.connect(ensemble.serving().leader()).set("/a"));
    }

    private void assertAllWritesAppliedOnce() {
        ensemble.run(100);
        for (Machine machine : ensemble.machines()) {
            Operation read = ensemble.complete(ensemble.connect(machine).get("/a", false));
            assertThat(read.stat().version()).isEqualTo(WRITES);
        }
    }
}
