package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import zabra.peer.connection.SlowClients;
import zabra.peer.limits.Limit;
import zabra.peer.limits.MemoryKind;
import zabra.peer.limits.MemoryLimits;
import zabra.protocol.ErrorCode;
import zabra.protocol.JuteReader;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;
import zabra.protocol.Stat;

/** Replies stay within the memory budget, and a client that reads them gets them all. */
final class ReplyMemoryTest {
    private static final int SIZE = 500_000;
    private final PeerHarness harness = new PeerHarness(MemoryLimits.ofHeap(32L << 20));
    private final PeerHarness.Client writer = harness.connect();
    private final Random random = new Random(1);

    private String text() {
        return random.ints(SIZE, 'a', 'z')
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    private long outputBytes() {
        return harness.used(MemoryKind.REPLIES) + harness.used(MemoryKind.UNREAD);
    }

    private static List<String> data(List<JuteReader> frames) {
        return frames.stream()
                .map(frame -> {
                    assertThat(ReplyHeader.read(frame).error()).isZero();
                    return frame.readString();
                })
                .toList();
    }

    @Test
    void readsBehindASyncAreAnsweredAsFastAsTheClientReads() {
        String text = text();
        writer.create(1, "/b", text);
        harness.sync();
        PeerHarness.Client client = harness.connect();
        client.transport.full = true;
        client.request(1, OpCode.SYNC, out -> out.writeString("/"));
        for (int i = 0; i < 100; i++) {
            client.getData(2 + i, "/b", false);
        }
        List<String> replies = new ArrayList<>();
        for (int i = 0; i < 1000; i++) {
            harness.pass(1000);
            assertThat(outputBytes()).isLessThan(5 * SIZE);
            client.readOnce();
            replies.addAll(data(client.frames()));
            if (replies.size() == 101) {
                break;
            }
        }
        assertThat(replies.stream().filter(text::equals).count()).isEqualTo(100);
        assertThat(client.transport.closed).isFalse();
        assertThat(outputBytes()).isZero();
    }

    @Test
    void readsOfAZnodeThatGrowsBeforeThemShareOneCopy() {
        writer.create(1, "/b", "");
        harness.sync();
        writer.frames();
        writer.transport.full = true;
        String text = text();
        writer.setData(2, "/b", text);
        for (int i = 0; i < 50; i++) {
            writer.getData(3 + i, "/b", false);
        }
        writer.setData(53, "/b", "later");
        harness.pass(0);
        assertThat(outputBytes()).isBetween((long) SIZE, 2L * SIZE);
        writer.readAll();
        assertThat(data(writer.frames().subList(1, 51)).stream().allMatch(text::equals)).isTrue();
    }

    /** Each keeps another version of the znode, until the last one has to wait. */
    private List<PeerHarness.Client> fillBudget() {
        // All replies begin at one instant, as they do after a fast reader has made room.
        harness.peer.connections().longReplies().resize(0, Integer.MAX_VALUE);
        writer.create(1, "/b", "");
        List<PeerHarness.Client> clients = new ArrayList<>();
        while (clients.size() < 100 && !harness.peer.budget().of(MemoryKind.REPLIES).hasWaiters()) {
            writer.setData(2, "/b", text());
            harness.pass(0);
            clients.add(harness.connect());
            clients.getLast().transport.full = true;
            clients.getLast().getData(1, "/b", false);
        }
        clients.getLast().transport.full = false;
        assertThat(outputBytes()).isLessThan(8L << 20);
        return clients;
    }

    @Test
    void aClientThatReadsNothingIsDisconnectedOnlyForOneThatWaits() {
        List<PeerHarness.Client> clients = fillBudget();
        writer.frames();
        writer.getData(9, "/", false);
        assertThat(writer.xids()).containsExactly(9);
        harness.pass(SlowClients.STALLED_MILLIS - 100);
        assertThat(clients.getLast().frames()).isEmpty();
        harness.pass(100);
        assertThat(clients.getLast().xids()).containsExactly(1);
        assertThat(harness.limits).containsOnly(Limit.STALLED_READER).hasSizeLessThan(4);
    }

    @Test
    void slowReadersStayConnectedWhileAnotherWaits() {
        List<PeerHarness.Client> clients = fillBudget();
        for (int i = 0; i < 12; i++) {
            clients.forEach(PeerHarness.Client::readOnce);
            harness.pass(2000);
        }
        assertThat(harness.limits).isEmpty();
        clients.forEach(client -> assertThat(client.xids()).containsExactly(1));
    }

    @Test
    void theBacklogIsSentBeforeTheConnectionCloses() {
        writer.transport.full = true;
        writer.create(1, "/b", text());
        writer.getData(2, "/b", false);
        writer.request(3, OpCode.CLOSE_SESSION, _ -> {});
        harness.pass(0);
        assertThat(writer.transport.closed).isFalse();
        writer.readAll();
        assertThat(writer.xids()).containsExactly(1, 2, 3);
        assertThat(writer.transport.closed).isTrue();
    }

    @Test
    void aClientThatDoesNotReadItsLastRepliesIsDisconnected() {
        writer.transport.full = true;
        writer.create(1, "/b", text());
        writer.getData(2, "/b", false);
        writer.request(3, OpCode.CLOSE_SESSION, _ -> {});
        harness.pass(0);
        for (int i = 0; i < 1000 && !writer.transport.closed; i++) {
            writer.readOnce();
        }
        assertThat(outputBytes()).isPositive();
        harness.pass(SlowClients.STALLED_MILLIS);
        assertThat(writer.transport.aborted).isTrue();
        assertThat(outputBytes()).isZero();
    }

    @Test
    void aLongListArrivesWhole() {
        writer.create(1, "/p", "");
        List<String> names = IntStream.range(0, 1500).mapToObj(i -> "é".repeat(400) + i).toList();
        names.forEach(name -> writer.create(2, "/p/" + name, ""));
        harness.pass(0);
        writer.frames();
        writer.request(3, OpCode.GET_CHILDREN2, out -> out.writeString("/p").writeBoolean(false));
        harness.run();
        JuteReader reply = writer.frames().getFirst();
        ReplyHeader.read(reply);
        assertThat(Set.copyOf(reply.readStrings())).isEqualTo(Set.copyOf(names));
        assertThat(reply.remaining()).isEqualTo(Stat.LENGTH);
    }

    @Test
    void aListThatCannotFitIsRefusedAndALargeZnodeIsNot() {
        writer.create(1, "/b", text());
        for (int i = 0; i < 70; i++) {
            writer.create(2, "/b/" + "n".repeat(100_000) + i, "");
            harness.pass(2);
        }
        assertThat(writer.errors()).containsOnly(ErrorCode.OK);
        PeerHarness.Client other = harness.connect();
        writer.request(3, OpCode.GET_CHILDREN, out -> out.writeString("/b").writeBoolean(false));
        other.getData(1, "/b", false);
        harness.pass(2);
        assertThat(writer.errors()).containsExactly(ErrorCode.SYSTEMERROR);
        assertThat(harness.limits).containsExactly(Limit.REPLY_SIZE);
        assertThat(data(other.frames()).getFirst()).hasSize(SIZE);
    }
}
