package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import zabra.peer.ensemble.MemberOptions;
import zabra.protocol.OpCode;

/** What operators are told about requests that took long. */
final class SlowRequestsTest {
    private final Members members = Members.three(MemberOptions.DEFAULT);
    private final Members.One leader = members.leader();
    private final Members.One follower = members.follower();

    /** Oldest first. */
    private static List<String> recorded(Members.One one) {
        return one.harness.peer.accounting().slow().entries().reversed().stream()
                .map(slow ->
                        "%s %s: %d of %d ms in %s"
                                .formatted(
                                        slow.op(),
                                        slow.path(),
                                        slow.stageMillis(),
                                        slow.millis(),
                                        slow.stage()))
                .toList();
    }

    private void holdDisks(boolean holds) {
        for (long sid = 1; sid <= 3; sid++) {
            members.member(sid).holdsDisk = holds;
        }
        members.settle();
    }

    @Test
    void aWriteWaitsForTheDiskAndAReadForTheWrite() {
        PeerHarness.Client client = members.connect(leader);
        holdDisks(true);
        client.create(1, "/a", "");
        client.getData(2, "/a", false);
        members.settle();
        members.pass(100);
        holdDisks(false);
        assertThat(recorded(leader))
                .containsExactly(
                        "CREATE /a: 100 of 100 ms in DISK", "GET_DATA /a: 100 of 100 ms in ORDER");
    }

    @Test
    void aWriteAndASyncWaitForTheQuorum() {
        PeerHarness.Client client = members.connect(leader);
        holdDisks(true);
        leader.sendsSlowly();
        client.create(1, "/a", "");
        client.request(2, OpCode.SYNC, out -> out.writeString("/s"));
        members.settle();
        members.pass(30);
        holdDisks(false);
        members.pass(120);
        leader.arrives();
        members.settle();
        assertThat(recorded(leader))
                .containsExactly(
                        "CREATE /a: 120 of 150 ms in QUORUM", "SYNC /s: 150 of 150 ms in QUORUM");
    }

    @Test
    void aWriteWaitsInTheQueueAndThenForTheLeader() {
        PeerHarness.Client client = members.connect(follower);
        follower.sendsSlowly();
        client.create(1, "/a", "");
        members.pass(200);
        follower.arrives();
        members.settle();

        client.setData(2, "/a", "");
        follower.harness.millis += 300;
        members.settle();
        assertThat(recorded(follower))
                .containsExactly(
                        "CREATE /a: 190 of 200 ms in LEADER",
                        "SET_DATA /a: 300 of 300 ms in QUEUE");
    }

    @Test
    void aWriteWaitsForTheNextLeader() {
        PeerHarness.Client client = members.connect(leader);
        leader.harness.peer.resign();
        while (!leader.harness.peer.isHolding()) {
            members.step();
        }
        leader.sendsSlowly();
        client.create(1, "/a", "");
        members.pass(200);
        leader.arrives();
        members.settle();
        assertThat(recorded(leader)).containsExactly("CREATE /a: 200 of 200 ms in ELECTION");
    }

    @Test
    void aWriteWaitsToBeApplied() {
        PeerHarness.Client client = members.connect(leader);
        leader.harness.auditBehind = true;
        members.pass(10);
        client.create(1, "/a", "");
        members.settle();
        members.pass(190);
        leader.harness.auditBehind = false;
        members.pass(10);
        assertThat(recorded(leader)).containsExactly("CREATE /a: 200 of 200 ms in APPLY");
    }

    @Test
    void fiveInASecondAreRecorded() {
        PeerHarness.Client client = members.connect(leader);
        for (int second = 1; second <= 2; second++) {
            for (int i = 0; i < 9; i++) {
                client.create(i, "/a" + second + i, "");
            }
            leader.harness.millis += 1_000;
            members.settle();
            assertThat(recorded(leader)).hasSize(5 * second);
        }
    }
}
