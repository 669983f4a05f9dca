package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.peer.ScriptedLeader.STRANGER;
import static zabra.peer.ScriptedLeader.creation;
import static zabra.peer.ScriptedLeader.state;
import static zabra.peer.ScriptedVoters.FIVE;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import zabra.consensus.election.Election;
import zabra.consensus.quorum.Membership;
import zabra.consensus.quorum.Memberships;
import zabra.consensus.zab.Role;
import zabra.consensus.zab.ZabState;
import zabra.peer.durable.DurableStep;
import zabra.peer.ensemble.MemberOptions;
import zabra.peer.ensemble.MemberView;
import zabra.peer.exchange.Extensions;
import zabra.peer.exchange.TreeLock;
import zabra.peer.limits.MemoryLimits;
import zabra.peer.port.Clock;
import zabra.peer.port.PeerEvents;
import zabra.peer.port.PeerPorts;
import zabra.peer.port.SnapshotPort;
import zabra.peer.replica.ServingMode;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.LearnerInfo;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.PeerState;
import zabra.protocol.quorum.QuorumMessage.AckEpoch;
import zabra.protocol.quorum.QuorumMessage.Commit;
import zabra.protocol.quorum.QuorumMessage.CommitAndActivate;
import zabra.protocol.quorum.QuorumMessage.Diff;
import zabra.protocol.quorum.QuorumMessage.FollowerInfo;
import zabra.protocol.quorum.QuorumMessage.Ping;
import zabra.protocol.quorum.QuorumMessage.PingReply;
import zabra.protocol.quorum.QuorumMessage.Request;
import zabra.protocol.quorum.QuorumMessage.Snap;
import zabra.protocol.quorum.SessionTouch;
import zabra.protocol.snapshot.StateImage;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.tree.DataTree;
import zabra.tree.TreeListener;
import zabra.tree.TreeOptions;
import zabra.tree.acl.Acls;
import zabra.tree.prepare.PrepareOptions;

/** What consensus learns from the port of a member, and what its decisions do to the replica. */
final class ZabAdapterTest {
    private static final PeerOptions DEFAULTS = PeerOptions.defaults(Members.TICK);
    private static final ZabState EMPTY = new ZabState(0, 0, 0, 0);
    private static final Membership SIX =
            Membership.parse(FIVE + "server.6=f:1:2\nversion=100000001");

    private ScriptedVoters voters;
    private Peer peer;

    private void start(PeerOptions options, ZabState onDisk) {
        voters = new ScriptedVoters(options, onDisk);
        peer = voters.harness.peer;
    }

    private void follow(PeerOptions options) {
        start(options, EMPTY);
        voters.lead(1);
    }

    private static PeerOptions working(long bytes) {
        return DEFAULTS.with(new MemoryLimits(3 << 20, bytes, 64 << 20, 1_000, 0, 1_000));
    }

    private static PeerOptions keeper() {
        return DEFAULTS.with(new Extensions.Options(true, List.of()));
    }

    private static Notification knowsSix() {
        return Notification.of(PeerState.LOOKING, 2, Election.NO_DATABASE, 1, 0, SIX.text());
    }

    @Test
    void silentVotersAndALeaderThatCannotBeReachedAreDialedAgain() {
        start(DEFAULTS, EMPTY);
        voters.pass(200);
        assertThat(voters.asked).contains("dial voters");
        voters.elect(1);
        voters.settle();
        voters.asked.clear();
        voters.inbox.dialFailed(3);
        voters.pass(200);
        assertThat(voters.asked).contains("dial 3");
    }

    @Test
    void anElectionDoesNotWaitForUnreachableVoters() {
        start(DEFAULTS, EMPTY);
        voters.followThePeer();
        assertThat(peer.replica().mode()).isEqualTo(ServingMode.PRIMARY);
    }

    @Test
    void aSnapshotThatMakesProgressMayTakeLongerThanInitLimit() {
        start(DEFAULTS, EMPTY);
        voters.offer(1);
        voters.says(new Snap(Zxid.of(1, 1)));
        for (int i = 0; i < 60; i++) {
            voters.pass(400);
            voters.inbox.progress(voters.link);
        }
        assertThat(peer.view().role()).isEqualTo(Role.FOLLOWING);
    }

