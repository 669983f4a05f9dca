package zabra.consensus.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.consensus.quorum.Membership;
import zabra.consensus.quorum.Memberships;
import zabra.consensus.quorum.Roster;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.PeerState;

/** Server 1 elects while a change that adds server 4 is half done, and forgets old ballots. */
final class ChangingElectionTest implements Election.Effects {
    private static final String THREE = "server.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2\n";
    private static final Membership PRESENT = Membership.parse(THREE + "version=1");
    private static final Membership NEXT = Membership.parse(THREE + "server.4=d:1:2\nversion=5");

    private Election election =
            new Election(
                    1,
                    new Roster(1, new Memberships(PRESENT, Optional.of(NEXT)), true, _ -> {}),
                    200,
                    this);
    private final List<Long> decided = new ArrayList<>();

    private void vote(long from, PeerState state, long leader, long zxid, long round) {
        election.receive(from, Notification.of(state, leader, zxid, round, 1, ""), 0);
    }

    private void withoutAChange() {
        election = new Election(1, Roster.fixed(1, PRESENT), 200, this);
        election.look(new Standing.Votes(5, 1), 0);
    }

    @ParameterizedTest
    @CsvSource({"1, 6, 2", "2, 6, 4", "2, 5, 2"})
    void aServerThatIsOnlyProposedWinsInEvenRoundsWithALongerHistory(
            long round, long itsZxid, long chosen) {
        election.look(new Standing.Votes(5, 1), 0);
        vote(4, PeerState.LOOKING, 4, itsZxid, round);
        vote(2, PeerState.LOOKING, 2, 5, round);
        vote(3, PeerState.LOOKING, 3, 4, round);
        vote(4, PeerState.LOOKING, 4, itsZxid, round);
        assertThat(election.vote().leader()).isEqualTo(chosen);
    }

    @Test
    void aRoundWithoutAResultIsFollowedByTheNext() {
        election.look(new Standing.Votes(5, 1), 0);
        long now = 0;
        while (election.vote().round() == 1 && now < 60_000) {
            now = election.nextMillis();
            election.tick(now);
        }
        assertThat(now).isEqualTo(200 + 400 + 800 + 1_600 + 3_200);
        assertThat(election.vote().round()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"is unreachable", "looks again", "said so in the last election"})
    void aLeaderIsNotFollowedIfIt(String what) {
        withoutAChange();
        election.look(new Standing.Votes(5, 1), 0);
        vote(3, PeerState.LEADING, 3, 5, 7);
        switch (what) {
            case "is unreachable" -> election.reachable(3, false, 0);
            case "looks again" -> vote(3, PeerState.LOOKING, 3, 5, 1);
            default -> election.look(new Standing.Votes(5, 1), 0);
        }
        vote(2, PeerState.FOLLOWING, 3, 5, 7);
        assertThat(decided).isEmpty();
    }

    @Test
    void itsOwnVoteCountsForALeaderOfTheSameRound() {
        withoutAChange();
        election.reachable(2, false, 0);
        vote(3, PeerState.FOLLOWING, 1, 5, 1);
        assertThat(decided).containsExactly(1L);
    }

    @Override
    public void send(long sid, Notification notification) {}

    @Override
    public void dialVoters() {}

    @Override
    public void decided(Election.Vote vote) {
        decided.add(vote.leader());
    }

    @Test
    void theNextRoundAlsoBeginsIfAVoterKeepsAnswering() {
        election.look(new Standing.Votes(5, 1), 0);
        for (int i = 0; i < 10; i++) {
            long now = election.nextMillis();
            election.receive(2, Notification.of(PeerState.LOOKING, 2, 4, 1, 1, ""), now - 1);
            election.tick(now);
        }
        assertThat(election.vote().round()).isGreaterThan(1);
    }

    @Test
    void inEvenRoundsAVoterInForceWinsAmongEqualHistories() {
        election.look(new Standing.Votes(5, 1), 0);
        vote(4, PeerState.LOOKING, 4, 6, 2);
        vote(2, PeerState.LOOKING, 2, 6, 2);
        assertThat(election.vote().leader()).isEqualTo(2);
    }
}
