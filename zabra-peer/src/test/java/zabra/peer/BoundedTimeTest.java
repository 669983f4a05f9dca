package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import zabra.peer.replica.Replica;
import zabra.peer.replica.ReplicaHost;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.JuteWriter;
import zabra.protocol.MultiHeader;
import zabra.protocol.OpCode;

/** Requests with much work and small replies keep neither a lane nor the replica for long. */
final class BoundedTimeTest {
    private static final int REQUESTS = 200;
    private static final int FEW_MILLIS = 10;

    private final PeerHarness harness = new PeerHarness();
    private final Replica replica = harness.peer.replica();
    private final PeerHarness.Client greedy = harness.connect();

    BoundedTimeTest() {
        greedy.request(1, OpCode.AUTH, body(OpCode.AUTH));
        greedy.request(
                1,
                OpCode.CREATE,
                out -> {
                    Acl.writeList(out.writeString("/a").writeBuffer(new byte[0]), SlowScheme.ACL);
                    out.writeInt(0);
                });
        harness.pass(0);
        assertThat(greedy.errors()).containsExactly(ErrorCode.OK, ErrorCode.OK);
    }

    private static Consumer<JuteWriter> body(OpCode op) {
        return switch (op) {
            case AUTH -> out -> out.writeInt(0).writeString(SlowScheme.NAME).writeString("");
            case GET_ALL_CHILDREN_NUMBER -> out -> out.writeString("/a");
            case SET_DATA -> out -> out.writeString("/a").writeString("").writeInt(-1);
            case MULTI -> parts(OpCode.SET_DATA);
            case MULTI_READ -> parts(OpCode.GET_DATA);
            case SET_WATCHES ->
                    out -> {
                        out.writeLong(0).writeInt(REQUESTS);
                        Collections.nCopies(REQUESTS, "/a").forEach(out::writeString);
                        out.writeInt(0).writeInt(0);
                    };
            default -> out -> out.writeString("/a").writeBoolean(false);
        };
    }

    private static Consumer<JuteWriter> parts(OpCode op) {
        return out -> {
            for (int i = 0; i < REQUESTS; i++) {
                new MultiHeader(op.code(), false, -1).write(out);
                body(op).accept(out);
            }
            MultiHeader.END.write(out);
        };
    }

    private void flood(OpCode op) {
        JuteWriter all = new JuteWriter();
        for (int xid = 1; xid <= REQUESTS; xid++) {
            byte[] frame = PeerHarness.frame(xid, op, body(op));
            all.writeBytes(frame, 0, frame.length);
        }
        greedy.send(all.toByteArray());
    }

    private long millisOf(Runnable step) {
        long before = harness.millis;
        step.run();
        return harness.millis - before;
    }

    private void assertAllAreAnswered() {
        harness.pass(0);
        assertThat(greedy.xids().stream().filter(xid -> xid > 0))
                .isEqualTo(IntStream.rangeClosed(1, REQUESTS).boxed().toList());
    }

    @ParameterizedTest
    @EnumSource(
            names = {
                "GET_DATA",
                "EXISTS",
                "GET_CHILDREN",
                "GET_ALL_CHILDREN_NUMBER",
                "MULTI_READ",
                "SET_WATCHES",
                "AUTH"
            })
    void aConnectionKeepsItsLaneForAFewMilliseconds(OpCode op) {
        assertThat(millisOf(() -> flood(op))).isBetween(1L, (long) FEW_MILLIS);
        assertThat(millisOf(harness.lane::onWakeUp)).isBetween(1L, (long) FEW_MILLIS);
        assertAllAreAnswered();
    }

    @Test
    void aClientThatEndsItsInputStillTakesTurnsAndGetsAllAnswers() {
        flood(OpCode.EXISTS);
        boolean[] done = {false};
        while (!done[0]) {
            assertThat(millisOf(() -> done[0] = greedy.connection.onInputEnded()))
                    .isLessThan(FEW_MILLIS);
        }
        assertThat(greedy.xids()).hasSize(REQUESTS);
    }

    @ParameterizedTest
    @EnumSource(
            names = {"GET_DATA", "EXISTS", "GET_ALL_CHILDREN_NUMBER", "MULTI_READ", "SET_WATCHES"})
    void longReadsBehindAWriteDoNotDelayTheWritesOfOthers(OpCode op) {
        PeerHarness.Client modest = harness.connect();
        greedy.create(0, "/first", "");
        flood(op);
        modest.create(1, "/second", "");
        harness.run();
        replica.durable(harness.journal.last());
        assertThat(millisOf(replica::work)).isZero();
        assertThat(harness.peer.tree().lastZxid()).isEqualTo(harness.journal.last());
        assertAllAreAnswered();
    }

    @Test
    void readsThatAWriteHasMadeLongDoNotKeepTheTreeLock() {
        greedy.request(
                0,
                OpCode.SET_ACL,
                out -> {
                    Acl.writeList(out.writeString("/a"), Acl.OPEN);
                    out.writeInt(-1);
                });
        harness.pass(0);
        greedy.request(
                0,
                OpCode.SET_ACL,
                out -> {
                    Acl.writeList(out.writeString("/a"), SlowScheme.ACL);
                    out.writeInt(-1);
                });
        flood(OpCode.EXISTS);
        harness.run();
        replica.durable(harness.journal.last());
        assertThat(millisOf(replica::work)).isBetween(1L, (long) FEW_MILLIS);
        assertAllAreAnswered();
    }

    @Test
    void theReplicaEndsItsTurnBetweenLongWrites() {
        flood(OpCode.SET_DATA);
        assertThat(millisOf(replica::work)).isBetween(1L, (long) FEW_MILLIS);
        assertAllAreAnswered();
    }

    @ParameterizedTest
    @EnumSource(names = {"MULTI", "MULTI_READ", "SET_WATCHES"})
    void oneRequestChecksALongAclOnce(OpCode op) {
        assertThat(
                        millisOf(() -> {
                            greedy.request(1, op, body(op));
                            harness.pass(0);
                        }))
                .isOne();
        assertThat(greedy.errors()).containsOnly(ErrorCode.OK);
    }

    @Test
    void theAnswerForOneClientDoesNotAdmitAnother() {
        PeerHarness.Client stranger = harness.connect();
        for (PeerHarness.Client client : List.of(greedy, stranger)) {
            client.setData(1, "/a", "");
            client.getData(2, "/a", false);
        }
        harness.pass(0);
        assertThat(greedy.errors()).containsExactly(ErrorCode.OK, ErrorCode.OK);
        assertThat(stranger.errors()).containsExactly(ErrorCode.NOAUTH, ErrorCode.NOAUTH);
    }

    @Test
    void aHelpingThreadChecksNoLongAcl() {
        replica.runBy(
                new ReplicaHost() {
                    @Override
                    public void wakeUp() {}

                    @Override
                    public boolean mayHelp() {
                        return true;
                    }
                });
        assertThat(replica.maySleep()).isPositive();
        assertThat(millisOf(() -> greedy.setData(1, "/a", ""))).isZero();
        assertThat(replica.awake()).isTrue();
        harness.pass(0);
        assertThat(greedy.errors()).containsExactly(ErrorCode.OK);
    }
}
