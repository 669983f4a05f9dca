package zabra.consensus.zab;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.consensus.zab.Recorder.changing;
import static zabra.consensus.zab.Recorder.offer;
import static zabra.consensus.zab.Recorder.reconfig;
import static zabra.consensus.zab.Recorder.txn;
import static zabra.consensus.zab.Recorder.voters;
import static zabra.consensus.zab.Recorder.z;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.consensus.quorum.Membership;
import zabra.consensus.zab.Recorder.RecordedLink;
import zabra.protocol.quorum.PeerState;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.quorum.QuorumMessage.Commit;
import zabra.protocol.quorum.QuorumMessage.CommitAndActivate;
import zabra.protocol.quorum.QuorumMessage.Diff;
import zabra.protocol.quorum.QuorumMessage.Inform;
import zabra.protocol.quorum.QuorumMessage.InformAndActivate;
import zabra.protocol.quorum.QuorumMessage.NewLeader;
import zabra.protocol.quorum.QuorumMessage.Proposal;
import zabra.protocol.quorum.QuorumMessage.Revalidated;
import zabra.protocol.quorum.QuorumMessage.Snap;
import zabra.protocol.quorum.QuorumMessage.Sync;
import zabra.protocol.quorum.QuorumMessage.Trunc;
import zabra.protocol.quorum.QuorumMessage.UpToDate;

/** Server 1 joins server 3, and meets what is rare: strangers, late answers, and new members. */
final class JoiningRulesTest {
    private static final ZabState STATE = new ZabState(z(1, 2), z(1, 2), 1, 1);
    private static final long INIT_MILLIS = (long) Recorder.INIT_LIMIT * Recorder.TICK;
    private static final NewLeader NEW_LEADER = new NewLeader(2, null);
    private static final Membership PRESENT = voters(z(1, 1), 1, 2, 3);

    private Recorder follower = new Recorder(1, STATE);

    private void elect() {
        follower.zab.start();
        follower.vote(2, PeerState.FOLLOWING, 3, 1);
        follower.vote(3, PeerState.LEADING, 3, 1);
        follower.forget();
    }

    private RecordedLink withChangingMembers() {
        follower = new Recorder(1, STATE, changing(PRESENT));
        return follower.promise(offer(2));
    }

    private Optional<Long> proposedVersion() {
        return follower.zab.memberships().proposed().map(Membership::version);
    }

    @Test
    void connectionsThatItDidNotWantAreClosed() {
        elect();
        follower.dialed(2);
        follower.zab.onAccepted(follower.new RecordedLink());
        assertThat(follower.asked()).containsExactly("link1 close", "link2 close");
        assertThat(follower.zab.leader()).isEqualTo(3);

        follower = new Recorder(1, STATE);
        follower.serve();
        follower.dialed(3);
        follower.zab.onAccepted(follower.new RecordedLink());
        assertThat(follower.asked()).containsExactly("link2 close", "link3 close");
    }

    @Test
    void itDialsAgainAfterAPauseAndGivesUpAfterInitLimit() {
        elect();
        follower.zab.onDialFailed(3);
        follower.passStepwise(99);
        assertThat(follower.asked()).isEmpty();
        assertThat(follower.zab.nextMillis()).isEqualTo(follower.now() + 1);
        follower.passStepwise(INIT_MILLIS - 100);
        assertThat(follower.asked()).containsExactly("dial 3");
        follower.passStepwise(1);
        assertThat(follower.asked()).containsExactly("role LOOKING");
    }

    @Test
    void eachStepOfTheLeaderHasItsOwnInitLimit() {
        elect();
        follower.passStepwise(INIT_MILLIS - 1);
        RecordedLink link = follower.dialed(3);
        follower.passStepwise(INIT_MILLIS - 1);
        link.says(offer(2));
        follower.zab.onAcceptedEpochStored(2);
        follower.passStepwise(INIT_MILLIS - 1);
        link.says(new Diff(z(1, 2)));
        follower.passStepwise(INIT_MILLIS - 1);
        assertThat(follower.zab.role()).isEqualTo(Role.FOLLOWING);
    }

