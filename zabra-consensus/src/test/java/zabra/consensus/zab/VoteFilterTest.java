package zabra.consensus.zab;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.consensus.zab.Recorder.offer;
import static zabra.consensus.zab.Recorder.z;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import zabra.consensus.election.Standing;
import zabra.consensus.zab.Recorder.RecordedLink;
import zabra.protocol.quorum.Exclusion;
import zabra.protocol.quorum.HistoryEnd;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.PeerState;
import zabra.protocol.quorum.QuorumMessage.Diff;
import zabra.protocol.quorum.QuorumMessage.NewLeader;
import zabra.protocol.quorum.QuorumMessage.Snap;
import zabra.protocol.quorum.QuorumMessage.Trunc;
import zabra.protocol.quorum.QuorumMessage.UpToDate;

/** Which votes an election counts, and when a server abstains. */
final class VoteFilterTest {
    private static final long LAST = z(3, 9);
    private static final long SHORTER = z(3, 8);

    private Recorder server = started(1, new ZabState(LAST, LAST, 3, 3));

    private static Recorder started(long sid, ZabState state) {
        Recorder started = new Recorder(sid, state);
        started.zab.start();
        return started;
    }

    private void vote(long from, PeerState state, long leader, long zxid, long epoch) {
        long round = server.lastVote.electionEpoch();
        server.zab.onVote(from, Notification.of(state, leader, zxid, round, epoch, ""));
    }

    /** The two other voters say that this one leads. */
    private void hearOf(long leader, long zxid, long epoch) {
        vote(5 - leader, PeerState.FOLLOWING, leader, zxid, epoch);
        vote(leader, PeerState.LEADING, leader, zxid, epoch);
    }

    private void refuse(long leader) {
        hearOf(leader, SHORTER, 3);
        server.dialed(leader).says(offer(3), new Trunc(SHORTER));
        assertThat(server.zab.lookingBecause()).contains("is behind this server");
    }

    @Test
    void aLeaderOfAnEarlierEpochIsIgnoredAndReportedOnceAfterSyncLimit() {
        for (int i = 0; i < Recorder.SYNC_LIMIT; i++) {
            hearOf(3, 0, 1);
            server.pass(Recorder.TICK);
        }
        assertThat(server.asked()).isEmpty();
        hearOf(3, 0, 1);
        hearOf(3, 0, 1);
        assertThat(server.asked())
                .containsExactly("refused 3: it is in epoch 1, and this server was in epoch 3");
    }

    @Test
    void aLeaderOfAnEarlierEpochWithoutAQuorumIsNotReported() {
        hearOf(3, 0, 2);
        server.pass(Recorder.SYNC_LIMIT * Recorder.TICK);
        vote(2, PeerState.LOOKING, 2, 0, 2);
        vote(3, PeerState.LEADING, 3, 0, 2);
        assertThat(server.asked()).isEmpty();
    }

    @Test
    void theSameServerCountsAtOnceWhenItsDataIsBack() {
        for (int i = 0; i < 200; i++) {
            hearOf(3, 0, 1);
            server.pass(Recorder.TICK);
        }
        server.zab.onReachable(2, false);
        vote(3, PeerState.LOOKING, 3, LAST, 3);
        assertThat(server.zab.leader()).isEqualTo(3);
    }

    @Test
    void anIgnoredLeaderIsAskedAgainEveryTwoSeconds() {
        for (int i = 0; i < 20; i++) {
            hearOf(3, 0, 1);
            server.forget();
            server.passStepwise(2_000);
            assertThat(server.votes()).contains("3 LOOKING 1");
        }
    }

    @Test
    void anObserverAdoptsNoVoteOfAnEarlierEpoch() {
        server = started(4, new ZabState(LAST, LAST, 3, 3));
        for (long voter = 1; voter <= 3; voter++) {
            vote(voter, PeerState.LOOKING, 3, 0, 1);
        }
        assertThat(server.zab.role()).isEqualTo(Role.LOOKING);
    }

