package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.consensus.zab.Role;
import zabra.peer.ensemble.EnsembleInbox;
import zabra.peer.limits.MemoryKind;
import zabra.peer.limits.MemoryLimits;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.LearnerInfo;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.PeerState;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.quorum.QuorumMessage.Proposal;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;

/** What a learner reads from its leader stays within the memory budget. */
final class LeaderInputTest {
    private static final int WORKING_BYTES = 400_000;

    private final ScriptedLeader leader =
            new ScriptedLeader(
                    PeerOptions.defaults(Members.TICK)
                            .with(
                                    new MemoryLimits(
                                            2 << 20, WORKING_BYTES, 64 << 20, 1_000, 0, 1_000)));
    private final PeerHarness follower = leader.follower;
    private final EnsembleInbox inbox = leader.inbox;
    private final FakeLink link = new FakeLink();
    private long zxid = Zxid.of(1, 1);
    private int sent;

    private void send(QuorumMessage message) {
        sent++;
        inbox.messages(link, List.of(message));
        follower.run();
    }

    /** The follower then writes the state of its leader to disk. */
    private void beginToJoin() {
        leader.elect(1);
        inbox.dialed(3, link);
        send(new QuorumMessage.LeaderInfo(1, LearnerInfo.PROTOCOL_VERSION, false));
        leader.settle();
        send(new QuorumMessage.Snap(zxid));
        inbox.snapshotReceived(link, ScriptedLeader.state(zxid, ScriptedLeader.creation("/a")));
        follower.run();
    }

    private void propose(int bytes) {
        JuteWriter out = new JuteWriter();
        Txn txn = new Txn.SetData(OpCode.SET_DATA, "/", Slice.of(new byte[bytes]), 1);
        new LoggedTxn(ScriptedLeader.STRANGER, 1, ++zxid, 0, txn).write(out);
        send(new Proposal(zxid, out.toByteArray()));
    }

    @Test
    void aJoiningLearnerStopsReadingWhileItKeepsMuchAndWaitsForItsDisk() {
        beginToJoin();
        propose(WORKING_BYTES / 8);
        assertThat(link.processed).isEqualTo(sent);
        propose(WORKING_BYTES / 4);
        assertThat(link.processed).isEqualTo(sent - 1);
        leader.settle();
        assertThat(link.processed).isEqualTo(sent);
    }

    @Test
    void aJoiningLearnerGivesUpIfTheTransactionsDoNotFitBesideItsData() {
        beginToJoin();
        follower.peer.budget().of(MemoryKind.CONNECTIONS).set(1 << 20);
        propose(WORKING_BYTES);
        assertThat(link.closed).isFalse();
        propose(2 * WORKING_BYTES);
        assertThat(link.closed).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theSilenceOfALeaderCountsOnlyWhileItsLinkIsRead(boolean reads) {
        leader.lead(1, true);
        follower.journal.queuedBytes = reads ? 0 : 1L << 30;
        leader.says(new QuorumMessage.Ping(leader.zxid));
        for (int i = 0; i < 160; i++) {
            inbox.vote(2, Notification.of(PeerState.LOOKING, 2, 0, 2, 1, "").withFastFailover());
            follower.pass(50);
        }
        assertThat(follower.peer.view().role() == Role.FOLLOWING).isEqualTo(!reads);
    }
}
