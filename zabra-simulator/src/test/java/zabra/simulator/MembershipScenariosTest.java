package zabra.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.simulator.ScriptedEnsemble.voters;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.consensus.quorum.Membership;
import zabra.peer.ensemble.MemberOptions;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.txn.Txn;
import zabra.simulator.check.Operation;
import zabra.simulator.client.ScriptedClient;
import zabra.simulator.machine.Machine;
import zabra.storage.EpochFiles;
import zabra.storage.MembershipFiles;

/** Scripted faults around a change of the membership. Each must work with any seed. */
@ParameterizedClass
@ValueSource(longs = {1, 2, 3, 4, 5})
final class MembershipScenariosTest {
    @Parameter long seed;

    private ScriptedEnsemble ensemble;
    private Machine leader;
    private Machine first;
    private Machine second;
    private Machine added;
    private ScriptedClient client;

    /** ZooKeeper's votes do not tell of a proposed membership. */
    private boolean votesLikeZooKeeper;

    @BeforeEach
    void start() {
        ensemble =
                new ScriptedEnsemble(seed) {
                    @Override
                    Notification voting(long sid, Notification vote) {
                        return votesLikeZooKeeper ? vote.withProposed(null) : vote;
                    }
                }.serving();
        leader = ensemble.leader();
        first = ensemble.follower(0);
        second = ensemble.follower(1);
        added = ensemble.addLearner();
        client = ensemble.connect(leader);
        ensemble.run(200);
    }

    @Test
    void aChangeThatWasNeverLoggedStaysForgotten() throws IOException {
        // A server stores a change before it logs it. This one ends between the two.
        long version = first.tree().lastZxid() + 1;
        first.kill();
        MembershipFiles files = new MembershipFiles(first.disk());
        MembershipFiles.Stored before = files.read().orElseThrow();
        Membership change =
                Membership.parse(voters(first, added).replace(',', '\n')).withVersion(version);
        files.write(before.version(), before.current(), Optional.of(change.text()));

        // Another transaction gets the zxid of the change.
        ensemble.start(first);
        ensemble.serving().complete(client.create("/a"));
        ensemble.run(200);
        ensemble.killAll();
        ensemble.start(first, second);
        assertWritable();
    }

    @Test
    void aLeaderThatCommitsAChangeOfTheLastEpochAnswersSyncsBeforeAnyWrite() {
        ensemble = new ScriptedEnsemble(seed, new MemberOptions(true, true, false)).serving();
        leader = ensemble.leader();
        added = ensemble.addLearner();
        client = ensemble.connect(leader);
        ensemble.delay(added, QuorumMessage.Ack.class);
        client.reconfigure(voters(leader, added));
        ensemble.run(200);
        client.walkAway();
        ensemble.killAll();
        ensemble.machines().forEach(ensemble::start);
        ensemble.await("the new voters serve", () -> leader.isServing() && added.isServing());

        // A local session needs no transaction.
        Operation sync = ensemble.connect(ensemble.leader()).sync("/");
        ensemble.run(1_000);
        assertThat(sync.isOk()).isTrue();
    }

    @Test
    void aServerWithAChangeFollowsALeaderWithoutIt() {
        ensemble.delay(first, QuorumMessage.Proposal.class);
        proposeWithoutSecond(leader, added);
        ensemble.killAll();
        ensemble.start(first, second);
        ensemble.serving().start(leader);
        assertWritable();
    }

    @Test
    void votersWithAndWithoutAChangeAgreeOnALeader() {
        votesLikeZooKeeper = true;
        proposeWithoutSecond(leader, first, added);
        ensemble.killAll();
        ensemble.start(first, second, added);
        assertWritable();
    }

    @Test
    void aVoterWithoutAChangeElectsTheServerThatItAdds() {
        proposeWithoutSecond(leader, first, added);
        // The added server gets the longest history, so only it can lead.
        ensemble.delay(first, QuorumMessage.Proposal.class);
        client.create("/a");
        ensemble.run(200);
        ensemble.killAll();
        ensemble.start(first, second, added);
        assertWritable();
        assertThat(ensemble.leader()).isSameAs(added);
    }

    @Test
    void heldClientsStayWhenTheNextLeaderCommitsAChangeThatTheirServerHasLogged() {
        ScriptedClient held = ensemble.connect(first);
        ensemble.complete(held.get("/", false));
        List.of(first, second, added)
                .forEach(each -> ensemble.delay(each, QuorumMessage.Ack.class));
        client.reconfigure(voters(leader, first, second, added));
        ensemble.run(50);
        ensemble.delayNoOtherLinks();
        Operation write = held.set("/");
        leader.kill();

        ensemble.complete(write);
        assertThat(first.member().zab().memberships().current().voters()).hasSize(4);
    }

    @Test
    void anObserverFollowsThoughItAcceptedALaterEpoch() throws IOException {
        client.reconfigure(
                voters(leader, first, second)
                        + ","
                        + voters(added).replace("participant", "observer"));
        ensemble.run(5_000);
        long last = added.tree().lastZxid();
        added.kill();
        EpochFiles epochs = new EpochFiles(added.disk());
        epochs.writeAccepted(epochs.load(last).accepted() + 1);

        ensemble.start(added);
        Operation write = ensemble.serving().complete(ensemble.connect(added).create("/a"));
        assertThat(ensemble.sent(QuorumMessage.ObserverInfo.class)).isNotEmpty();
        assertThat(Zxid.epoch(write.zxid())).as("the epoch").isEqualTo(Zxid.epoch(last));
    }

    /** Proposes a change that the second follower does not get, and that is not committed. */
    private void proposeWithoutSecond(Machine... members) {
        ensemble.delay(second, QuorumMessage.Proposal.class);
        ensemble.delay(first, QuorumMessage.Ack.class);
        client.reconfigure(voters(members));
        ensemble.run(200);
        assertThat(ensemble.sent(QuorumMessage.Proposal.class).getLast().decoded().txn())
                .isNotInstanceOf(Txn.Failed.class);
    }

    private void assertWritable() {
        ensemble.serving().complete(ensemble.connect(first).create("/after"));
    }
}
