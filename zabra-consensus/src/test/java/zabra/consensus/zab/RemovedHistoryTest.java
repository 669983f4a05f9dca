package zabra.consensus.zab;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.consensus.zab.Recorder.changing;
import static zabra.consensus.zab.Recorder.logged;
import static zabra.consensus.zab.Recorder.offer;
import static zabra.consensus.zab.Recorder.txn;
import static zabra.consensus.zab.Recorder.voters;
import static zabra.consensus.zab.Recorder.z;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.consensus.zab.Recorder.RecordedLink;
import zabra.protocol.OpCode;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.PeerState;
import zabra.protocol.quorum.QuorumMessage.Ack;
import zabra.protocol.quorum.QuorumMessage.Checksum;
import zabra.protocol.quorum.QuorumMessage.Commit;
import zabra.protocol.quorum.QuorumMessage.Diff;
import zabra.protocol.quorum.QuorumMessage.NewLeader;
import zabra.protocol.quorum.QuorumMessage.Snap;
import zabra.protocol.quorum.QuorumMessage.Trunc;
import zabra.protocol.quorum.QuorumMessage.UpToDate;
import zabra.protocol.txn.Txn;

/** What a server lets a leader remove from its history, and what it keeps. */
final class RemovedHistoryTest {
    private Recorder server;

    private RecordedLink promise(long lastLogged) {
        server = new Recorder(1, new ZabState(lastLogged, lastLogged, 1, 1));
        return server.promise(offer(2));
    }

    /** Server 3 has led epoch 2, and committed one of these proposals. It joins server 2. */
    private RecordedLink formerLeader(int proposals, long nextEpoch) {
        server = new Recorder(3, new ZabState(z(1, 2), z(1, 2), 1, 1));
        RecordedLink first = server.establish(true);
        for (int i = 1; i <= proposals; i++) {
            server.zab.propose(txn(2, i));
        }
        server.zab.durable(z(2, proposals));
        first.says(new Ack(z(2, 1)));
        server.zab.onClosed(first);
        RecordedLink link = server.follow(2, 1);
        link.says(offer(nextEpoch));
        server.zab.onAcceptedEpochStored(nextEpoch);
        server.forget();
        return link;
    }

    @ParameterizedTest
    @CsvSource({"3, save no copy", "4, save a copy"})
    void aFormerLeaderDropsItsOwnProposalsUnlessAnotherMayHaveCommittedThem(
            long epoch, String copy) {
        formerLeader(500, epoch).says(new Trunc(z(2, 1)));
        assertThat(server.asked()).containsExactly("truncate 0x200000001");
        assertThat(server.told()).containsExactly(copy);
    }

    @Test
    void aFormerLeaderKeepsTheHistoryThatItBeganWith() {
        server = new Recorder(3, new ZabState(z(1, 2), z(1, 2), 1, 1));
        server.zab.onClosed(server.establish(true));
        RecordedLink link = server.follow(2, 1);
        link.says(offer(3));
        server.zab.onAcceptedEpochStored(3);
        link.says(new Trunc(z(1, 1)));
        assertThat(server.zab.lookingBecause()).endsWith("from 0x100000002 to 0x100000001");
    }

    @Test
    void aFollowerKeepsTheHistoryThatItServedWith() {
        server = new Recorder(1, new ZabState(z(1, 2), z(1, 2), 1, 1));
        server.zab.onClosed(server.serve());
        server.follow(3, 2).says(offer(2), new Trunc(z(1, 1)));
        assertThat(server.zab.lookingBecause()).endsWith("from 0x100000002 to 0x100000001");
    }

    @Test
    void aServerThatHasCopiedItsDataKeepsIt() {
        server = new Recorder(1, new ZabState(-1, 0, 0, 0));
        RecordedLink link = server.promise(offer(2));
        link.says(new Snap(z(1, 2)));
        assertThat(server.told()).containsExactly("expect state");
        server.zab.onSnapshotReceived(link, Optional.empty());
        server.zab.onSnapshotInstalled(z(1, 2));
        link.says(new NewLeader(2, ""));
        server.zab.onCurrentEpochStored(2);
        link.says(new UpToDate());
        assertThat(server.zab.lookingBecause()).endsWith("this server may vote now");
        server.zab.onAdmitted(0);

        server.follow(3, 2).says(offer(2), new Trunc(z(1, 1)));
        assertThat(server.zab.lookingBecause()).endsWith("from 0x100000002 to 0x100000001");
    }

    @ParameterizedTest
    @CsvSource({
        "500, truncate 0x1000001f4",
        "400, truncate 0x100000190",
        "399, dial 3",
        "501, role LOOKING"
    })
    void aFollowerRemovesUpToAHundredTransactionsWithoutAComparison(int to, String then) {
        promise(z(1, 500)).says(new Trunc(z(1, to)));
        assertThat(server.asked()).endsWith(then);
        assertThat(server.told()).doesNotContain("save no copy");
    }

    @Test
    void aStandaloneHistoryMayEndAtZero() {
        server = new Recorder(1, new ZabState(0, 0, 0, 0));
        server.promise(offer(2)).says(new Trunc(0));
        assertThat(server.asked()).containsExactly("truncate 0x0");
    }

