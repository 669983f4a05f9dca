package zabra.peer.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import zabra.consensus.quorum.Membership;
import zabra.consensus.zab.ZabOptions;
import zabra.consensus.zab.ZabState;
import zabra.peer.FakeJournal;
import zabra.peer.Peer;
import zabra.peer.PeerOptions;
import zabra.peer.ensemble.Ensemble;
import zabra.peer.ensemble.MemberOptions;
import zabra.peer.exchange.ClientHandle;
import zabra.peer.exchange.Mailbox;
import zabra.peer.exchange.OpenStep;
import zabra.peer.exchange.ReplicaMessage;
import zabra.peer.exchange.TreeLock;
import zabra.peer.port.Clock;
import zabra.peer.port.PeerEvents;
import zabra.peer.port.PeerPorts;
import zabra.peer.port.SnapshotPort;
import zabra.peer.tenant.LimitText;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.quorum.SessionTouch;
import zabra.protocol.snapshot.StateImage;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.RequestRecord;
import zabra.protocol.txn.Txn;
import zabra.tree.DataTree;
import zabra.tree.TreeListener;
import zabra.tree.TreeOptions;
import zabra.tree.acl.Acls;
import zabra.tree.prepare.PrepareOptions;
import zabra.tree.session.SessionReporter;

/** What a server remembers about sessions, and when it forgets it. */
final class SessionBookkeepingTest {
    private static final long STORED = 7;
    private static final int TICK = 100;
    private static final int TIMEOUT = 3_000;

    private long millis = -1_000;
    private final List<Long> answered = new ArrayList<>();
    private final Peer peer = start(MemberOptions.DEFAULT);
    private final Mailbox lane = peer.newLane(() -> {}).mailbox();
    private final Sessions sessions = peer.replica().sessions();
    private final PendingSessions pending = sessions.pending();
    private final LeaderSessions leader = sessions.leader();

    /** A member whose tree has a session and a limit. It never runs a turn. */
    private Peer start(MemberOptions clients) {
        DataTree tree = ownTree();
        Clock clock =
                new Clock() {
                    @Override
                    public long wallMillis() {
                        return 1;
                    }

                    @Override
                    public long monotonicMillis() {
                        return millis;
                    }
                };
        PeerEvents events =
                new PeerEvents() {
                    @Override
                    public void sessionOpened(long sessionId, int timeoutMillis) {
                        answered.add(sessionId);
                    }
                };
        return new Peer(
                tree,
                new TreeLock(),
                new Acls(List.of(), false),
                PeerOptions.defaults(TICK),
                PrepareOptions.DEFAULT,
                1,
                ensemble(2, clients),
                new PeerPorts(
                        clock,
                        new FakeJournal(),
                        new NoSnapshots(),
                        new SplittableRandom(1),
                        events));
    }

    private static final class NoSnapshots implements SnapshotPort {
        @Override
        public boolean isBusy() {
            return true;
        }

        @Override
        public void save(StateImage image) {
            throw new AssertionError("no snapshot is due");
        }
    }

    private static Ensemble ensemble(long lastLogged, MemberOptions clients) {
        ZabOptions options =
                ZabOptions.of(1, Membership.parse("server.1=a:1:2\nversion=0"), TICK, 10, 5);
        return new Ensemble(
                options, new ZabState(lastLogged, Math.max(0, lastLogged), 0, 0), null, clients);
    }

    private static DataTree ownTree() {
        DataTree tree = new DataTree(TreeOptions.DEFAULT);
        Slice limit = Slice.of("l path=/a requests=10".getBytes(StandardCharsets.UTF_8));
        Txn limits = new Txn.Create(OpCode.CREATE, LimitText.PATH, limit, Acl.OPEN, false, -1);
        tree.apply(txn(STORED, 1, new Txn.CreateSession(TIMEOUT)), TreeListener.NONE);
        tree.apply(txn(STORED, 2, limits), TreeListener.NONE);
        return tree;
    }

    private static LoggedTxn txn(long sessionId, long zxid, Txn txn) {
        return new LoggedTxn(sessionId, 0, zxid, 0, txn);
    }

    private static void close(Sessions at, long sessionId) {
        at.closed(txn(sessionId, 3, new Txn.CloseSession(List.of())), false);
    }

    private ReplicaMessage.OpenSession open(long sessionId) {
        ClientHandle connection = new ClientHandle(null, lane);
        return new ReplicaMessage.OpenSession(
                connection, 0, TIMEOUT, sessionId, new byte[16], true, false, OpenStep.WHOLE);
    }

    private ClientHandle attach(long sessionId) {
        ReplicaMessage.OpenSession open = open(sessionId);
        sessions.attach(sessionId, false, open);
        return open.connection();
    }

    private void pass(int more) {
        for (int i = 0; i < more; i += TICK) {
            millis += TICK;
            leader.expire(millis, true);
        }
    }

