package zabra.consensus.zab;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.consensus.zab.Recorder.offer;
import static zabra.consensus.zab.Recorder.txn;
import static zabra.consensus.zab.Recorder.voters;
import static zabra.consensus.zab.Recorder.z;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.consensus.quorum.Membership;
import zabra.consensus.zab.Recorder.RecordedLink;
import zabra.protocol.quorum.QuorumMessage.Ack;
import zabra.protocol.quorum.QuorumMessage.AckEpoch;
import zabra.protocol.quorum.QuorumMessage.Commit;
import zabra.protocol.quorum.QuorumMessage.CommitAndActivate;
import zabra.protocol.quorum.QuorumMessage.HandOver;
import zabra.protocol.quorum.QuorumMessage.Leaving;
import zabra.protocol.quorum.QuorumMessage.Ping;
import zabra.protocol.quorum.QuorumMessage.Prepare;
import zabra.protocol.quorum.QuorumMessage.Prepared;

/** The connections of a handover from server 3, which leads epoch 2. */
final class HandoverLinksTest {
    private static final ZabState STATE = new ZabState(z(1, 2), z(1, 2), 1, 1);
    private static final long INIT_MILLIS = (long) Recorder.INIT_LIMIT * Recorder.TICK;

    private Recorder server = new Recorder(1, STATE);
    private final RecordedLink old = server.serve();

    private void prepare(long successor) {
        old.says(new Prepare(successor, 3));
        server.zab.onAcceptedEpochStored(3);
        server.forget();
    }

    /** The old leader goes on for this long. Returns all else that was asked for. */
    private List<String> pass(long millis) {
        for (long left = millis; left > 0; left -= Recorder.TICK) {
            server.passStepwise(Math.min(left, Recorder.TICK));
            old.says(new Ping(z(2, 0)));
        }
        return server.asked().stream().filter(words -> !words.contains("PING")).toList();
    }

    @Test
    void theSuccessorOffersItsEpochEarlyOnlyToZabraServers() {
        prepare(1);
        RecordedLink zabra = server.connect(2, 2, true);
        RecordedLink zooKeeper = server.connect(3, 2, false);
        assertThat(server.asked()).containsExactly("link2 LEADERINFO 3 zabra");

        zabra.says(new AckEpoch(z(1, 2), 2));
        zooKeeper.says(new AckEpoch(z(1, 2), 2));
        assertThat(server.asked()).containsExactly("link3 close");
        old.says(new HandOver(1, z(1, 2), 2));
        assertThat(server.asked())
                .containsExactly(
                        "hold",
                        "link1 close",
                        "role LEADING",
                        "current epoch 3",
                        "link2 DIFF 0x100000002",
                        "link2 NEWLEADER 3");
    }

    @Test
    void theSuccessorDoesNotBeginWithOnlyTheServerThatIsAboutToStop() {
        prepare(1);
        old.says(new HandOver(1, z(1, 2), 2));
        server.connect(3, 2, true).says(new AckEpoch(z(1, 2), 2), new Ack(z(3, 0)));
        server.zab.onCurrentEpochStored(3);
        assertThat(server.zab.isPrimary()).isFalse();
        server.connect(2, 2, true).says(new AckEpoch(z(1, 2), 2), new Ack(z(3, 0)));
        assertThat(server.zab.isPrimary()).isTrue();
    }

