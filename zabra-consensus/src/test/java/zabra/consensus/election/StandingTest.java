package zabra.consensus.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.PeerState;

/** ZooKeeper and earlier releases read these numbers, so they must never change. */
final class StandingTest {
    private static final Remains NOTHING = new Remains.Nothing();
    private static final Remains SNAPSHOT = new Remains.Snapshot(7);
    private static final Election.Vote OTHER = new Election.Vote(2, 9, 3, 1);

    private static Notification vote(long leader, long zxid, long epoch) {
        return Notification.of(PeerState.LOOKING, leader, zxid, 1, epoch, "");
    }

    private static Notification firstVote(Standing standing) {
        Election.Vote choice = standing.firstChoice(1, 1);
        return standing.toVote(vote(choice.leader(), choice.zxid(), choice.peerEpoch()));
    }

    static Stream<Arguments> standings() {
        return Stream.of(
                Arguments.of(new Standing.Votes(9, 3), vote(1, 9, 3)),
                Arguments.of(new Standing.Withdraws(0, 3), vote(1, -2, 3)),
                Arguments.of(new Standing.Withdraws(2, 3), vote(1, -4, 3)),
                Arguments.of(
                        new Standing.Supports(OTHER, NOTHING, false), vote(2, 9, 3).withEmpty()),
                Arguments.of(
                        new Standing.Supports(OTHER, SNAPSHOT, false),
                        vote(2, 9, 3).withSnapshot(7)),
                Arguments.of(new Standing.Abstains(NOTHING, 0), vote(1, -1, 0)),
                Arguments.of(new Standing.Abstains(NOTHING, 3), vote(1, -1, 3).withEmpty()),
                Arguments.of(new Standing.Abstains(SNAPSHOT, 3), vote(1, -1, 3).withSnapshot(7)),
                Arguments.of(new Standing.Abstains(new Remains.Unknown(), 3), vote(1, -1, 3)));
    }

    @ParameterizedTest
    @MethodSource("standings")
    void aStandingBecomesItsVoteAndComesBack(Standing standing, Notification vote) {
        assertThat(firstVote(standing)).isEqualTo(vote);
        assertThat(Standing.of(vote)).contains(standing);
    }

    @Test
    void damagedFilesWithoutAnEpochDoNotLookEmpty() {
        assertThat(firstVote(new Standing.Abstains(new Remains.Unknown(), 0)))
                .isEqualTo(vote(1, -1, 1));
    }

    @Test
    void anObserverShowsNoStanding() {
        assertThat(Standing.of(vote(Long.MIN_VALUE, Long.MIN_VALUE, Long.MIN_VALUE))).isEmpty();
    }
}