    @Test
    void aVoterThatWasNeverHeardIsAskedAboutKeepersWrites() {
        follow(keeper());
        assertThat(voters.asked).contains("FOLLOWING to 5");
        voters.inbox.vote(5, Notification.of(PeerState.FOLLOWING, 3, 0, 1, 1, "").withKeeper());
        voters.settle();
        assertThat(peer.extensions().hasKeeperOnAllVoters()).isTrue();

        addSixth();
        assertThat(peer.extensions().hasKeeperOnAllVoters()).isFalse();
        assertThat(voters.asked).contains("FOLLOWING to 6");
    }

    private void addSixth() {
        Slice text = Slice.of(SIX.text().getBytes(StandardCharsets.UTF_8));
        Txn change = new Txn.SetData(OpCode.RECONFIG, "/zookeeper/config", text, -1);
        voters.says(voters.proposal(new LoggedTxn(STRANGER, 1, SIX.version(), 0, change)));
        voters.says(new CommitAndActivate(SIX.version(), 3));
    }

    @Test
    void keepersWritesAreForwarded() {
        follow(keeper());
        voters.connect()
                .request(1, OpCode.REMOVE_RECURSIVE, out -> out.writeString("/a").writeInt(9));
        voters.settle();
        assertThat(voters.last(Request.class).opCode()).isEqualTo(OpCode.REMOVE_RECURSIVE.code());
    }

    @Test
    void aChangeOfTheMembersIsAppliedAlsoWhileOtherTransactionsWait() {
        follow(DEFAULTS);
        voters.harness.auditBehind = true;
        voters.pass(100);
        addSixth();
        assertThat(peer.tree().lastZxid()).isEqualTo(SIX.version());
    }

    @Test
    void heldClientsAreDisconnectedWhenOtherMembersAreInForce() {
        follow(DEFAULTS);
        PeerHarness.Client client = voters.connect();
        voters.end();
        assertThat(client.transport.aborted).isFalse();
        voters.inbox.vote(2, knowsSix());
        voters.settle();
        assertThat(client.transport.aborted).isTrue();
    }

    @Test
    void theMembersInASnapshotCountAsProposed() {
        start(DEFAULTS, EMPTY);
        voters.offer(1);
        DataTree state = state(Zxid.of(1, 2), creation("/a"));
        state.describeEnsemble(SIX.text(), SIX.version(), 0);
        voters.sendState(state);
        Membership five = Membership.parse(FIVE + "version=1");
        assertThat(voters.steps)
                .contains(new DurableStep.Belongs(new Memberships(five, Optional.of(SIX))));
    }

    @Test
    void aRequestThatIsStillOnItsWayIsNotOverwrittenWhenThisServerLeads() {
        follow(DEFAULTS);
        voters.connect().create(1, "/a", "data");
        voters.settle();
        byte[] forwarded = voters.last(Request.class).body().bytes().array();
        byte[] before = forwarded.clone();
        voters.end();
        voters.followThePeer();
        assertThat(voters.harness.journal.latest.zxid()).isEqualTo(Zxid.of(2, 1));
        assertThat(forwarded).isEqualTo(before);
    }

    @Test
    void theNextLeaderLearnsOfEachSessionThatStillHasItsConnection() {
        follow(DEFAULTS);
        PeerHarness.Client held = voters.connect();
        voters.connect().connection.onClosed();
        voters.settle();
        voters.says(new Ping(voters.zxid));
        voters.end();
        voters.lead(2);
        assertThat(voters.last(PingReply.class).touches())
                .extracting(SessionTouch::sessionId)
                .containsExactly(held.sessionId);
    }

    @Test
    void aClientMayWaitForTheFirstLease() {
        start(DEFAULTS, EMPTY);
        voters.offer(1);
        voters.says(new Diff(0));
        voters.establish();
        PeerHarness.Client client = voters.ask();
        voters.pass(200);
        assertThat(client.transport.aborted).isFalse();
    }

