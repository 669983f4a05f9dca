package zabra.consensus.election;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.protocol.quorum.PeerState.FOLLOWING;
import static zabra.protocol.quorum.PeerState.LEADING;
import static zabra.protocol.quorum.PeerState.LOOKING;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.consensus.quorum.Membership;
import zabra.consensus.quorum.Roster;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.PeerState;

/** Which ballots count in a round, and whom a server answers. No time passes. */
final class BallotCountingTest implements Election.Effects {
    private static final Membership THREE = Ensembles.of(3, 2);
    private static final long LAST = 5;

    private final List<Long> decided = new ArrayList<>();
    private final List<Long> told = new ArrayList<>();
    private Election election;

    private void look(long sid, Membership members, long lastZxid) {
        election = new Election(sid, Roster.fixed(sid, members), 200, this);
        election.look(Ensembles.standing(lastZxid, 1), 0);
        told.clear();
    }

    private void vote(long from, PeerState state, long leader, long zxid, long round) {
        election.receive(from, Notification.of(state, leader, zxid, round, 1, ""), 0);
    }

    private void follow(PeerState role) {
        vote(2, FOLLOWING, 3, LAST, 7);
        vote(3, LEADING, 3, LAST, 7);
        election.settle(role);
    }

    @Test
    void aFollowerAnswersAnotherFollowerOnlyIfItAsks() {
        look(1, THREE, LAST);
        follow(FOLLOWING);
        Notification following = Notification.of(FOLLOWING, 3, LAST, 7, 1, "");
        election.receive(2, following, 0);
        assertThat(told).isEmpty();
        election.receive(2, following.asQuery(), 0);
        assertThat(told).containsExactly(2L);
    }

    @Test
    void anObserverAnswersAnotherOneOnlyIfItHasALeader() {
        look(4, THREE, LAST);
        vote(5, LOOKING, 5, LAST, 1);
        assertThat(told).isEmpty();
        follow(PeerState.OBSERVING);
        vote(5, LOOKING, 5, LAST, 1);
        assertThat(told).containsExactly(5L);
    }

    @Test
    void aLaterRoundWaitsForAVoterOfTheEarlierOne() {
        look(1, THREE, LAST);
        vote(2, LOOKING, 2, LAST - 1, 1);
        vote(3, LOOKING, 1, LAST, 2);
        assertThat(decided).isEmpty();
        vote(2, LOOKING, 1, LAST, 2);
        assertThat(decided).containsExactly(1L);
    }

    @Test
    void aServerForgetsACandidateThatHasLostItsDataInAnEarlierRound() {
        look(1, Ensembles.of(4, 0), LAST);
        vote(4, LOOKING, 2, LAST + 1, 4);
        assertThat(election.vote().leader()).isEqualTo(2);
        vote(2, LOOKING, 2, Standing.NO_DATABASE, 1);
        assertThat(election.vote()).isEqualTo(new Election.Vote(1, LAST, 1, 5));
    }

    @Test
    void aLeaderOfThisRoundIsFollowedWithoutWaitingForTheOthers() {
        look(1, Ensembles.of(5, 0), LAST);
        vote(2, LOOKING, 3, LAST, 1);
        vote(3, LEADING, 3, LAST, 1);
        assertThat(decided).containsExactly(3L);
    }

    @Test
    void aVoterThatFollowsAnotherServerInThisRoundHasSpoken() {
        look(1, THREE, LAST);
        vote(2, LOOKING, 1, LAST, 1);
        assertThat(decided).isEmpty();
        vote(3, FOLLOWING, 2, LAST, 1);
        assertThat(decided).containsExactly(1L);
    }

    @ParameterizedTest
    @CsvSource({"5, 1, true", "5, 7, false", "-1, 1, false"})
    void aServerThatOthersFollowLeadsOnlyWithDataAndInItsOwnRound(
            long lastZxid, long round, boolean leads) {
        look(1, THREE, lastZxid);
        vote(2, FOLLOWING, 1, LAST - 1, round);
        vote(3, FOLLOWING, 1, LAST - 1, round);
        assertThat(decided).isEqualTo(leads ? List.of(1L) : List.of());
    }

    @Test
    void nobodyWaitsForAVoterWithoutWeight() {
        look(1, Ensembles.weighted(1, 1, 0), LAST);
        vote(2, LOOKING, 1, LAST, 1);
        assertThat(decided).containsExactly(1L);
    }

    @Test
    void aVoterInForceIsPreferredToAProposedOneWithALongerHistory() {
        VoteOrder order = new VoteOrder(Ensembles.of(4, 0).quorums(), THREE.quorums());
        Election.Vote present = new Election.Vote(2, LAST, 1, 1);
        Election.Vote proposed = new Election.Vote(4, LAST + 1, 1, 1);
        assertThat(order.prefersPresent(present, proposed)).isTrue();
        assertThat(order.prefersPresent(proposed, present)).isFalse();
    }

    @Override
    public void send(long sid, Notification notification) {
        told.add(sid);
    }

    @Override
    public void dialVoters() {}

    @Override
    public void decided(Election.Vote vote) {
        decided.add(vote.leader());
    }
}
