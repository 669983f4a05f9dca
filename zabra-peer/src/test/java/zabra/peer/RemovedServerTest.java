package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import zabra.peer.ensemble.MemberOptions;
import zabra.protocol.ErrorCode;
import zabra.protocol.OpCode;
import zabra.tree.prepare.PrepareOptions;

/** A leader may refuse a server that is no member, so its clients do not wait for one. */
final class RemovedServerTest {
    private final Members members = new Members(4, MemberOptions.DEFAULT);
    private Members.One leader;

    @BeforeEach
    void start() {
        members.zabOptions = options -> options.withFailover(500).withReconfiguration();
        members.prepareOptions =
                new PrepareOptions(
                        false, false, true, true, true, PrepareOptions.TXN_BYTES_MAX_DEFAULT);
        leader = members.startAll().leader();
    }

    private void remove(Members.One one) {
        leader.harness.peer.replica().changeMembers(null, Long.toString(one.sid), -1);
        members.settle();
    }

    @Test
    void aRemovedLeaderDisconnectsItsClientsAtTheHandover() {
        PeerHarness.Client leaving = members.connect(leader);
        PeerHarness.Client staying = members.connect(members.follower());

        remove(leader);
        members.pass(500);

        assertThat(members.leader()).isNotSameAs(leader);
        assertThat(leaving.transport.aborted).isTrue();
        assertThat(staying.transport.aborted).isFalse();
    }

    @Test
    void aRemovedLeaderAnswersTheChangeAndTheWritesBeforeIt() {
        PeerHarness.Client writer = members.connect(leader);
        PeerHarness.Client operator = members.connect(leader);
        String leaving = Long.toString(leader.sid);
        operator.logInAsSuper();
        members.settle();
        assertThat(operator.errors()).containsExactly(ErrorCode.OK);

        writer.create(1, "/before", "");
        operator.request(
                1,
                OpCode.RECONFIG,
                out -> out.writeString(null).writeString(leaving).writeString(null).writeLong(-1));
        members.pass(500);

        assertThat(members.leader()).isNotSameAs(leader);
        assertThat(writer.errors()).containsExactly(ErrorCode.OK);
        assertThat(operator.errors()).containsExactly(ErrorCode.OK);
    }

    @Test
    void aRemovedFollowerServesItsClientsUntilItLosesTheLeader() {
        Members.One removed = members.follower();
        PeerHarness.Client client = members.connect(removed);
        remove(removed);
        members.pass(500);
        assertThat(client.transport.aborted).isFalse();

        members.end(leader);
        members.settle();

        assertThat(client.transport.aborted).isTrue();
    }
}