    @Test
    void heldClientsAreDisconnectedIfTheMissedTransactionsDoNotFit() {
        follow(working(1 << 20));
        PeerHarness.Client client = voters.connect();
        voters.end();
        voters.offer(2);
        voters.says(new Diff(voters.zxid + 10));
        for (int i = 1; i <= 10; i++) {
            voters.commit(
                    STRANGER,
                    new Txn.SetData(OpCode.SET_DATA, "/", Slice.of(new byte[100_000]), i));
            assertThat(client.transport.aborted && i == 1).isFalse();
        }
        assertThat(voters.harness.warnings)
                .containsExactly("disconnected: this server has missed too many transactions");
    }

    @Test
    void theFirstTransactionOfALeaderIsComparedWithAllThatIsLogged() {
        follow(DEFAULTS);
        LoggedTxn logged = new LoggedTxn(STRANGER, 1, Zxid.of(1, 1), 0, creation("/a"));
        LoggedTxn next = new LoggedTxn(STRANGER, 2, Zxid.of(1, 2), 0, creation("/a/b"));
        DataTree leaders = new DataTree(TreeOptions.DEFAULT);
        leaders.apply(logged, TreeListener.NONE);
        leaders.apply(next, TreeListener.NONE);
        voters.says(voters.proposal(logged));
        voters.end();
        voters.offer(2);
        voters.says(
                new Diff(next.zxid()),
                voters.proposal(
                        new LoggedTxn(
                                STRANGER, 2, next.zxid(), 0, next.txn(), true, leaders.digest())));
        assertThat(peer.view().role()).isEqualTo(Role.FOLLOWING);
    }

    @Test
    void readersHaveNoServerWhileTheTreeIsUnloaded() {
        start(working(2), EMPTY);
        voters.offer(1);
        voters.sendState(state(Zxid.of(1, 1), creation("/a")));
        voters.end();
        voters.pass(Members.TICK - 100);
        voters.offer(2);
        voters.pass(100);
        assertThat(peer.isReadOnly()).isTrue();
        voters.says(new Snap(Zxid.of(2, 1)));
        assertThat(peer.isReadOnly()).isFalse();

        voters.end();
        voters.pass(Members.TICK);
        assertThat(peer.isReadOnly()).isTrue();
    }

    @Test
    void whatIsCommittedIsAppliedBeforeTheTreeIsUnloaded() {
        follow(working(2));
        voters.commit(STRANGER, creation("/a"));
        voters.says(voters.proposal(new LoggedTxn(STRANGER, 1, Zxid.of(1, 2), 0, creation("/b"))));
        voters.inbox.messages(voters.link, List.of(new Commit(voters.zxid)));
        List<Long> applied = new ArrayList<>();
        peer.replica()
                .execute(() -> {
                    peer.replica().member().expectState();
                    applied.add(peer.tree().lastZxid());
                });
        voters.settle();
        assertThat(peer.tree().isUnloaded()).isTrue();
        assertThat(applied).containsExactly(Zxid.of(1, 2));
    }

    @Test
    void aTreeIsUnloadedBeforeAShorterOneIsLoadedIfTwoDoNotFit() {
        start(working(2), EMPTY);
        voters.offer(1);
        voters.says(new Diff(Zxid.of(1, 2)));
        voters.zxid = Zxid.of(1, 0);
        voters.commit(STRANGER, creation("/a"));
        voters.end();
        voters.offer(2);
        peer.replica().member().truncate(0, false);
        assertThat(peer.tree().isUnloaded()).isTrue();
    }

    @Test
    void aServerWithoutDataServesReadersOnceItHasACopy() {
        start(DEFAULTS, new ZabState(-1, 0, 0, 0, true));
        voters.pass(2 * Members.TICK);
        assertThat(peer.isReadOnly()).isFalse();
        voters.offer(1);
        voters.sendState(state(Zxid.of(1, 1), creation("/a")));
        voters.establish();
        voters.end();
        voters.pass(2 * Members.TICK);
        assertThat(peer.isReadOnly()).isTrue();
    }

