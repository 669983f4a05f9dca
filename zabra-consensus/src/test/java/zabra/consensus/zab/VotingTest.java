package zabra.consensus.zab;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.consensus.zab.Recorder.changing;
import static zabra.consensus.zab.Recorder.offer;
import static zabra.consensus.zab.Recorder.txn;
import static zabra.consensus.zab.Recorder.voters;
import static zabra.consensus.zab.Recorder.z;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.consensus.quorum.Membership;
import zabra.consensus.zab.Recorder.RecordedLink;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.PeerState;
import zabra.protocol.quorum.QuorumMessage.Ack;
import zabra.protocol.quorum.QuorumMessage.Diff;
import zabra.protocol.quorum.QuorumMessage.NewLeader;
import zabra.protocol.quorum.QuorumMessage.UpToDate;

/** What server 1 learns from votes, and what it forgets between elections. */
final class VotingTest {
    private static final ZabState STATE = new ZabState(z(1, 2), z(1, 2), 1, 1);
    private static final Membership PRESENT = voters(z(1, 1), 1, 2, 3);

    private Recorder server = new Recorder(1, STATE, changing(PRESENT));

    private void looks(long from, String config, String proposed) {
        server.zab.onVote(
                from,
                Notification.of(PeerState.LOOKING, from, 0, 1, 0, config).withProposed(proposed));
    }

    private void elect(long round) {
        Notification vote =
                Notification.of(
                        PeerState.LOOKING, 1, z(1, 2), round, server.zab.currentEpoch(), "");
        server.zab.onVote(2, vote);
        server.zab.onVote(3, vote);
    }

    @Test
    void laterMembersInAVoteBeginAnElectionAmongThem() {
        server.zab.start();
        server.forget();
        looks(2, voters(z(1, 7), 1, 2, 5).text(), null);
        assertThat(server.asked()).containsExactly("belongs [1, 2, 5]");
        assertThat(server.votes()).startsWith("2 LOOKING 1", "5 LOOKING 1");
    }

    @Test
    void aStrangerIsBelievedOnlyIfItsMembersIncludeItAndThisServer() {
        server.zab.start();
        looks(5, voters(z(1, 7), 1, 6, 7).text(), null);
        looks(5, voters(z(1, 7), 5, 6, 7).text(), null);
        looks(5, voters(z(1, 7), 1, 5, 6).text().replace("host1", "elsewhere"), null);
        assertThat(server.asked()).isEmpty();
        looks(5, voters(z(1, 7), 1, 5, 6).text(), null);
        assertThat(server.asked()).containsExactly("belongs [1, 5, 6]");
    }

    @Test
    void membersThatAreOlderOrCannotBeReadBeginNoElection() {
        server.zab.start();
        looks(2, voters(1, 1, 2, 5).text(), null);
        looks(2, "server.x", "server.y");
        assertThat(server.lastVote.electionEpoch()).isOne();
        assertThat(server.asked()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"2, 3, true", "2, 2, false", "5, 3, false"})
    void itHearsOfAChangeThatAVoterHasLoggedAfterItsOwnLog(long from, int counter, boolean heard) {
        server.zab.start();
        looks(from, PRESENT.text(), voters(z(1, counter), 1, 2, 5).text());
        assertThat(server.zab.memberships().heard().isPresent()).isEqualTo(heard);
    }

    @ParameterizedTest
    @ValueSource(strings = {"leads", "serves", "looks again"})
    void itForgetsThatChangeWhenIt(String what) {
        server.zab.start();
        server.zab.onReachable(5, false);
        looks(2, PRESENT.text(), voters(z(1, 3), 1, 2, 5).text());
        if (what.equals("leads")) {
            elect(1);
        } else if (what.equals("serves")) {
            RecordedLink link = server.follow(3, 2);
            link.says(offer(1), new Diff(z(1, 2)), new NewLeader(1, null), new UpToDate());
        } else {
            server.zab.abandonRole("again");
        }
        assertThat(server.zab.memberships().heard()).isEmpty();
    }

    @Test
    void votesThatWaitForTheDiskAreBoundedAndCountOnce() {
        RecordedLink link = server.serve();
        link.says(txn(2, 1));
        server.zab.onClosed(link);
        for (long stranger = 100; stranger < 300; stranger++) {
            looks(stranger, "", null);
        }
        server.vote(2, PeerState.FOLLOWING, 3, 1);
        server.vote(3, PeerState.LEADING, 3, 1);
        server.zab.durable(z(2, 1));
        assertThat(server.zab.leader()).isEqualTo(3);
        assertThat(server.votes())
                .as("the answers to strangers")
                .filteredOn(vote -> vote.matches("\\d{3} .*"))
                .hasSize(100);

        server.zab.onClosed(server.dialed(3));
        server.zab.abandonRole("again");
        assertThat(server.zab.role()).isEqualTo(Role.LOOKING);
    }

    @Test
    void silentVotersAreDialedAgain() {
        server.zab.start();
        server.passStepwise(200);
        assertThat(server.told()).containsExactly("dial voters");
    }

    @Test
    void anEstablishedEpochEndsTheLongerWaitForAQuorum() {
        server.zab.start();
        elect(1);
        server.passStepwise(Recorder.SYNC_LIMIT * Recorder.TICK);
        RecordedLink link = server.follow(3, 2);
        link.says(offer(1), new Diff(z(1, 2)), new NewLeader(1, null), new UpToDate());
        server.zab.onClosed(link);

        elect(9);
        assertThat(server.zab.role()).isEqualTo(Role.LEADING);
        server.passStepwise(Recorder.SYNC_LIMIT * Recorder.TICK);
        assertThat(server.zab.role()).isEqualTo(Role.LOOKING);
    }

    @Test
    void aLeaderThatStopsVotesForTheFollowerWithTheLongestHistory() {
        server = new Recorder(3, STATE);
        RecordedLink first = server.establish(false);
        server.join(2);
        server.zab.propose(txn(2, 1));
        server.zab.durable(z(2, 1));
        first.says(new Ack(z(2, 1)));
        server.zab.leave();
        server.pass(1);
        assertThat(server.votes()).containsExactly("1 LOOKING 1", "2 LOOKING 1");
        assertThat(server.lastVote.zxid()).isEqualTo(z(2, 1));
    }

    @Test
    void aVoteThatEndsARoleAlsoTellsTheNewElectionItsMembers() {
        server.follow();
        String later = voters(z(1, 7), 1, 3, 5).text();
        server.zab.onVote(3, Notification.of(PeerState.LOOKING, 3, 0, 2, 0, later));
        assertThat(server.asked()).endsWith("role LOOKING", "belongs [1, 3, 5]");
    }

    @Test
    void theElectionEndsAsSoonAsTheLastSilentVoterIsUnreachable() {
        server.zab.start();
        server.zab.onVote(2, Notification.of(PeerState.LOOKING, 1, z(1, 2), 1, 1, ""));
        server.zab.onReachable(3, false);
        assertThat(server.zab.role()).isEqualTo(Role.LEADING);
        server.forget();
        server.zab.tellVote(2);
        assertThat(server.votes()).containsExactly("2 LEADING 1");
    }
}
