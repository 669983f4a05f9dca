package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import zabra.peer.ensemble.MemberOptions;
import zabra.protocol.ConnectRequest;
import zabra.protocol.ConnectResponse;
import zabra.protocol.Zxid;

/** Until the first write of an epoch, a ZooKeeper leader shows its clients the start of it. */
final class EpochStartTest {
    private final Members members = Members.three(new MemberOptions(false, false, true));
    private long lastWrite;
    private long epoch;

    /** The last write is in an older epoch. */
    @BeforeEach
    void electAgain() {
        members.connect(members.leader()).create(1, "/a", "x");
        members.settle();
        lastWrite = members.leader().harness.peer.replica().lastZxid();
        members.end(members.leader());
        members.pass(1_000);
        epoch = members.leader().harness.peer.view().epoch();
        assertThat(epoch).isGreaterThan(Zxid.epoch(lastWrite));
    }

    private boolean admits(Members.One server, long seen) {
        assertThat(server.harness.peer.replica().lastZxid()).isEqualTo(lastWrite);
        PeerHarness.Client client = server.harness.new Client();
        client.send(
                PeerHarness.connectFrame(
                        new ConnectRequest(0, seen, 30_000, 0, new byte[16], true, true)));
        members.settle();
        return !client.transport.aborted
                && !ConnectResponse.read(client.frames().getFirst()).isRefused();
    }

    private void admitsOnlyWhatItHas(Members.One server) {
        assertThat(admits(server, lastWrite + 1)).as("a write of the older epoch").isFalse();
        assertThat(admits(server, Zxid.of(epoch, 1))).as("a write of this epoch").isFalse();
        assertThat(admits(server, Zxid.of(epoch + 1, 0))).as("a later epoch").isFalse();
        assertThat(admits(server, Zxid.of(epoch, 0))).isTrue();
    }

    @Test
    void theLeaderHasTheStartOfItsEpoch() {
        admitsOnlyWhatItHas(members.leader());
    }

    @Test
    void aFollowerHasTheStartOfItsEpoch() {
        admitsOnlyWhatItHas(members.follower());
    }

    @Test
    void aReadOnlyServerHasTheStartOfItsLastEpoch() {
        Members.One last = members.follower();
        members.end(members.leader());
        members.pass(2 * Members.TICK);
        assertThat(last.harness.peer.isReadOnly()).isTrue();
        admitsOnlyWhatItHas(last);
    }
}
