package zabra.consensus.zab;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import zabra.consensus.election.Election;

final class WithdrawalTest {
    private static final long SID = 6;
    private static final long EPOCH = 4;
    private static final long LAST = 0x4_0000_0010L;
    private final Candidacy candidacy = new Candidacy();

    private long afterFailureOf(long leader, long zxid) {
        return candidacy
                .standing(SID, LAST, EPOCH, new Election.Vote(leader, zxid, EPOCH, 1), false)
                .firstChoice(SID, 1)
                .zxid();
    }

    private long withdraw() {
        candidacy.withdraw();
        return afterFailureOf(SID, LAST);
    }

    @Test
    void staysWithdrawnWhenAnotherWithdrawnServerFails() {
        long withdrawn = withdraw();
        assertThat(afterFailureOf(5, withdrawn)).isEqualTo(withdrawn).isNegative();
    }

    @Test
    void withdrawnServersTakeTurns() {
        long withdrawn = withdraw();
        assertThat(afterFailureOf(SID, withdrawn)).isLessThan(withdrawn);
    }

    @Test
    void returnsWhenALeaderWithAShorterHistoryFails() {
        withdraw();
        assertThat(afterFailureOf(5, LAST - 1)).isEqualTo(LAST);
    }

    /** Another server with the long history may not have had its turn yet. */
    @Test
    void staysWithdrawnIfItHasOnlyFoundTheLeaderThatFailed() {
        candidacy.withdraw();
        Election.Vote shorter = new Election.Vote(1, LAST - 1, EPOCH, 1);

        assertThat(candidacy.standing(SID, LAST, EPOCH, shorter, true).firstChoice(SID, 1).zxid())
                .isNegative();
    }
}