    @Test
    void aServerStartsWithTheSessionsAndLimitsOfItsTree() {
        assertThat(sessions.isAlive(STORED)).isTrue();
        assertThat(peer.limits().current().limits()).hasSize(1);
    }

    @Test
    void onlyTheEndOfItsPresentConnectionDetachesASession() {
        ClientHandle old = attach(STORED);
        ClientHandle next = attach(STORED);
        sessions.detach(old);
        assertThat(sessions.connection(STORED)).isSameAs(next);
        sessions.detach(next);
        assertThat(sessions.connection(STORED)).isNull();
    }

    @Test
    void aForgottenSessionLosesItsConnection() {
        ClientHandle stored = attach(STORED);
        ClientHandle uncreated = attach(STORED + 1);
        sessions.forgetUncreated();
        assertThat(uncreated.isAborted()).isTrue();
        assertThat(stored.isAborted()).isFalse();
    }

    @Test
    void withLocalSessionsTheGlobalOnesThatEndedLastAreRefused() {
        Sessions mixed = start(new MemberOptions(true, true, false)).replica().sessions();
        LongStream.rangeClosed(1, 10_001).forEach(id -> close(mixed, id));
        assertThat(mixed.check(1, this)).isEqualTo(ErrorCode.OK);
        assertThat(mixed.check(2, this)).isEqualTo(ErrorCode.SESSIONEXPIRED);
    }

    // ---- clients that wait

    @Test
    void readersWaitUntilAnEmptyServerHasCopiedItsData() {
        ServingState serving =
                new ServingState(
                        new PeerPorts(null, null, null, null, PeerEvents.NONE),
                        null,
                        TICK,
                        ensemble(-1, new MemberOptions(false, false, true)));
        serving.connect(null, peer.replica().member().requests());
        serving.startReadOnlyTimer();
        serving.time(3_000, 0);
        assertThat(serving.mode()).isEqualTo(ServingMode.IDLE);
        serving.admitted();
        serving.time(6_000, 0);
        assertThat(serving.mode()).isEqualTo(ServingMode.READ_ONLY);
    }

    @Test
    void aSessionThatIsBeingCreatedOutlivesAComparisonWithTheTree() {
        attach(1);
        pending.awaitCreation(1, open(0));
        pending.creating(1, TIMEOUT);
        sessions.matchTree();
        assertThat(sessions.isAlive(1)).isTrue();
        assertThat(pending.isOpening(1)).isTrue();
    }

    @Test
    void aClientThatAwaitsItsMoveIsAnsweredByThatMove() {
        ReplicaMessage.OpenSession open = open(STORED);
        open.connection().setOwnerSince(5, true);
        pending.awaitMove(open);
        pending.applied(STORED, 4);
        assertThat(answered).isEmpty();
        pending.applied(STORED, 5);
        assertThat(answered).containsExactly(STORED);
    }

    @Test
    void nothingOfAClosedSessionIsKept() {
        pending.awaitMove(open(STORED));
        leader.raisesTimeout(STORED, 2 * TIMEOUT);
        close(sessions, STORED);
        sessions.created(txn(STORED, 4, new Txn.CreateSession(TIMEOUT)), TIMEOUT);
        assertThat(answered).isEmpty();
        assertThat(leader.raisesTimeout(STORED, TIMEOUT)).isFalse();
    }

    @Test
    void nothingOfDisconnectedClientsIsKept() {
        ReplicaMessage.OpenSession fresh = open(0);
        attach(STORED);
        pending.awaitMove(open(STORED));
        pending.awaitCreation(1, fresh);
        pending.creating(1, TIMEOUT);
        sessions.disconnectAll();
        assertThat(fresh.connection().isAborted()).isTrue();
        assertThat(sessions.connection(STORED)).isNull();
        assertThat(pending.creating()).isEmpty();
        pending.applied(1, 3);
        pending.applied(STORED, 4);
        assertThat(answered).isEmpty();
    }

    @Test
    void aConnectionIsClosedForALaterOneOnlyWhileItWaits() {
        ReplicaMessage.OpenSession first = open(STORED);
        pending.revalidate(first);
        pending.revalidate(pending.takeRevalidating().getFirst());
        pending.revalidated(STORED);
        pending.revalidate(open(STORED));
        assertThat(first.connection().isAborted()).isFalse();
    }

    // ---- on a leader

    @Test
    void aLeaderForgetsWhatItDecidedInAnEarlierEpoch() {
        SessionReporter learner = leader.learner(2);
        leader.raisesTimeout(STORED, 2 * TIMEOUT);
        pass(TIMEOUT + TICK);
        assertThat(sessions.isAlive(STORED)).isFalse();
        leader.end();
        List<Long> closed = new ArrayList<>();
        leader.closeExpired(millis, closed::add);
        assertThat(closed).isEmpty();
        assertThat(sessions.isAlive(STORED)).isTrue();
        assertThat(leader.raisesTimeout(STORED, TIMEOUT)).isFalse();
        assertThat(leader.learner(2)).isNotSameAs(learner);
    }