    @ParameterizedTest
    @CsvSource({
        "3, LOOKING,   3, 2, LOOKING",
        "3, LOOKING,   3, 1, FOLLOWING",
        "3, FOLLOWING, 2, 1, LOOKING",
        "3, FOLLOWING, 2, 0, FOLLOWING",
        "3, LEADING,   3, 1, FOLLOWING",
        "2, LOOKING,   2, 2, FOLLOWING"
    })
    void itLeavesALeaderThatHasGivenUpBeforeItAnswered(
            long from, PeerState state, long leader, long round, Role then) {
        elect();
        follower.vote(from, state, leader, round);
        assertThat(follower.zab.role()).isEqualTo(then);

        follower = new Recorder(1, STATE);
        follower.follow();
        follower.vote(from, state, leader, round);
        assertThat(follower.zab.role()).as("connected").isEqualTo(then);

        follower = new Recorder(1, STATE);
        follower.promise(offer(2));
        follower.vote(from, state, leader, round);
        assertThat(follower.zab.role()).as("answered").isEqualTo(Role.FOLLOWING);
    }

    @ParameterizedTest
    @CsvSource({
        "0, role LOOKING",
        "2147483647, accepted epoch 2147483647",
        "2147483648, role LOOKING"
    })
    void anEpochMustBeAPositiveInt(long epoch, String then) {
        follower = new Recorder(1, new ZabState(0, 0, 0, 0));
        follower.follow().says(offer(epoch));
        assertThat(follower.asked()).endsWith(then);
    }

    @Test
    void aMessageOutOfOrderIsNamed() {
        follower.follow().says(new UpToDate());
        assertThat(follower.zab.lookingBecause())
                .endsWith("unexpected UpToDate in state INTRODUCED");
    }

    @Test
    void aWrongMessageThatWaitedForTheDiskEndsTheConnection() {
        follower.promise(offer(2)).says(new Trunc(z(1, 1)), new UpToDate());
        follower.zab.onTruncated(true);
        assertThat(follower.asked()).endsWith("link1 close", "role LOOKING");
    }

    @Test
    void answersToEarlierQuestionsAreDroppedUntilItServes() {
        Revalidated answer = new Revalidated(7, true);
        RecordedLink link = follower.serve(new Sync(), answer);
        link.says(new Sync(), answer);
        assertThat(follower.asked()).containsExactly("from leader Sync", "from leader Revalidated");
    }

    @Test
    void anEpochThatIsStoredIsNotStoredAgain() {
        follower = new Recorder(1, new ZabState(z(1, 2), z(1, 2), 2, 2));
        follower.follow().says(offer(2), new Diff(z(1, 2)), NEW_LEADER);
        assertThat(follower.asked()).endsWith("link1 ACK 0x200000000");
    }

    @Test
    void itCountsWhatItHoldsInMemory() {
        RecordedLink link = follower.promise(offer(2));
        link.says(new Trunc(z(1, 1)), txn(2, 1), new Commit(z(2, 1)), NEW_LEADER);
        assertThat(follower.zab.heldBytes()).isEqualTo(txn(2, 1).heapBytes());
        assertThat(follower.zab.isStoring()).isTrue();

        follower.zab.onTruncated(true);
        assertThat(follower.zab.heldBytes()).isZero();
        assertThat(follower.zab.isStoring()).isFalse();
        assertThat(follower.zab.windowBytes()).isEqualTo(txn(2, 1).heapBytes());
        link.says(txn(2, 2), txn(2, 3), new Commit(z(2, 3)));
        assertThat(follower.zab.heldBytes()).isEqualTo(2 * txn(2, 2).heapBytes());

        follower.zab.abandonRole("no memory");
        assertThat(follower.zab.lookingBecause()).isEqualTo("no memory");
        assertThat(follower.zab.heldBytes()).isZero();
    }

    @Test
    void itStopsAtOnce() {
        follower.promise(offer(2));
        follower.zab.leave();
        assertThat(follower.asked())
                .containsExactly("link1 close", "role LOOKING", "resigned", "left");
        follower.zab.onAccepted(follower.new RecordedLink());
        assertThat(follower.asked()).containsExactly("link2 close");
        assertThat(follower.zab.leader()).isEqualTo(-1);
    }

    @Test
    void onlyAnObserverTakesATransactionWithoutAProposal() {
        Membership next = voters(z(2, 2), 1, 2, 3, 5);
        QuorumMessage[] informs = {
            new Inform(z(2, 1), txn(2, 1).txn()),
            new InformAndActivate(z(2, 2), 3, reconfig(next).txn())
        };
        Recorder observer = new Recorder(4, STATE);
        RecordedLink link = observer.promise(offer(2));
        link.says(new Diff(z(1, 2)));
        link.says(informs);
        assertThat(observer.asked()).contains("append 0x200000001", "append 0x200000002");

        for (QuorumMessage inform : informs) {
            follower = new Recorder(1, STATE);
            follower.promise(offer(2)).says(new Diff(z(1, 2)), inform);
            assertThat(follower.zab.lookingBecause()).contains("unexpected Inform");
            follower = new Recorder(1, STATE);
            follower.serve().says(inform);
            assertThat(follower.zab.lookingBecause()).contains("unexpected Inform");
        }
    }