    @Test
    void aRefusedHistoryIsTriedAfterATickAndThenOnceInEachInitLimit() {
        refuse(3);
        hearOf(3, SHORTER, 3);
        assertThat(server.zab.role()).isEqualTo(Role.LOOKING);
        assertThat(server.asked()).noneMatch(line -> line.startsWith("refused"));

        server.pass(Recorder.TICK);
        refuse(3);
        assertThat(server.asked()).anyMatch(line -> line.startsWith("refused 3"));
        for (int i = 0; i < 3; i++) {
            server.pass(Recorder.INIT_LIMIT * Recorder.TICK - 1);
            hearOf(3, SHORTER, 3);
            assertThat(server.zab.role()).isEqualTo(Role.LOOKING);
            server.pass(1);
            refuse(3);
        }
        assertThat(server.asked()).noneMatch(line -> line.startsWith("refused"));
    }

    @ParameterizedTest
    @CsvSource({"8, 3, false", "8, 4, false", "9, 3, true", "10, 4, true"})
    void aRefusalHoldsOnlyForTheRefusedHistory(int counter, long epoch, boolean counts) {
        refuse(3);
        server.zab.onReachable(2, false);
        vote(3, PeerState.LOOKING, 3, z(3, counter), epoch);
        assertThat(server.zab.leader()).isEqualTo(counts ? 3 : -1);
    }

    /** Otherwise this server would elect them in turns, and they would never elect each other. */
    @Test
    void aRefusalHoldsForEveryLeaderThatWasRefused() {
        refuse(3);
        refuse(2);
        hearOf(3, SHORTER, 3);
        assertThat(server.zab.role()).isEqualTo(Role.LOOKING);
    }

    @Test
    void anEstablishedEpochEndsAllRefusals() {
        refuse(3);
        hearOf(2, LAST, 3);
        server.dialed(2).says(offer(3), new Diff(LAST));
        RecordedLink link = server.dialed(2);
        link.says(offer(3), new Snap(LAST));
        server.zab.onSnapshotReceived(link, Optional.empty());
        server.zab.onSnapshotInstalled(LAST);
        link.says(new NewLeader(3, null), new UpToDate());
        server.zab.onClosed(link);

        hearOf(3, SHORTER, 3);
        assertThat(server.zab.leader()).isEqualTo(3);
    }

    @Test
    void aRestoredServerAbstainsUntilItHearsAQuorumThatItDoesNotExclude() {
        long restored = z(2_000, 7);
        var exclusion =
                new Exclusion(new HistoryEnd(2_000, restored), new HistoryEnd(3, LAST), 2_000);
        server = started(1, state(restored, 2_000, Optional.of(exclusion), Optional.empty()));
        vote(3, PeerState.LOOKING, 3, LAST + 1, 3);
        assertThat(server.lastVote.zxid()).isEqualTo(Standing.NO_DATABASE);

        vote(2, PeerState.LOOKING, 2, LAST, 3);
        assertThat(server.lastVote.zxid()).isEqualTo(restored);
    }

    @ParameterizedTest
    @EnumSource(names = {"EMPTY", "DAMAGED", "WITHOUT_LOG"})
    void aDamagedServerDoesNotGoOnBesideEmptyOnes(Abstention why) {
        server = started(1, state(-1, 0, Optional.empty(), Optional.of(why)));
        assertThat(server.lastVote.zxid()).isEqualTo(Standing.NO_DATABASE);
        assertThat(server.lastVote.peerEpoch()).isEqualTo(why == Abstention.EMPTY ? 0 : 1);

        for (long other : new long[] {2, 3, 2, 3}) {
            vote(other, PeerState.LOOKING, other, Standing.NO_DATABASE, 0);
        }
        assertThat(server.asked().contains("admit")).isEqualTo(why != Abstention.DAMAGED);
    }

    private static ZabState state(
            long last, long epoch, Optional<Exclusion> exclusion, Optional<Abstention> why) {
        return new ZabState(
                last,
                Math.max(0, last),
                epoch,
                epoch,
                Autocreate.TRUE,
                Optional.empty(),
                exclusion,
                why,
                0);
    }
}