    @Test
    void thoseThatWaitForTheSuccessorDoSoForInitLimit() {
        prepare(1);
        server.connect(2, 2, false);
        server.zab.onClosed(server.connect(3, 2, false));
        assertThat(pass(INIT_MILLIS - 1)).isEmpty();
        assertThat(server.zab.nextMillis()).isEqualTo(server.now() + 1);
        assertThat(pass(1)).containsExactly("link2 close");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void theNewLinksAreClosedIfTheHandoverFails(long successor) {
        prepare(successor);
        if (successor == 1) {
            server.connect(2, 2, false);
        } else {
            server.dialed(2);
        }
        server.zab.onClosed(old);
        assertThat(server.asked()).endsWith("link2 close", "role LOOKING");
    }

    @Test
    void anOfferOnAClosedLinkIsNotAnsweredOnTheNextLink() {
        prepare(2);
        RecordedLink first = server.dialed(2);
        first.says(offer(3));
        server.zab.onClosed(first);
        pass(Recorder.TICK);
        RecordedLink second = server.dialed(2);
        old.says(new HandOver(2, z(1, 2), 2));
        assertThat(server.asked()).noneMatch(words -> words.contains("ACKEPOCH"));

        second.says(offer(3));
        assertThat(server.asked()).singleElement().asString().startsWith("link3 ACKEPOCH");
    }

    @Test
    void theyAreClosedIfAnotherServerIsAnnouncedOrNamed() {
        prepare(2);
        server.dialed(2);
        old.says(new Prepare(1, 3));
        server.connect(2, 2, false);
        old.says(new HandOver(2, z(1, 2), 2));
        assertThat(server.asked())
                .containsSubsequence("link2 close", "link3 close", "hold", "dial 2");
    }

    @Test
    void theyAreClosedIfThisServerStops() {
        prepare(2);
        server.dialed(2);
        server.zab.leave();
        assertThat(server.asked()).contains("link2 close");
    }

    @Test
    void aFollowerPromisesTheEpochAfterTheHandoverAndWithItsLogOnDisk() {
        prepare(2);
        server.dialed(2).says(offer(3));
        old.says(txn(2, 1), new Commit(z(2, 1)), new HandOver(2, z(2, 1), 2));
        assertThat(server.asked()).endsWith("hold", "link1 close", "role FOLLOWING");
        server.zab.durable(z(2, 1));
        assertThat(server.asked()).containsExactly("link2 ACKEPOCH 0x200000001 2");
    }

    @Test
    void theSuccessorHasInitLimitFromTheHandover() {
        prepare(2);
        server.dialed(2);
        pass(INIT_MILLIS - 1);
        old.says(new HandOver(2, z(1, 2), 2));
        server.passStepwise(INIT_MILLIS - 1);
        assertThat(server.zab.role()).isEqualTo(Role.FOLLOWING);
    }

    @Test
    void aFollowerThatCannotReachTheSuccessorStaysWithItsLeader() {
        prepare(2);
        for (int attempt = 1; attempt <= 5; attempt++) {
            server.zab.onClosed(server.dialed(2));
            assertThat(pass(100).contains("dial 2")).isEqualTo(attempt < 5);
        }
        assertThat(server.zab.leader()).isEqualTo(3);
        old.says(new HandOver(2, z(1, 2), 2));
        assertThat(server.asked()).endsWith("dial 2");
    }

    @Test
    void aFollowerThatStopsClosesItsLinkSyncLimitAfterItsLastMessage() {
        server.zab.leave();
        assertThat(server.asked())
                .startsWith("link1 " + new Leaving())
                .doesNotContain("link1 close");
        server.passStepwise(5 * Recorder.TICK - 1);
        assertThat(server.asked()).isEmpty();
        server.passStepwise(1);
        assertThat(server.asked()).containsExactly("link1 close");
    }

    /** Nobody answers the probes, so the leader asks its successor after a quarter of a tick. */
    private void resignWithoutProof() {
        server.zab.resign();
        server.passStepwise(Recorder.TICK / 4);
    }

    @Test
    void theOldLeaderClosesTheLinksThatItsFollowersHaveLeftOpen() {
        server = new Recorder(3, STATE);
        RecordedLink first = server.establish(true);
        RecordedLink second = server.join(2);
        resignWithoutProof();
        second.says(new Prepared(3));
        first.says(new Prepared(3));
        server.zab.onAcceptedEpochStored(3);
        assertThat(server.asked()).contains("link1 " + new HandOver(2, z(1, 2), 2), "hold");

        server.zab.onClosed(second);
        server.passStepwise(5 * Recorder.TICK);
        assertThat(server.asked()).containsExactly("link1 close");
    }

    @Test
    void theOldLeaderGivesUpTheHandoverWhenItLosesTheSuccessor() {
        server = new Recorder(3, STATE);
        server.establish(true);
        RecordedLink second = server.join(2);
        resignWithoutProof();
        server.zab.onClosed(second);
        assertThat(server.asked()).endsWith("resigned");
        assertThat(server.zab.isPrimary()).isTrue();
    }

    @Test
    void aPreparedFollowerThatIsGoneDoesNotCount() {
        server = new Recorder(3, STATE);
        RecordedLink first = server.establish(true);
        RecordedLink second = server.join(2);
        resignWithoutProof();
        second.says(new Prepared(3));
        first.says(new Prepared(3));
        server.zab.onClosed(first);
        server.zab.onAcceptedEpochStored(3);
        assertThat(server.zab.isPrimary()).isTrue();
    }

    @Test
    void aFollowerWithoutWeightIsNoSuccessor() {
        Membership weighted =
                Membership.parse(
                        voters(0, 1, 2, 3).lines()
                                + "\ngroup.1=1:2:3\nweight.1=2\nweight.2=0\nversion=0");
        server = new Recorder(3, STATE, _ -> ZabOptions.of(3, weighted, Recorder.TICK, 10, 5));
        server.establish(true);
        server.join(2);
        resignWithoutProof();
        assertThat(server.asked()).startsWith("link1 " + new Prepare(1, 3));
    }

    @Test
    void theNewLinksAreClosedIfAChangeOfTheMembersNamesALeader() {
        server = new Recorder(1, STATE, Recorder.changing(voters(z(1, 1), 1, 2, 3)));
        RecordedLink leader = server.serve();
        leader.says(new Prepare(2, 3));
        server.zab.onAcceptedEpochStored(3);
        server.dialed(2);
        leader.says(Recorder.reconfig(voters(z(2, 1), 1, 2)));
        server.zab.durable(z(2, 1));
        leader.says(new CommitAndActivate(z(2, 1), 2));
        assertThat(server.asked()).contains("link2 close", "role FOLLOWING");
    }
}
