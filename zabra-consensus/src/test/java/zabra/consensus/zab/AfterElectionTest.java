package zabra.consensus.zab;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.consensus.zab.Recorder.changing;
import static zabra.consensus.zab.Recorder.txn;
import static zabra.consensus.zab.Recorder.voters;
import static zabra.consensus.zab.Recorder.z;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.consensus.zab.Recorder.RecordedLink;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.PeerState;

/** Server 3 is elected, or others think so, and no epoch begins. */
final class AfterElectionTest {
    private static final ZabState STATE = new ZabState(z(1, 2), z(1, 2), 1, 1);

    private Recorder server = new Recorder(3, STATE);

    private void vote(long from, PeerState state, long leader, long round, long epoch) {
        server.zab.onVote(from, Notification.of(state, leader, z(1, 2), round, epoch, ""));
    }

    @ParameterizedTest
    @CsvSource({"1, 1, LOOKING", "0, 2, LOOKING", "0, 1, LEADING"})
    void itGivesUpIfTheOthersFollowAnotherLeaderOfThisRoundOrALaterEpoch(
            long round, long epoch, Role then) {
        server.lead(z(1, 2), 1);
        server.asked();
        vote(1, PeerState.FOLLOWING, 2, round, epoch);
        vote(2, PeerState.LEADING, 2, round, epoch);
        assertThat(server.asked().contains("role LOOKING")).isEqualTo(then == Role.LOOKING);
    }

    @Test
    void itGivesUpIfOneVotesForAnotherAndTheOtherIsUnreachable() {
        server.lead(z(1, 2), 1);
        server.zab.onReachable(1, false);
        vote(2, PeerState.LOOKING, 2, 1, 1);
        assertThat(server.zab.lookingBecause())
                .isEqualTo("the other voters have chosen another leader");
    }

    @Test
    void itGivesUpAfterATickIfAVoterHasChosenAnother() {
        server.lead(z(1, 2), 1);
        vote(2, PeerState.LOOKING, 2, 1, 1);
        server.passStepwise(Recorder.TICK);
        assertThat(server.zab.lookingBecause()).startsWith("no progress for 1000 ms");
    }

    @Test
    void aVoterInTheSameRoundMayStillCome() {
        server.lead(z(1, 2), 1);
        vote(1, PeerState.LOOKING, 3, 1, 1);
        server.passStepwise(2 * Recorder.TICK);
        assertThat(server.zab.role()).isEqualTo(Role.LEADING);
    }

    @Test
    void afterATickAVoterInALaterRoundEndsTheWaitAtOnce() {
        server.lead(z(1, 2), 1);
        server.passStepwise(Recorder.TICK);
        vote(1, PeerState.LOOKING, 1, 2, 1);
        server.pass(1);
        assertThat(server.zab.lookingBecause()).startsWith("no progress for 1001 ms");
    }

    @Test
    void aVoterThatHasConnectedAfterAllIsNotMissed() {
        server.lead(z(1, 2), 1);
        vote(1, PeerState.LOOKING, 1, 2, 1);
        server.zab.onClosed(server.connect(1, 1, true));
        server.passStepwise(2 * Recorder.TICK);
        assertThat(server.zab.role()).isEqualTo(Role.LEADING);
    }

    @Test
    void itWithdrawsWhenAQuorumIsAliveAndDoesNotConnect() {
        server.lead(z(1, 2), 1);
        server.zab.onReachable(1, false);
        server.passStepwise(Recorder.SYNC_LIMIT * Recorder.TICK);
        assertThat(server.zab.lookingBecause())
                .contains("for 5000 ms, in state DISCOVERING", "lets another one lead");
        assertThat(server.lastVote.zxid()).isNegative();
    }

    @Test
    void itDoesNotWithdrawWhenItsVotersHaveCrashed() {
        server.lead(z(1, 2), 1);
        server.zab.onReachable(1, false);
        server.zab.onReachable(2, false);
        server.passStepwise(Recorder.SYNC_LIMIT * Recorder.TICK);
        assertThat(server.zab.lookingBecause()).endsWith("for 5000 ms, in state DISCOVERING");
        assertThat(server.lastVote.zxid()).isEqualTo(z(1, 2));
    }

    /** With five voters, one vote elects nobody. */
    @ParameterizedTest
    @CsvSource({
        "FOLLOWING, 3, 1, true",
        "FOLLOWING, 3, 0, false",
        "FOLLOWING, 1, 1, false",
        "LOOKING,   3, 1, false"
    })
    void itWithdrawsIfAVoterFollowsItForTwoTicksAndItHearsNoQuorum(
            PeerState state, long leader, long round, boolean withdraws) {
        server = new Recorder(3, STATE, changing(voters(1, 1, 2, 3, 5, 6)));
        server.zab.start();
        vote(2, state, leader, round, 1);
        server.passStepwise(2 * Recorder.TICK);
        vote(2, state, leader, round, 1);
        assertThat(server.zab.lookingBecause()).isEqualTo("started");

        server.passStepwise(1);
        vote(2, state, leader, round, 1);
        assertThat(server.zab.lookingBecause().contains("it hears no quorum")).isEqualTo(withdraws);
        assertThat(server.lastVote.zxid() < 0).isEqualTo(withdraws);
    }

    @Test
    void aServerThatConnectsDuringAnElectionWaitsForATickAndTheElection() {
        server.zab.start();
        server.connect(1, 1, true);
        server.passStepwise(1);
        server.zab.onClosed(server.connect(2, 1, true));
        server.passStepwise(Recorder.TICK + 198);
        assertThat(server.asked()).isEmpty();
        server.passStepwise(1);
        assertThat(server.asked()).containsExactly("link1 close");
        server.passStepwise(Recorder.TICK);
        assertThat(server.asked()).isEmpty();
    }

    @Test
    void itIsTurnedAwayIfAnotherLeadsOrThisServerStops() {
        server.connect(1, 1, true);
        server.zab.start();
        server.follow(2, 1);
        assertThat(server.asked()).startsWith("link1 close", "role FOLLOWING");

        server = new Recorder(3, STATE);
        server.zab.start();
        server.connect(1, 1, true);
        assertThat(server.zab.leader()).isEqualTo(-1);
        server.zab.resign();
        assertThat(server.asked()).containsExactly("resigned");
        server.zab.leave();
        assertThat(server.asked()).containsExactly("link1 close", "left");
    }

    @Test
    void itIsTurnedAwayWhileTheDiskIsBehind() {
        RecordedLink first = server.establish(true);
        server.zab.propose(txn(2, 1));
        server.zab.onClosed(first);
        server.connect(1, 2, true);
        assertThat(server.asked()).endsWith("role LOOKING", "link2 close");
    }

    @Test
    void onlySoManyMayWait() {
        server.zab.start();
        for (int i = 0; i <= 1_000; i++) {
            server.zab.onAccepted(server.new RecordedLink());
        }
        assertThat(server.asked()).containsExactly("link1001 close");
    }
}
