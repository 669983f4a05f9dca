package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.peer.ScriptedLeader.STRANGER;
import static zabra.peer.ScriptedLeader.creation;
import static zabra.peer.ScriptedLeader.state;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import zabra.consensus.election.Standing;
import zabra.consensus.quorum.Membership;
import zabra.consensus.quorum.Memberships;
import zabra.consensus.zab.Role;
import zabra.consensus.zab.ZabOptions;
import zabra.consensus.zab.ZabState;
import zabra.peer.durable.DurableStep;
import zabra.peer.ensemble.Ensemble;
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
import zabra.protocol.ConnectRequest;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.LeaderPreference;
import zabra.protocol.quorum.LearnerInfo;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.PeerState;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.quorum.QuorumMessage.Ack;
import zabra.protocol.quorum.QuorumMessage.AckEpoch;
import zabra.protocol.quorum.QuorumMessage.Commit;
import zabra.protocol.quorum.QuorumMessage.CommitAndActivate;
import zabra.protocol.quorum.QuorumMessage.Diff;
import zabra.protocol.quorum.QuorumMessage.FollowerInfo;
import zabra.protocol.quorum.QuorumMessage.Heartbeats;
import zabra.protocol.quorum.QuorumMessage.NewLeader;
import zabra.protocol.quorum.QuorumMessage.Ping;
import zabra.protocol.quorum.QuorumMessage.PingReply;
import zabra.protocol.quorum.QuorumMessage.Request;
import zabra.protocol.quorum.QuorumMessage.Snap;
import zabra.protocol.quorum.QuorumMessage.Trunc;
import zabra.protocol.quorum.QuorumMessage.UpToDate;
import zabra.protocol.quorum.SessionTouch;
import zabra.protocol.snapshot.StateImage;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.PastDigest;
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
    private static final String FIVE =
            "server.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2\nserver.4=d:1:2\nserver.5=e:1:2\n";

    /** Server 5 never votes. */
    private static final ZabOptions OF_FIVE =
            ScriptedLeader.options(FIVE + "version=1").withReconfiguration();

    private static final MemberOptions READ_ONLY_ALLOWED = new MemberOptions(false, false, true);
    private static final Membership SIX =
            Membership.parse(FIVE + "server.6=f:1:2\nversion=100000001");

    private ScriptedLeader leader;
    private Peer peer;

    private void start(PeerOptions options, ZabState onDisk) {
        leader = new ScriptedLeader(options, onDisk, OF_FIVE, READ_ONLY_ALLOWED);
        peer = leader.follower.peer;
    }

    private void follow(PeerOptions options) {
        start(options, EMPTY);
        leader.lead(1, true);
    }

    /** The servers 2 and 4 elect the peer, and join it in that epoch. */
    private void electThePeer(int epoch) {
        long last = peer.tree().lastZxid();
        leader.inbox.reachable(3, false);
        leader.inbox.reachable(5, false);
        Notification vote = Notification.of(PeerState.LOOKING, 1, last, 9, epoch - 1, "");
        leader.inbox.vote(2, vote);
        leader.inbox.vote(4, vote);
        List<FakeLink> links = List.of(accept(2, epoch - 1), accept(4, epoch - 1));
        links.forEach(link -> receive(link, new AckEpoch(last, epoch - 1)));
        links.forEach(link -> receive(link, new Ack(Zxid.of(epoch, 0))));
    }

    private FakeLink accept(long sid, long acceptedEpoch) {
        FakeLink link = new FakeLink();
        leader.inbox.accepted(link);
        receive(
                link,
                new FollowerInfo(
                        acceptedEpoch,
                        LearnerInfo.ofZabra(sid, 0, false, LeaderPreference.NORMAL)));
        return link;
    }

    private void receive(FakeLink link, QuorumMessage message) {
        leader.inbox.messages(link, List.of(message));
        leader.settle();
    }

    private static PeerOptions working(long bytes) {
        return DEFAULTS.with(new MemoryLimits(3 << 20, bytes, 64 << 20, 1_000, 0, 1_000));
    }

    private static PeerOptions keeper() {
        return DEFAULTS.with(new Extensions.Options(true, List.of()));
    }

    private static Notification knowsSix() {
        return Notification.of(PeerState.LOOKING, 2, Standing.NO_DATABASE, 1, 0, SIX.text());
    }

    @Test
    void silentVotersAndALeaderThatCannotBeReachedAreDialedAgain() {
        start(DEFAULTS, EMPTY);
        leader.pass(200);
        assertThat(leader.asked).contains("dial voters");
        leader.elect(1);
        leader.settle();
        leader.asked.clear();
        leader.inbox.dialFailed(3);
        leader.pass(200);
        assertThat(leader.asked).contains("dial 3");
    }

    @Test
    void anElectionDoesNotWaitForUnreachableVoters() {
        start(DEFAULTS, EMPTY);
        electThePeer(1);
        assertThat(peer.replica().mode()).isEqualTo(ServingMode.PRIMARY);
    }

    @Test
    void aSnapshotThatMakesProgressMayTakeLongerThanInitLimit() {
        start(DEFAULTS, EMPTY);
        leader.offer(1, true);
        leader.says(new Snap(Zxid.of(1, 1)));
        for (int i = 0; i < 60; i++) {
            leader.pass(400);
            leader.inbox.progress(leader.link);
        }
        assertThat(peer.view().role()).isEqualTo(Role.FOLLOWING);
    }

    @Test
    void aVoterThatWasNeverHeardIsAskedAboutKeepersWrites() {
        follow(keeper());
        assertThat(leader.asked).contains("FOLLOWING to 5");
        leader.inbox.vote(5, Notification.of(PeerState.FOLLOWING, 3, 0, 1, 1, "").withKeeper());
        leader.settle();
        assertThat(peer.extensions().hasKeeperOnAllVoters()).isTrue();

        addSixth();
        assertThat(peer.extensions().hasKeeperOnAllVoters()).isFalse();
        assertThat(leader.asked).contains("FOLLOWING to 6");
    }

    private void addSixth() {
        Slice text = Slice.of(SIX.text().getBytes(StandardCharsets.UTF_8));
        Txn change = new Txn.SetData(OpCode.RECONFIG, "/zookeeper/config", text, -1);
        leader.propose(new LoggedTxn(STRANGER, 1, SIX.version(), 0, change));
        leader.says(new CommitAndActivate(SIX.version(), 3));
    }

    @Test
    void keepersWritesAreForwarded() {
        follow(keeper());
        leader.connect()
                .request(1, OpCode.REMOVE_RECURSIVE, out -> out.writeString("/a").writeInt(9));
        leader.settle();
        assertThat(leader.link.last(Request.class).opCode())
                .isEqualTo(OpCode.REMOVE_RECURSIVE.code());
    }

    @Test
    void aChangeOfTheMembersIsAppliedAlsoWhileOtherTransactionsWait() {
        follow(DEFAULTS);
        leader.follower.auditBehind = true;
        leader.pass(100);
        addSixth();
        assertThat(peer.tree().lastZxid()).isEqualTo(SIX.version());
    }

    @Test
    void heldClientsAreDisconnectedWhenOtherMembersAreInForce() {
        follow(DEFAULTS);
        PeerHarness.Client client = leader.connect();
        leader.end();
        assertThat(client.transport.aborted).isFalse();
        leader.inbox.vote(2, knowsSix());
        leader.settle();
        assertThat(client.transport.aborted).isTrue();
    }

    @Test
    void theMembersInASnapshotCountAsProposed() {
        start(DEFAULTS, EMPTY);
        leader.offer(1, true);
        DataTree state = state(Zxid.of(1, 2), creation("/a"));
        state.describeEnsemble(SIX.text(), SIX.version(), 0);
        leader.sendState(state);
        Membership five = Membership.parse(FIVE + "version=1");
        assertThat(leader.steps)
                .contains(new DurableStep.Belongs(new Memberships(five, Optional.of(SIX))));
    }

    @Test
    void aRequestThatIsStillOnItsWayIsNotOverwrittenWhenThisServerLeads() {
        follow(DEFAULTS);
        leader.connect().create(1, "/a", "data");
        leader.settle();
        byte[] forwarded = leader.link.last(Request.class).body().bytes().array();
        byte[] before = forwarded.clone();
        leader.end();
        electThePeer(2);
        assertThat(leader.follower.journal.latest.zxid()).isEqualTo(Zxid.of(2, 1));
        assertThat(forwarded).isEqualTo(before);
    }

    @Test
    void theNextLeaderLearnsOfEachSessionThatStillHasItsConnection() {
        follow(DEFAULTS);
        PeerHarness.Client held = leader.connect();
        leader.connect().connection.onClosed();
        leader.settle();
        leader.says(new Ping(leader.zxid));
        leader.end();
        leader.lead(2, true);
        assertThat(leader.link.last(PingReply.class).touches())
                .extracting(SessionTouch::sessionId)
                .containsExactly(held.sessionId);
    }

    @Test
    void aClientMayWaitForTheFirstLease() {
        start(DEFAULTS, EMPTY);
        leader.offer(1, true);
        leader.says(new Diff(0), new NewLeader(1, null));
        leader.zxid = Zxid.of(1, 0);
        leader.says(new Heartbeats(100), new UpToDate());
        PeerHarness.Client client = leader.ask();
        leader.pass(200);
        assertThat(client.transport.aborted).isFalse();
    }

    @Test
    void heldClientsAreDisconnectedIfTheMissedTransactionsDoNotFit() {
        follow(working(1 << 20));
        PeerHarness.Client client = leader.connect();
        leader.end();
        leader.offer(2, true);
        leader.says(new Diff(leader.zxid + 10));
        for (int i = 1; i <= 10; i++) {
            leader.commit(
                    STRANGER,
                    0,
                    new Txn.SetData(OpCode.SET_DATA, "/", Slice.of(new byte[100_000]), i));
            assertThat(client.transport.aborted && i == 1).isFalse();
        }
        assertThat(leader.follower.warnings)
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
        leader.propose(logged);
        leader.end();
        leader.offer(2, true);
        leader.says(
                new Diff(next.zxid()),
                leader.proposal(
                        new LoggedTxn(
                                STRANGER, 2, next.zxid(), 0, next.txn(), true, leaders.digest())));
        assertThat(peer.view().role()).isEqualTo(Role.FOLLOWING);
    }

    @Test
    void readersHaveNoServerWhileTheTreeIsUnloaded() {
        start(working(2), EMPTY);
        leader.offer(1, true);
        leader.sendState(state(Zxid.of(1, 1), creation("/a")));
        leader.end();
        leader.pass(Members.TICK - 100);
        leader.offer(2, true);
        leader.pass(100);
        assertThat(peer.isReadOnly()).isTrue();
        leader.says(new Snap(Zxid.of(2, 1)));
        assertThat(peer.isReadOnly()).isFalse();

        leader.end();
        leader.pass(Members.TICK);
        assertThat(peer.isReadOnly()).isTrue();
    }

    @Test
    void readersHaveNoServerOnceASnapshotReplacesTheTree() {
        start(DEFAULTS, EMPTY);
        leader.pass(Members.TICK - 100);
        leader.offer(1, true);
        leader.pass(200);
        assertThat(peer.isReadOnly()).isTrue();
        leader.sendState(state(Zxid.of(1, 1), creation("/a")));
        assertThat(peer.isReadOnly()).isFalse();
    }

    @Test
    void aTurnSendsWhatItHasQueued() {
        follow(DEFAULTS);
        leader.connect().create(1, "/a", "");
        peer.replica().work();
        assertThat(leader.received).hasSize(1);
        assertThat(leader.unflushed).isZero();
    }

    @Test
    void whatIsCommittedIsAppliedBeforeTheTreeIsUnloaded() {
        follow(working(2));
        leader.commit(STRANGER, 0, creation("/a"));
        leader.propose(new LoggedTxn(STRANGER, 1, Zxid.of(1, 2), 0, creation("/b")));
        leader.inbox.messages(leader.link, List.of(new Commit(leader.zxid)));
        List<Long> applied = new ArrayList<>();
        peer.replica()
                .execute(() -> {
                    peer.replica().member().expectState();
                    applied.add(peer.tree().lastZxid());
                });
        leader.settle();
        assertThat(peer.tree().isUnloaded()).isTrue();
        assertThat(applied).containsExactly(Zxid.of(1, 2));
    }

    @Test
    void aTreeIsUnloadedBeforeAShorterOneIsLoadedIfTwoDoNotFit() {
        start(working(2), EMPTY);
        leader.offer(1, true);
        leader.says(new Diff(Zxid.of(1, 2)));
        leader.zxid = Zxid.of(1, 0);
        leader.commit(STRANGER, 0, creation("/a"));
        leader.end();
        leader.offer(2, true);
        peer.replica().member().truncate(0, false);
        assertThat(peer.tree().isUnloaded()).isTrue();
    }

    @Test
    void aWaitingClientIsSentAwayIfWhatItHasSeenIsTruncatedMeanwhile() {
        start(DEFAULTS, EMPTY);
        leader.offer(1, true);
        leader.says(new Diff(Zxid.of(1, 3)));
        leader.zxid = Zxid.of(1, 0);
        leader.commit(STRANGER, 0, creation("/a"));
        leader.commit(STRANGER, 0, creation("/b"));
        long seen = leader.zxid;
        leader.end();
        PeerHarness.Client client = leader.follower.new Client();
        client.send(
                PeerHarness.connectFrame(
                        new ConnectRequest(0, seen, 30_000, 0, new byte[16], true, false)));
        leader.offer(2, true);
        leader.says(new Trunc(seen - 1));
        assertThat(client.transport.closed).isFalse();
        leader.establish(true);
        assertThat(client.transport.aborted).isTrue();
        assertThat(leader.follower.told).anyMatch(line -> line.contains("saw " + seen));
    }

    @Test
    void aServerWithoutDataServesReadersOnceItHasACopy() {
        start(DEFAULTS, new ZabState(-1, 0, 0, 0));
        leader.pass(2 * Members.TICK);
        assertThat(peer.isReadOnly()).isFalse();
        leader.offer(1, true);
        leader.sendState(state(Zxid.of(1, 1), creation("/a")));
        leader.establish(true);
        leader.end();
        leader.pass(2 * Members.TICK);
        assertThat(peer.isReadOnly()).isTrue();
    }

    @Test
    void aFollowerWithASlowDiskAppliesWhatIsCommittedAndDisconnectsItsClients() {
        follow(DEFAULTS);
        PeerHarness.Client client = leader.connect();
        leader.follower.auditBehind = true;
        leader.pass(100);
        leader.commit(STRANGER, 0, creation("/a"));
        peer.replica().member().diskTooSlow("it hangs");
        assertThat(peer.tree().lastZxid()).isEqualTo(leader.zxid);
        leader.settle();
        assertThat(client.transport.aborted).isTrue();
        assertThat(leader.follower.warnings).isEmpty();
    }

    @Test
    void aLeaderReportsItsSlowDisk() {
        start(DEFAULTS, EMPTY);
        electThePeer(1);
        peer.replica().member().diskTooSlow("it hangs");
        assertThat(leader.follower.warnings).containsExactly("disk too slow");
    }

    @Test
    void aLeaderThatStopsTakesNoMoreRequestsAndThenDisconnectsItsClients() {
        Members members = Members.three(MemberOptions.DEFAULT);
        Peer stopping = members.leader().harness.peer;
        PeerHarness.Client client = members.connect(members.leader());
        CompletableFuture<Void> left = stopping.leave();
        members.settle();
        assertThat(stopping.replica().mode()).isEqualTo(ServingMode.LEAVING);
        members.pass(20);
        assertThat(left).isCompleted();
        assertThat(client.transport.aborted).isTrue();
    }

    @Test
    void aFollowerThatHasLeftHasNoClients() {
        follow(DEFAULTS);
        PeerHarness.Client client = leader.connect();
        peer.replica().member().left();
        leader.settle();
        assertThat(client.transport.aborted).isTrue();
    }

    @Test
    void aSnapshotIsNotFollowedByItsOwnTransactions() {
        start(DEFAULTS, EMPTY);
        leader.offer(1, true);
        leader.sendState(state(Zxid.of(1, 5), creation("/a")));
        leader.establish(true);
        leader.end();
        electThePeer(2);
        FakeLink empty = accept(5, 0);
        receive(empty, new AckEpoch(0, 0));
        leader.inbox.located(empty, -1, PastDigest.UNKNOWN);
        leader.settle();
        assertThat(empty.transfers).containsExactly("snapshot");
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
                        new Ensemble(OF_FIVE, EMPTY, leader, READ_ONLY_ALLOWED),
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
