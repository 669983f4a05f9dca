package zabra.consensus.zab;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.consensus.zab.Recorder.z;

import org.junit.jupiter.api.Test;
import zabra.protocol.quorum.LeaderPreference;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.PeerState;
import zabra.protocol.quorum.QuorumMessage;

/** A server whose tree differs from its history, or belongs to another ensemble. */
final class WrongTreeTest {
    private static final long LAST = z(1, 2);

    private final Recorder server = new Recorder(3, new ZabState(LAST, LAST, 1, 1));

    private void hear(long from, long leader, long zxid, long id) {
        server.zab.onVote(
                from,
                Notification.of(PeerState.LOOKING, leader, zxid, 1, 1, "").withEnsembleId(id));
    }

    @Test
    void itLetsAServerWithALowerNumberWin() {
        server.answers.treeDiffers = true;
        server.zab.start();
        hear(1, 1, LAST, 0);
        assertThat(server.lastVote.leader()).isOne();
    }

    @Test
    void itReturnsIfAShorterHistoryCannotBegin() {
        server.answers.treeDiffers = true;
        server.zab.start();
        hear(1, 1, LAST - 1, 0);
        server.zab.abandonRole("the leader has refused a newer history");
        assertThat(server.lastVote.zxid()).isEqualTo(LAST);
    }

    @Test
    void itIsTheLastResortOfAHandover() {
        Roles roles =
                new Roles(
                        ZabOptions.of(3, server.membership, Recorder.TICK, 10, 5),
                        new ZabState(LAST, LAST, 1, 1),
                        server,
                        server.answers);
        roles.preferences().setTreeDiffers(true);
        var info = (QuorumMessage.FollowerInfo) Introduction.by(roles, false);
        assertThat(info.info().preference()).isEqualTo(LeaderPreference.LAST_RESORT);
    }

    @Test
    void aVoteForAnotherEnsembleIsIgnoredAlsoIfZooKeeperPassesItOn() {
        server.answers.ensembleId = 7;
        server.zab.start();
        hear(1, 1, LAST + 5, 9);
        hear(2, 1, LAST + 5, 0);
        assertThat(server.lastVote.leader()).isEqualTo(3);
        assertThat(server.lastVote.ensembleId()).isEqualTo(7);

        hear(2, 2, LAST + 1, 0);
        assertThat(server.lastVote.leader()).isEqualTo(2);
    }
}
