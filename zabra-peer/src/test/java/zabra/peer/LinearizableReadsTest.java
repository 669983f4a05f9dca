package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.peer.PeerHarness.Client;
import zabra.peer.connection.WaitReason;
import zabra.peer.ensemble.MemberOptions;
import zabra.peer.exchange.Extensions;
import zabra.protocol.ErrorCode;
import zabra.protocol.OpCode;
import zabra.protocol.RequestHeader;

final class LinearizableReadsTest {
    private final Members members = new Members(3, new MemberOptions(false, false, true));
    private Members.One follower;
    private Client reader;

    @BeforeEach
    void start() {
        for (long sid = 1; sid <= 3; sid++) {
            members.start(sid, new Extensions.Options(false, List.of("/a")));
        }
        members.pass(1_000);
        follower = members.follower();
        reader = members.connect(follower);
    }

    private long rounds() {
        return follower.harness.peer.replica().stats().answered().get(OpCode.SYNC).count();
    }

    @Test
    void readsShareARoundButNeverOneThatBeganBeforeThem() {
        List<Client> others = Stream.generate(() -> members.connect(follower)).limit(10).toList();
        reader.getData(1, "/a", false);
        reader.getData(2, "/a", false);
        others.forEach(other -> other.getData(1, "/a/b", false));
        while (rounds() == 0) {
            assertThat(reader.xids()).isEmpty();
            members.step();
        }
        assertThat(reader.xids()).containsExactly(1);
        members.settle();
        assertThat(reader.xids()).containsExactly(2);
        assertThat(others).allMatch(other -> other.xids().size() == 1);
        assertThat(rounds()).isLessThanOrEqualTo(3);
    }

    @Test
    void withoutAQuorumOnlyOtherPathsAreRead() {
        Client ofLeader = members.connect(members.leader());
        members.followers().forEach(Members.One::sendsSlowly);
        ofLeader.getData(1, "/ab", false);
        for (int xid = 2; xid <= 500; xid++) {
            ofLeader.getData(xid, "/a", false);
        }
        members.pass(100);
        assertThat(ofLeader.xids()).containsExactly(1);
        assertThat(ofLeader.transport.reading).isFalse();
        assertThat(ofLeader.connection.waitReasons()).containsExactly(WaitReason.READ_ROUND);
        members.followers().forEach(Members.One::arrives);
        members.pass(100);
        assertThat(ofLeader.xids()).hasSize(499).isSorted();
        assertThat(ofLeader.transport.reading).isTrue();
        assertThat(ofLeader.connection.waitReasons()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({",1", "' ',1", "/,1", "/a,1", "/a/,1", "/a/lock-,1", "/ab,0", "/b,0"})
    void getEphemeralsWaitsIfItsPrefixCanMatchALinearizablePath(String prefix, int expected) {
        reader.request(1, OpCode.GET_EPHEMERALS, out -> out.writeString(prefix));
        members.settle();
        assertThat(reader.errors()).containsExactly(ErrorCode.OK);
        assertThat(rounds()).isEqualTo(expected);
    }

    @Test
    void aReadOnlyServerRefusesThem() {
        members.leader().answersNoSync = true;
        reader.getData(1, "/a", false);
        List.of(members.followers().getLast(), members.leader()).forEach(members::end);
        members.pass(5_000);
        assertThat(reader.transport.aborted).isTrue();

        Client late = follower.harness.new Client();
        late.connect(0, new byte[16], true);
        members.settle();
        late.frames();
        late.getData(1, "/a", false);
        late.getData(2, "/b", false);
        members.settle();
        assertThat(late.errors()).containsExactly(ErrorCode.NOTREADONLY, ErrorCode.NONODE);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 500})
    void aSessionLivesWhileItsPingsWaitBehindReads(int reads) {
        members.leader().answersNoSync = true;
        for (int xid = 1; xid <= reads; xid++) {
            reader.getData(xid, "/a", false);
        }
        for (int second = 0; second < 40; second += 10) {
            if (reader.transport.reading) {
                reader.request(RequestHeader.PING_XID, OpCode.PING, _ -> {});
            }
            members.pass(10_000);
        }
        assertThat(members.leader().harness.told).doesNotContain("session expired");
    }
}