    @Test
    void aLongerTimeoutIsCommittedByItsOwnMove() {
        leader.raisesTimeout(STORED, 2 * TIMEOUT);
        leader.moveProposed(STORED, 5);
        leader.moveApplied(STORED, 4);
        assertThat(leader.raisesTimeout(STORED, TIMEOUT)).isTrue();
        leader.moveApplied(STORED, 5);
        assertThat(leader.raisesTimeout(STORED, TIMEOUT)).isFalse();
    }

    @Test
    void serverZeroKeepsItsSessionsWhenItReconnects() {
        SessionReporter learner = leader.learner(0);
        leader.learnerLost(0);
        assertThat(leader.learner(0)).isSameAs(learner);
    }

    @Test
    void aNewSessionBelongsToItsLearnerAndExpiresIfThatNeverReports() {
        RequestRecord body = OwnWrites.createSessionBody(TIMEOUT);
        leader.openedAt(
                leader.learner(2),
                new QuorumMessage.Request(1, 0, OpCode.CREATE_SESSION.code(), body, null));
        assertThat(sessions.check(1, leader.learner(3))).isEqualTo(ErrorCode.SESSIONMOVED);
        pass(TIMEOUT + TICK);
        assertThat(sessions.isAlive(1)).isFalse();
    }

    @Test
    void aLeaderWithoutRoomForAMoveUsesNoAllowance() {
        leader.begin();
        for (int i = 0; i < 5 * TIMEOUT; i += TICK) {
            sessions.extend(STORED);
            millis += TICK;
            leader.expire(millis, false);
        }
        assertThat(sessions.isAlive(STORED)).isTrue();
    }

    @Test
    void withoutALeaseAllTimeCountsAgainstTheAllowance() {
        leader.begin();
        for (int i = 0; i < 2 * (TIMEOUT + TICK); i += TICK) {
            sessions.extend(STORED);
            millis += TICK;
            leader.beforeLeaseRenewal(true);
            leader.expire(millis, true);
        }
        assertThat(sessions.isAlive(STORED)).isFalse();
    }

    // ---- on a learner

    @Test
    void aNewLeaderIsToldOnceOfAllSessionsThatWereHeardWithinTheirTimeout() {
        SessionReports reports = sessions.reports();
        attach(1);
        millis += TIMEOUT;
        attach(2);
        millis += TICK;
        assertThat(reports.take(true)).hasSize(2);
        assertThat(reports.take(true)).isEmpty();
        reports.reportAll();
        assertThat(reports.take(true)).containsExactly(new SessionTouch(2, TIMEOUT));
        assertThat(reports.take(true)).isEmpty();
    }

    @Test
    void theLastRequestsOfAClosedConnectionAreReportedOnce() {
        ClientHandle connection = attach(STORED);
        sessions.reports().addLeaving(STORED);
        sessions.detach(connection);
        assertThat(sessions.reports().take(true))
                .containsExactly(new SessionTouch(STORED, TIMEOUT));
        assertThat(sessions.reports().take(true)).isEmpty();
    }

    @Test
    void onlyZabraIsToldThatAClientGotNoAnswer() {
        sessions.reports().take(true);
        sessions.extend(STORED);
        assertThat(sessions.reports().take(true)).containsExactly(SessionTouch.unanswered(STORED));
        assertThat(sessions.reports().take(true)).isEmpty();
        sessions.extend(STORED);
        assertThat(sessions.reports().take(false))
                .containsExactly(new SessionTouch(STORED, TIMEOUT));
    }

    @Test
    void theEndOfASessionClosesTheConnectionsThatStillLogIn() {
        ReplicaMessage.OpenSession waiting = open(STORED);
        ReplicaMessage.OpenSession gone = open(STORED);
        sessions.awaitLogin(waiting, false);
        sessions.awaitLogin(gone, false);
        sessions.detach(gone.connection());

        sessions.closed(new LoggedTxn(STORED, 1, 9, 0, new Txn.CloseSession(List.of())), true);

        assertThat(waiting.connection().isAborted()).isTrue();
        assertThat(gone.connection().isAborted()).isFalse();
    }

    @Test
    void clientsThatWaitForTheLeaderAreReportedWhileTheyAreConnected() {
        ReplicaMessage.OpenSession returning = open(STORED);
        pending.revalidate(returning);
        pending.awaitCreation(2, open(0));
        SessionTouch created = new SessionTouch(2, TIMEOUT);
        for (int i = 0; i < 2; i++) {
            assertThat(sessions.reports().take(true))
                    .containsExactly(created, new SessionTouch(STORED, TIMEOUT));
        }
        returning.connection().setGone();
        assertThat(sessions.reports().take(true)).containsExactly(created);
    }
}
