package zabra.consensus.zab;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.consensus.zab.Recorder.offer;
import static zabra.consensus.zab.Recorder.z;

import org.junit.jupiter.api.Test;
import zabra.consensus.quorum.Membership;
import zabra.consensus.zab.Recorder.RecordedLink;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.PeerState;
import zabra.protocol.quorum.QuorumMessage.Ack;
import zabra.protocol.quorum.QuorumMessage.AckEpoch;
import zabra.protocol.quorum.QuorumMessage.Diff;
import zabra.protocol.quorum.QuorumMessage.HandOver;
import zabra.protocol.quorum.QuorumMessage.NewLeader;
import zabra.protocol.quorum.QuorumMessage.Prepare;
import zabra.protocol.quorum.QuorumMessage.Prepared;
import zabra.protocol.quorum.QuorumMessage.UpToDate;

/** Zero is the number of a server like any other, also in a handover. This is server 1. */
final class ServerZeroTest {
    private static final long LAST = z(1, 2);
    private static final String VOTERS = Recorder.voters(0, 0, 1, 2).lines();

    private Recorder server;

    private void start(String lines) {
        Membership members = Membership.parse(lines + "\nversion=0");
        server =
                new Recorder(
                        1,
                        new ZabState(LAST, LAST, 1, 1),
                        _ -> ZabOptions.of(1, members, Recorder.TICK, 10, 5));
        server.zab.start();
    }

    private void takeOverFromZero() {
        start(VOTERS);
        RecordedLink old = server.follow(0, 2);
        old.says(offer(2));
        server.zab.onAcceptedEpochStored(2);
        old.says(new Diff(LAST), new NewLeader(2, null));
        server.zab.onCurrentEpochStored(2);
        old.says(new UpToDate(), new Prepare(1, 3));
        server.zab.onAcceptedEpochStored(3);
        old.says(new HandOver(1, LAST, 2));
        assertThat(server.zab.role()).isEqualTo(Role.LEADING);
    }

    /** Server 0 follows, and its weight makes it a quorum. */
    private RecordedLink leadZero(boolean zabra) {
        start(VOTERS + "\ngroup.1=0:1:2\nweight.0=2\nweight.2=0");
        server.zab.onVote(0, Notification.of(PeerState.LOOKING, 1, LAST, 1, 1, ""));
        RecordedLink zero = server.connect(0, 1, zabra);
        server.zab.onAcceptedEpochStored(2);
        zero.says(new AckEpoch(LAST, 1));
        server.zab.onCurrentEpochStored(2);
        zero.says(new Ack(z(2, 0)));
        assertThat(server.zab.isPrimary()).isTrue();
        server.forget();
        return zero;
    }

    @Test
    void itsSuccessorGivesUpAfterATickIfNobodyComes() {
        takeOverFromZero();
        server.passStepwise(Recorder.TICK);
        assertThat(server.zab.role()).isEqualTo(Role.LOOKING);
    }

    @Test
    void itsSuccessorDoesNotBeginWithItAlone() {
        takeOverFromZero();
        server.connect(0, 2, true).says(new AckEpoch(LAST, 2), new Ack(z(3, 0)));
        server.zab.onCurrentEpochStored(3);
        assertThat(server.zab.isPrimary()).isFalse();
        server.connect(2, 2, true).says(new AckEpoch(LAST, 2), new Ack(z(3, 0)));
        assertThat(server.zab.isPrimary()).isTrue();
    }

    @Test
    void itIsNamedAsSoonAsItIsPrepared() {
        RecordedLink zero = leadZero(true);
        server.zab.resign();
        zero.says(new Prepared(3));
        server.zab.onAcceptedEpochStored(3);
        assertThat(server.asked()).contains("link1 " + new HandOver(0, LAST, 2));
    }

    @Test
    void aLeaderThatStopsVotesForIt() {
        leadZero(false);
        server.zab.leave();
        server.passStepwise(Recorder.TICK);
        assertThat(server.votes()).contains("2 LOOKING 0");
    }
}