    @ParameterizedTest
    @CsvSource({"3, deliver 0x200000001", "2, role LOOKING"})
    void aChangeOfTheMembersEndsTheSynchronizationOnlyIfAnotherLeadsNext(long next, String then) {
        Proposal change = reconfig(voters(z(2, 1), 1, 2, 3, 5));
        withChangingMembers().says(new Diff(z(1, 2)), change, new CommitAndActivate(z(2, 1), next));
        assertThat(follower.asked()).endsWith(then);

        Recorder observer = new Recorder(4, STATE);
        observer.promise(offer(2))
                .says(new Diff(z(1, 2)), new InformAndActivate(z(2, 1), next, change.txn()));
        assertThat(observer.asked()).endsWith(then);
    }

    @ParameterizedTest
    @CsvSource({"1, role LEADING", "2, dial 2"})
    void aZooKeeperLeaderThatIsRemovedNamesTheNextOne(long next, String then) {
        follower = new Recorder(1, STATE, changing(PRESENT));
        RecordedLink link = follower.serve();
        link.says(reconfig(voters(z(2, 1), 1, 2, 5)));
        follower.zab.durable(z(2, 1));
        link.says(new CommitAndActivate(z(2, 1), next));
        assertThat(follower.asked()).contains("link1 close").endsWith(then);
    }

    @Test
    void itJoinsTheNextOneOnlyWhenItsLogIsOnDisk() {
        follower = new Recorder(1, STATE, changing(PRESENT));
        follower.serve()
                .says(reconfig(voters(z(2, 1), 1, 2, 5)), new CommitAndActivate(z(2, 1), 2));
        assertThat(follower.asked()).endsWith("link1 close", "role LOOKING");
    }

    @Test
    void theMembersOfNewLeaderCountFromThenOn() {
        withChangingMembers()
                .says(new Diff(z(1, 2)), new NewLeader(2, voters(z(1, 2), 1, 2, 3, 5).text()));
        assertThat(proposedVersion()).contains(z(1, 2));

        withChangingMembers().says(new Diff(z(1, 2)), new NewLeader(2, "server.x"));
        assertThat(follower.zab.lookingBecause()).contains("a configuration that cannot be used");
    }

    @Test
    void theMembersInAStateAreStoredBeforeIt() {
        RecordedLink link = withChangingMembers();
        link.says(new Snap(z(1, 9)));
        follower.zab.onSnapshotReceived(link, Optional.of(voters(z(1, 7), 1, 2, 3, 5)));
        assertThat(follower.asked()).containsExactly("belongs [1, 2, 3, 5]", "install 0x100000009");
    }

    @ParameterizedTest
    @CsvSource({"1, false", "2, true"})
    void aTruncationRemovesAProposedChangeOnlyWithItsTransaction(int to, boolean stays) {
        Optional<Membership> proposed = Optional.of(voters(z(1, 2), 1, 2, 3, 5));
        follower =
                new Recorder(
                        1,
                        new ZabState(
                                z(1, 3),
                                z(1, 3),
                                1,
                                1,
                                Autocreate.TRUE,
                                proposed,
                                Optional.empty(),
                                Optional.empty(),
                                0),
                        changing(PRESENT));
        follower.promise(offer(2)).says(new Trunc(z(1, to)));
        follower.zab.onTruncated(true);
        assertThat(proposedVersion().isPresent()).isEqualTo(stays);
    }

    @ParameterizedTest
    @CsvSource({"1, 3, early 0x100000003", "2, 1, deliver 0x200000001"})
    void onlyACommitOfTheNewEpochIsFinalBeforeUpToDate(int epoch, int counter, String then) {
        long zxid = z(epoch, counter);
        follower.promise(offer(2)).says(new Diff(zxid), txn(epoch, counter), new Commit(zxid));
        assertThat(follower.asked()).endsWith(then);
    }

    @Test
    void afterItsOwnPauseItGivesTheLeaderHalfATick() {
        follower.serve();
        follower.pass(60_000);
        follower.passStepwise(Recorder.TICK / 2 - 1);
        assertThat(follower.zab.nextMillis()).isEqualTo(follower.now() + 1);
        assertThat(follower.zab.census()).isEqualTo(Census.NONE);
        follower.passStepwise(1);
        assertThat(follower.zab.role()).isEqualTo(Role.LOOKING);
    }
}
