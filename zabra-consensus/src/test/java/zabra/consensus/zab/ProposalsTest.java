package zabra.consensus.zab;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.consensus.zab.Recorder.txn;
import static zabra.consensus.zab.Recorder.z;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import zabra.consensus.zab.Recorder.RecordedLink;
import zabra.protocol.quorum.LearnerInfo;
import zabra.protocol.quorum.QuorumMessage.Commit;
import zabra.protocol.quorum.QuorumMessage.Diff;
import zabra.protocol.quorum.QuorumMessage.Inform;
import zabra.protocol.quorum.QuorumMessage.LeaderInfo;
import zabra.protocol.quorum.QuorumMessage.NewLeader;
import zabra.protocol.quorum.QuorumMessage.Snap;
import zabra.protocol.quorum.QuorumMessage.UpToDate;

/** A learner logs nothing behind a hole at the end of an epoch in ZooKeeper's history. */
final class ProposalsTest {
    private static final int FOLLOWER = 1;
    private static final int OBSERVER = 4;
    private static final boolean ZABRA = true;
    private static final boolean ZOOKEEPER = false;
    private static final NewLeader NEW_LEADER = new NewLeader(3, "");
    private static final String MISFIT = "0x300000001 does not fit the data of this server";
    private static final String OPEN = "0x300000001 before this server could apply 0x100000004";

    private Recorder learner;
    private RecordedLink link;

    private void promise(int sid, boolean leaderIsZabra) {
        learner = new Recorder(sid, new ZabState(z(1, 2), z(1, 2), 1, 1));
        link = learner.follow();
        link.says(new LeaderInfo(3, LearnerInfo.PROTOCOL_VERSION, leaderIsZabra));
        learner.zab.onAcceptedEpochStored(3);
    }

    /** The first transaction fits, and those of later epochs do not. */
    private void beginDiff(int sid, boolean leaderIsZabra) {
        promise(sid, leaderIsZabra);
        link.says(new Diff(z(3, 0)), txn(1, 3), new Commit(z(1, 3)));
        learner.zab.durable(z(1, 3));
        learner.answers.fits = false;
        learner.asked();
    }

    private void serve() {
        link.says(NEW_LEADER);
        learner.zab.onCurrentEpochStored(3);
        link.says(new UpToDate());
        learner.asked();
    }

    private void assertLeft(String reason) {
        assertThat(learner.asked())
                .noneMatch(each -> each.startsWith("append"))
                .endsWith("link1 close", "role LOOKING");
        assertThat(learner.zab.lookingBecause()).endsWith(reason);
    }

    @Test
    void noticesAHoleInsideADiff() {
        beginDiff(FOLLOWER, ZOOKEEPER);
        link.says(txn(3, 1), new Commit(z(3, 1)));
        assertLeft(MISFIT);
    }

    @Test
    void comparesAtEachChangeOfTheEpochAndNowhereElse() {
        beginDiff(FOLLOWER, ZOOKEEPER);
        learner.answers.fits = true;
        link.says(txn(2, 1), new Commit(z(2, 1)));
        learner.answers.fits = false;
        link.says(txn(2, 2), new Commit(z(2, 2)));
        assertThat(learner.asked()).contains("append 0x200000002");
        link.says(txn(3, 1));
        assertLeft(MISFIT);
    }

    @Test
    void noticesAHoleBetweenNewLeaderAndUpToDate() {
        beginDiff(FOLLOWER, ZOOKEEPER);
        link.says(NEW_LEADER, txn(3, 1));
        assertLeft(MISFIT);
    }

    @Test
    void noticesAHoleAtTheFirstWriteAfterTheJoin() {
        beginDiff(FOLLOWER, ZOOKEEPER);
        serve();
        link.says(txn(3, 1));
        assertLeft(MISFIT);
    }

    @Test
    void anObserverNoticesAHoleInsideADiff() {
        beginDiff(OBSERVER, ZOOKEEPER);
        link.says(new Inform(z(3, 1), txn(3, 1).txn()));
        assertLeft(MISFIT);
    }

    @Test
    void anObserverNoticesAHoleAtTheFirstWriteAfterTheJoin() {
        beginDiff(OBSERVER, ZOOKEEPER);
        serve();
        link.says(new Inform(z(3, 1), txn(3, 1).txn()));
        assertLeft(MISFIT);
    }

    @Test
    void leavesIfAProposalIsOpenAtTheChangeOfTheEpoch() {
        beginDiff(FOLLOWER, ZOOKEEPER);
        link.says(txn(1, 4), txn(3, 1));
        assertLeft(OPEN);
    }

    @Test
    void leavesIfACommitIsHeldAtTheChangeOfTheEpoch() {
        beginDiff(FOLLOWER, ZOOKEEPER);
        link.says(txn(1, 4), NEW_LEADER, new Commit(z(1, 4)), txn(3, 1));
        assertLeft(OPEN);
    }

    @Test
    void leavesIfAProposalIsStillOpenAfterTheJoin() {
        beginDiff(FOLLOWER, ZOOKEEPER);
        link.says(txn(1, 4));
        serve();
        link.says(txn(3, 1));
        assertLeft(OPEN);
    }

    /** Otherwise the learner could ask for the whole state for ever. */
    @Test
    void acceptsWhatFollowsAWholeState() {
        promise(FOLLOWER, ZOOKEEPER);
        link.says(new Snap(z(1, 3)));
        learner.zab.onSnapshotReceived(link, Optional.empty());
        learner.zab.onSnapshotInstalled(z(1, 3));
        link.says(txn(1, 4), txn(3, 1), new Commit(z(1, 4)), new Commit(z(3, 1)));
        assertThat(learner.asked()).contains("append 0x300000001");
    }

    /** A comparison would apply uncommitted transactions, and so disconnect the held clients. */
    @Test
    void trustsTheHistoryOfAZabraLeader() {
        beginDiff(FOLLOWER, ZABRA);
        link.says(txn(1, 4), txn(3, 1), new Commit(z(3, 1)));
        assertThat(learner.asked()).contains("append 0x300000001");
    }
}
