package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import zabra.peer.ensemble.MemberOptions;
import zabra.peer.limits.MemoryKind;
import zabra.protocol.ErrorCode;
import zabra.protocol.OpCode;

/** What members do when the queue of a log is full. */
final class EnsembleMemoryTest {
    private static final long FULL = 1L << 30;

    private final Members members = Members.three(MemberOptions.DEFAULT);
    private final Members.One leader = members.leader();
    private final Members.One follower = members.follower();
    private final PeerHarness.Client client = members.connect(follower);

    @Test
    void aFollowerStopsReadingFromItsLeader() {
        follower.harness.journal.queuedBytes = FULL;
        client.create(1, "/a", "");
        members.settle();
        assertThat(follower.unprocessed).isPositive();
        follower.harness.journal.queuedBytes = 0;
        members.settle();
        assertThat(follower.unprocessed).isZero();
    }

    @Test
    void forwardedRequestsWaitInOrderAndLargeOnesAreRefusedIfTheyDoNotFit() {
        leader.harness.journal.queuedBytes = FULL;
        client.create(1, "/a", "x".repeat(10_000));
        members.settle();
        leader.harness.peer.budget().of(MemoryKind.FORWARDED).add(FULL);
        client.create(2, "/b", "x".repeat(10_000));
        client.request(3, OpCode.SYNC, out -> out.writeString("/".repeat(10_000)));
        client.create(4, "/a/small", "");
        members.settle();
        assertThat(client.frames()).isEmpty();
        leader.harness.journal.queuedBytes = 0;
        members.settle();
        assertThat(client.errors())
                .containsExactly(ErrorCode.OK, ErrorCode.SYSTEMERROR, ErrorCode.OK, ErrorCode.OK);
    }

    @Test
    void requestsThatWaitAreExecutedOnceAfterAHandover() {
        PeerHarness.Client local = members.connect(leader);
        leader.harness.journal.queuedBytes = FULL;
        client.create(1, "/a", "");
        local.create(1, "/b", "");
        local.getData(2, "/b", false);
        members.settle();
        leader.harness.peer.resign();
        members.pass(1000);
        assertThat(client.errors()).containsExactly(ErrorCode.OK);
        assertThat(local.errors()).containsExactly(ErrorCode.OK, ErrorCode.OK);
    }

    @Test
    void aLeaderWhoseDiskStopsAllWritesStepsDown() {
        leader.holdsDisk = true;
        client.create(1, "/a", "");
        members.settle();
        leader.harness.journal.queuedBytes = FULL;
        members.pass(7 * Members.TICK);
        assertThat(members.leader()).isNotSameAs(leader);
        assertThat(follower.harness.peer.isServing()).isTrue();
    }
}