    @Test
    void aFollowerWithASlowDiskAppliesWhatIsCommittedAndDisconnectsItsClients() {
        follow(DEFAULTS);
        PeerHarness.Client client = voters.connect();
        voters.harness.auditBehind = true;
        voters.pass(100);
        voters.commit(STRANGER, creation("/a"));
        peer.replica().member().diskTooSlow("it hangs");
        assertThat(peer.tree().lastZxid()).isEqualTo(voters.zxid);
        voters.settle();
        assertThat(client.transport.aborted).isTrue();
        assertThat(voters.harness.warnings).isEmpty();
    }

    @Test
    void aLeaderReportsItsSlowDisk() {
        start(DEFAULTS, EMPTY);
        voters.followThePeer();
        peer.replica().member().diskTooSlow("it hangs");
        assertThat(voters.harness.warnings).containsExactly("disk too slow");
    }

    @Test
    void aLeaderThatStopsTakesNoMoreRequestsAndThenDisconnectsItsClients() {
        Members members = Members.three(MemberOptions.DEFAULT);
        Members.One leader = members.leader();
        PeerHarness.Client client = members.connect(leader);
        CompletableFuture<Void> left = leader.harness.peer.leave();
        members.settle();
        assertThat(leader.harness.peer.replica().mode()).isEqualTo(ServingMode.LEAVING);
        members.pass(20);
        assertThat(left).isCompleted();
        assertThat(client.transport.aborted).isTrue();
    }

    @Test
    void aFollowerThatHasLeftHasNoClients() {
        follow(DEFAULTS);
        PeerHarness.Client client = voters.connect();
        peer.replica().member().left();
        voters.settle();
        assertThat(client.transport.aborted).isTrue();
    }

    @Test
    void aSnapshotIsNotFollowedByItsOwnTransactions() {
        start(DEFAULTS, EMPTY);
        voters.offer(1);
        voters.sendState(state(Zxid.of(1, 5), creation("/a")));
        voters.establish();
        voters.end();
        voters.followThePeer();
        voters.link = voters.newLink();
        voters.inbox.accepted(voters.link);
        voters.says(new FollowerInfo(0, LearnerInfo.withRanges(5, 0)), new AckEpoch(0, 0));
        voters.inbox.located(voters.link, -1);
        voters.settle();
        assertThat(voters.asked).contains("snapshot").doesNotContain("history");
    }

    @Test
    void operatorsLearnOfVotersWithoutDataOfOtherMembersAndOfEachRole() {
        start(DEFAULTS, EMPTY);
        Watcher watcher = new Watcher();
        Peer watched =
                new Peer(
                        new DataTree(TreeOptions.DEFAULT),
                        new TreeLock(),
                        new Acls(List.of(), false),
                        DEFAULTS,
                        PrepareOptions.DEFAULT,
                        1,
                        ScriptedVoters.ensemble(EMPTY, voters),
                        new PeerPorts(watcher, new FakeJournal(), watcher, new Random(1), watcher));
        watched.ensemble().vote(2, knowsSix());
        for (long voter = 2; voter <= 6; voter++) {
            PeerState state = voter == 3 ? PeerState.LEADING : PeerState.FOLLOWING;
            watched.ensemble().vote(voter, Notification.of(state, 3, 0, 7, 1, SIX.text()));
        }
        watched.replica().work();
        assertThat(watcher.seen).startsWith("2 has no data").contains("6 voters", "FOLLOWING");
    }

    /** Time stands still, and no snapshot is written. */
    private static final class Watcher implements PeerEvents, Clock, SnapshotPort {
        private final List<String> seen = new ArrayList<>();

        @Override
        public void voted(long sid, boolean hasData) {
            seen.add(sid + (hasData ? " has data" : " has no data"));
        }

        @Override
        public void membershipChanged(Memberships now) {
            seen.add(now.current().voters().size() + " voters");
        }

        @Override
        public void memberChanged(MemberView view, String why) {
            seen.add(view.role().name());
        }

        @Override
        public long wallMillis() {
            return 1_000;
        }

        @Override
        public long monotonicMillis() {
            return 1_000;
        }

        @Override
        public boolean isBusy() {
            return true;
        }

        @Override
        public void save(StateImage image) {}
    }
}
