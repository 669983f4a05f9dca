package zabra.consensus.zab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import zabra.consensus.election.Election;
import zabra.consensus.election.Standing;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.PeerState;

/** Elections in which the best candidate cannot be connected to. */
final class CandidacyTest {
    private static final long FIRST = Zxid.of(1, 1);
    private static final long SECOND = Zxid.of(1, 2);

    @Test
    void aReachableServerLeadsAfterEachFailover() {
        Ensemble ensemble = new Ensemble(5, 0);
        ensemble.unreachable.addAll(List.of(4L, 5L));
        for (long sid = 5; sid >= 1; sid--) {
            ensemble.start(sid, 0, 0);
        }
        for (int left = 5; left >= 3; left--) {
            ensemble.run(10_000);
            assertThat(ensemble.serving()).hasSize(left);
            assertThat(ensemble.leader().log).hasSize(5 - left);
            ensemble.leader().propose();
            ensemble.settle();
            ensemble.stop(ensemble.leader().sid);
        }
    }

    @Test
    void theOthersLeadWithoutItsUncommittedTransaction() {
        Ensemble ensemble = new Ensemble(3, 0);
        ensemble.unreachable.add(3L);
        Ensemble.Server ahead = ensemble.start(3, 1, 1, FIRST, SECOND);
        ensemble.start(2, 1, 1, FIRST);
        ensemble.start(1, 1, 1, FIRST);
        ensemble.run(10_000);
        assertThat(ensemble.serving()).hasSize(3);
        assertThat(ahead.zxids()).containsExactly(FIRST);
    }

    @Test
    void theVotesOfAServerWithoutDataMakeNobodyWithdraw() {
        Recorder healthy = new Recorder(1, new ZabState(1, 1, FIRST, FIRST));
        healthy.zab.start();
        for (int round = 2; round < 20; round++) {
            healthy.zab.onVote(
                    2,
                    Notification.of(
                            PeerState.LOOKING,
                            2,
                            Standing.NO_DATABASE,
                            round,
                            1,
                            healthy.membership.text()));
            healthy.passStepwise(Recorder.TICK);
        }
        assertThat(healthy.zab.lookingBecause()).isEqualTo("started");
    }

    /** Server 2 is down, and may have acknowledged the second transaction. */
    @Test
    void nobodyLeadsWithoutATransactionThatMayBeCommitted() {
        Ensemble ensemble = new Ensemble(3, 0);
        ensemble.unreachable.add(3L);
        ensemble.start(3, 1, 1, FIRST, SECOND);
        Ensemble.Server behind = ensemble.start(1, 1, 1, FIRST);
        ensemble.run(20_000);
        assertThat(behind.roles).contains(Role.LEADING);
        assertThat(ensemble.serving()).isEmpty();
        ensemble.unreachable.clear();
        ensemble.run(10_000);
        assertThat(ensemble.serving()).hasSize(2);
        assertThat(behind.zxids()).containsExactly(FIRST, SECOND);
    }

    /**
     * A successor that has just started can take longer than a tick for its first TLS handshakes.
     */
    @Test
    void followersDoNotWaitForASuccessorThatHasGivenUp() {
        Ensemble ensemble = new Ensemble(3, 0);
        for (long sid = 3; sid >= 1; sid--) {
            ensemble.start(sid, 0, 0);
        }
        ensemble.run(1_000);
        ensemble.unreachable.add(2L);
        ensemble.leader().zab.resign();
        ensemble.run(Ensemble.TICK / 2);
        ensemble.stop(3);
        ensemble.run(Ensemble.TICK);
        ensemble.unreachable.clear();
        ensemble.run(3 * Ensemble.TICK);
        assertThat(ensemble.serving()).containsExactly(1L, 2L);
    }

    @Test
    void aWithdrawnServerRunsAgainAfterAVoteForAnEarlierEpoch() {
        Candidacy candidacy = new Candidacy();
        candidacy.withdraw();
        assertThat(
                        candidacy
                                .standing(3, SECOND, 1, new Election.Vote(1, FIRST, 2, 1), false)
                                .firstChoice(3, 1)
                                .zxid())
                .isNegative();
        assertThat(
                        candidacy
                                .standing(3, SECOND, 1, new Election.Vote(1, 5, 0, 1), false)
                                .firstChoice(3, 1)
                                .zxid())
                .isEqualTo(SECOND);
    }
}