    @Test
    void theHistoryContinuesWhereItWasCut() {
        RecordedLink link = promise(z(1, 5));
        link.says(new Trunc(z(1, 3)));
        server.zab.onTruncated(true);
        link.says(txn(1, 4), new Commit(z(1, 4)));
        assertThat(server.asked())
                .containsExactly("truncate 0x100000003", "append 0x100000004", "early 0x100000004");
    }

    @Test
    void aTruncationThatWasNotDoneLeavesTheHistoryAsItWas() {
        promise(z(1, 5)).says(new Trunc(z(1, 3)));
        server.zab.onTruncated(false);
        server.dialed(3).says(offer(3));
        server.zab.onAcceptedEpochStored(3);
        assertThat(server.asked()).endsWith("link2 ACKEPOCH 0x100000005 1");
    }

    @Test
    void anEmptyLeaderCannotReplaceData() {
        promise(z(1, 500)).says(new Trunc(z(1, 3)));
        server.dialed(3).says(offer(2), new Diff(0));
        assertThat(server.zab.lookingBecause())
                .endsWith("behind this server: it has no transactions");
    }

    @Test
    void afterARefusalOnlyAWholeStateIsTrusted() {
        server = new Recorder(1, new ZabState(z(2, 9), z(2, 9), 2, 2));
        server.follow().says(offer(2), new Trunc(z(2, 8)));
        server.pass(Recorder.TICK);
        server.follow(3, 2).says(offer(2), new Diff(z(2, 9)));
        assertThat(server.asked()).endsWith("link2 close", "dial 3");
    }

    /** The members are stored only when their change is committed. */
    @ParameterizedTest
    @CsvSource({
        "2, 5, true",
        "2, 4, true",
        "2, 3, false",
        "2, 6, false",
        "2, 0, false",
        "1, 9, false"
    })
    void afterARestartTheMembersInForceShowWhatIsCommitted(
            int epoch, int counter, boolean refuses) {
        server =
                new Recorder(
                        1,
                        new ZabState(z(2, 5), z(2, 5), 2, 2),
                        changing(voters(z(epoch, counter), 1, 2, 3)));
        server.promise(offer(3)).says(new Trunc(z(2, 3)));
        assertThat(server.asked()).endsWith(refuses ? "role LOOKING" : "truncate 0x200000003");
    }

    @Test
    void aServerWithoutTransactionsFollowsALeaderOfAnEarlierEpoch() {
        server = new Recorder(1, new ZabState(0, 0, 3, 3));
        server.epochsBehind = 2;
        server.follow();
        assertThat(server.asked()).startsWith("role FOLLOWING");
    }

    @Test
    void aKeptVoteThatANewConnectionRepeatsBeginsNoEnsemble() {
        server = new Recorder(1, new ZabState(-1, 0, 0, 0));
        server.answers.unloaded = true;
        server.zab.start();
        Notification old = Notification.of(PeerState.LOOKING, 3, 0, 1, 0, "");
        for (long other = 2; other <= 3; other++) {
            server.zab.onVote(other, old);
            server.zab.onReachable(other, true);
        }
        server.answers.unloaded = false;
        server.zab.onReloaded();

        server.zab.onVote(2, old);
        server.zab.onVote(3, old);
        assertThat(server.asked()).doesNotContain("admit");
        server.zab.onVote(2, old);
        server.zab.onVote(3, old);
        assertThat(server.asked()).contains("admit");
    }

    @Test
    void aTreeThatWasUnloadedInVainIsLoadedBeforeTheNextVote() {
        RecordedLink link = promise(z(1, 5));
        link.says(new Snap(z(1, 9)));
        server.answers.unloaded = true;
        server.zab.onClosed(link);
        assertThat(server.asked()).containsExactly("role LOOKING", "reload 0x100000005");
        assertThat(server.votes()).isEmpty();

        server.answers.unloaded = false;
        server.zab.onReloaded();
        assertThat(server.votes()).containsExactly("2 LOOKING 1", "3 LOOKING 1");
    }

    @Test
    void theFirstTransactionIsComparedWithATreeThatHasTheWholeLog() {
        server = new Recorder(1, new ZabState(z(1, 2), z(1, 1), 1, 1));
        server.promise(offer(2)).says(new Diff(z(1, 4)), txn(1, 3), txn(1, 4));
        assertThat(server.asked()).containsExactly("early 0x100000002");
        assertThat(server.told()).containsExactly("apply");
    }

    @ParameterizedTest
    @CsvSource({"/a, FOLLOWING", "/other, LOOKING"})
    void anEqualChecksumSavesThatComparison(String leadersPath, Role then) {
        server = new Recorder(1, new ZabState(z(1, 2), z(1, 2), 1, 1));
        RecordedLink link = server.serve();
        link.says(logged(z(2, 1), new Txn.Delete(OpCode.DELETE, "/a")));
        server.zab.durable(z(2, 1));
        server.zab.onClosed(link);
        server.answers.fits = false;

        Checksum leaders =
                Recorder.checksum(logged(z(2, 1), new Txn.Delete(OpCode.DELETE, leadersPath)));
        server.follow(3, 2).says(offer(2), new Diff(z(2, 2)), leaders, txn(2, 2));
        assertThat(server.zab.role()).isEqualTo(then);
    }
}
