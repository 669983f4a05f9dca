package zabra.peer.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import zabra.peer.FakeAuditTrail;
import zabra.peer.exchange.ClientRequest;
import zabra.peer.exchange.OutputBatch;
import zabra.peer.limits.MemoryKind;
import zabra.peer.limits.MemoryLimits;
import zabra.peer.stats.ReplicaStats;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.Id;
import zabra.protocol.JuteReader;
import zabra.protocol.MultiHeader;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;
import zabra.protocol.txn.Txn;

final class ResponderTest {
    private static final List<String> LONG_PATHS =
            List.of("/" + "a".repeat(40_000), "/" + "b".repeat(40_000));

    private final List<String> audited = new ArrayList<>();
    private BudgetFixture server;
    private Responder responder;

    ResponderTest() {
        start(BudgetFixture.LIMITS);
    }

    private void start(MemoryLimits limits) {
        server = new BudgetFixture(limits);
        responder =
                new Responder(
                        server.shared,
                        server.ports.events(),
                        new ReplicaStats(),
                        new Auditor(new FakeAuditTrail(audited::add)),
                        new SlowRequests(null, null));
        responder.addLane(server.lane);
    }

    private void deliver() {
        assertThat(responder.postOutput()).isTrue();
        server.lane.onWakeUp();
        assertThat(responder.postOutput()).isFalse();
    }

    private void getData(int reservedBytes) {
        responder.answerInOrder(
                server.request(
                        OpCode.GET_DATA,
                        out -> out.writeString("/a").writeBoolean(false),
                        List.of(),
                        reservedBytes));
    }

    private void setWatches(List<String> paths, List<Id> identities) {
        responder.answerInOrder(
                server.request(
                        OpCode.SET_WATCHES,
                        out -> {
                            out.writeLong(0).writeInt(paths.size());
                            paths.forEach(out::writeString);
                            out.writeInt(0).writeInt(0);
                        },
                        identities,
                        0));
    }

    private ClientRequest delete() {
        return server.request(
                OpCode.DELETE, out -> out.writeString("/a").writeInt(-1), List.of(), 0);
    }

    private ErrorCode error() {
        deliver();
        JuteReader in = new JuteReader(server.client.inline.toByteArray());
        server.client.inline.clear();
        in.readInt();
        return ErrorCode.of(ReplyHeader.read(in).error());
    }

    /** The request must also stop counting as one in flight. */
    private void assertAbortedWithoutAnswer() {
        deliver();
        assertThat(server.client.kinds).containsOnly(OutputBatch.Kind.ABORT);
        assertThat(server.client.completed).isOne();
        assertThat(server.client.inline.position()).isZero();
        assertThat(server.account(MemoryKind.REPLIES).used()).isZero();
    }

    @Test
    void aBatchIsFullAfterManyReplies() {
        assertThat(responder.lanes()).containsExactly(server.lane);
        server.create("/a", 40_000);
        getData(41_000);
        assertThat(responder.isBatchFull()).isFalse();
        getData(41_000);
        assertThat(responder.isBatchFull()).isTrue();
    }

    @Test
    void aReplyThatIsLongerThanExpectedIsChargedToTheBudget() {
        server.create("/a", 2_000);
        getData(2_000);
        assertThat(server.account(MemoryKind.REPLIES).used()).isZero();
        getData(0);
        assertThat(server.account(MemoryKind.REPLIES).used()).isGreaterThan(2_000);
    }

    @Test
    void withoutMemoryALongReplyNeedsItsReservedRoom() {
        server.create("/a", 10_000);
        server.account(MemoryKind.REPLIES).set(1L << 30);
        getData(10_000);
        assertThat(error()).isEqualTo(ErrorCode.OK);
        getData(0);
        assertThat(error()).isEqualTo(ErrorCode.SYSTEMERROR);
    }

    @Test
    void missedEventsThatDoNotFitCloseTheConnection() {
        start(BudgetFixture.limits(64 << 10, 16 << 10));
        setWatches(LONG_PATHS, List.of());
        assertAbortedWithoutAnswer();
        assertThat(server.told).containsExactly("REPLY_SIZE");
    }

    @Test
    void watchesThatDoNotFitCloseTheConnection() {
        server.account(MemoryKind.TREE).set(1L << 30);
        server.shared.budget().divide();
        // Restored watches may take an eighth of the working part beyond their limit.
        int bytes = (int) server.shared.budget().limits().workingBytes() / 4;
        setWatches(List.of("/" + "a".repeat(bytes)), List.of());
        assertAbortedWithoutAnswer();
        assertThat(server.told).containsExactly("WATCHER");
    }

    @Test
    void aReadThatFailsClosesItsConnectionAndLeavesNothingBehind() {
        List<Acl> acl = List.of(new Acl(Acl.ALL, new Id("ip", "10.0.0.1")));
        server.apply(new Txn.Create(OpCode.CREATE, "/a", null, acl, false, -1));
        List<Id> broken =
                new AbstractList<>() {
                    @Override
                    public Id get(int index) {
                        throw new IllegalStateException("a bug");
                    }

                    @Override
                    public int size() {
                        return 1;
                    }
                };
        setWatches(List.of(LONG_PATHS.getFirst(), LONG_PATHS.getLast(), "/gone", "/a"), broken);
        assertAbortedWithoutAnswer();
        assertThat(server.told).containsExactly("a bug");
    }

    @Test
    void aRefusedWriteIsAudited() {
        responder.answerInOrder(delete().refused(ErrorCode.NOTREADONLY));
        assertThat(error()).isEqualTo(ErrorCode.NOTREADONLY);
        assertThat(audited).containsExactly("delete /a failed");
    }

    @Test
    void aWriteOfAMovedSessionEndsItsConnection() {
        responder.answer(delete(), Txn.Failed.of(ErrorCode.SESSIONMOVED));
        assertThat(server.handle.isAborted()).isTrue();
        assertAbortedWithoutAnswer();
    }

    @Test
    void aKeeperWriteIsNotAnsweredWithTheTransactionOfAnotherRequest() {
        ClientRequest request = server.request(OpCode.MULTI, MultiHeader.END::write, List.of(), 0);
        request.setKeeperWrite(true);
        responder.answer(request, new Txn.Multi(List.of(new Txn.Check("/", 0))));
        assertAbortedWithoutAnswer();
    }
}
