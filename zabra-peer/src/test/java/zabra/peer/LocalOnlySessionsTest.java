package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import zabra.peer.ensemble.MemberOptions;
import zabra.peer.load.EndedSessions;
import zabra.protocol.ErrorCode;
import zabra.protocol.JuteReader;
import zabra.protocol.MultiHeader;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;

/** A session that only one server knows, and that must not become a global one. */
final class LocalOnlySessionsTest {
    private static final int EPHEMERAL = 1;

    private final Members members = Members.three(new MemberOptions(true, false, false));
    private final Members.One follower = members.follower();
    private final PeerHarness.Client client = members.connect(follower, null, 2 * Members.TICK);

    private List<EndedSessions.Reason> ends() {
        return follower.harness.peer.accounting().ended().entries().stream()
                .map(EndedSessions.Entry::reason)
                .toList();
    }

    @Test
    void itsCloseIsAnsweredAfterAWriteThatWaitsForTheNextLeader() {
        members.leader().harness.peer.resign();
        while (!follower.harness.peer.isHolding()) {
            members.step();
        }
        client.create(1, "/a", "");
        client.request(2, OpCode.CLOSE_SESSION, _ -> {});
        members.settle();
        assertThat(client.xids()).containsExactly(1, 2);
        assertThat(ends()).containsExactly(EndedSessions.Reason.CLOSED);
    }

    @Test
    void operatorsAreToldOfItsExpiry() {
        members.pass(4 * Members.TICK);
        assertThat(follower.harness.told).contains("session expired");
        assertThat(ends()).containsExactly(EndedSessions.Reason.EXPIRED);
    }

    @Test
    void itsNextConnectionIsServed() {
        PeerHarness.Client next = members.connect(follower, client, 30_000);
        next.getData(1, "/", false);
        members.settle();
        assertThat(next.errors()).containsExactly(ErrorCode.OK);
    }

    @Test
    void anEphemeralInAMultiIsRefusedAsAPart() {
        PeerHarness.Part part =
                new PeerHarness.Part(OpCode.CREATE, PeerHarness.createBody("/e", "", EPHEMERAL));
        client.request(1, OpCode.MULTI, PeerHarness.multiBody(part));
        members.settle();
        JuteReader reply = client.frames().getFirst();
        assertThat(ReplyHeader.read(reply).error()).isZero();
        assertThat(MultiHeader.read(reply).type()).isEqualTo(-1);
        assertThat(follower.harness.peer.tree().ephemeralCount()).isZero();
    }
}
