package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.io.ByteArrayOutputStream;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import zabra.peer.limits.MemoryKind;
import zabra.protocol.ErrorCode;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;
import zabra.protocol.RequestHeader;

/**
 * Large requests share their arrays with the log, and large replies come from a cache. Clients
 * notice neither.
 */
final class LargeValuesTest {
    private static final int SIZE = 300_000;

    private final PeerHarness harness = new PeerHarness();
    private final PeerHarness.Client client = harness.connect();
    private final Random random = new Random(1);

    private byte[] value(int length) {
        byte[] value = new byte[length];
        random.nextBytes(value);
        return value;
    }

    private static Consumer<JuteWriter> set(String path, byte[] value) {
        return out -> out.writeString(path).writeBuffer(value).writeInt(-1);
    }

    private JuteReader ask(OpCode op, Consumer<JuteWriter> body) {
        client.request(1, op, body);
        harness.pass(0);
        JuteReader reply = client.frames().getFirst();
        assertThat(ReplyHeader.read(reply).error()).isZero();
        return reply;
    }

    private void create(String path) {
        ask(OpCode.CREATE, PeerHarness.createBody(path, "", 0));
    }

    private void delete(String path) {
        ask(OpCode.DELETE, out -> out.writeString(path).writeInt(-1));
    }

    private void assertData(String path, byte[] expected) {
        byte[] found =
                ask(OpCode.GET_DATA, out -> out.writeString(path).writeBoolean(false)).readBuffer();
        assertThat(Arrays.mismatch(found, expected)).isEqualTo(-1);
    }

    private void sendInParts(byte[] stream, int partMax) {
        for (int at = 0; at < stream.length; ) {
            int count = Math.min(stream.length - at, random.nextInt(1, partMax));
            client.connection.onBytes(stream, at, count);
            harness.lane.flush();
            harness.run();
            at += count;
        }
    }

    @Test
    void pipelinedWritesAndPingsSurviveAnyCutOfTheStream() {
        for (int i = 0; i < 4; i++) {
            create("/" + i);
        }
        for (int round = 0; round < 30; round++) {
            ByteArrayOutputStream stream = new ByteArrayOutputStream();
            List<byte[]> values = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                values.add(value(random.nextInt(SIZE >> random.nextInt(6))));
                stream.writeBytes(
                        PeerHarness.frame(i + 1, OpCode.SET_DATA, set("/" + i, values.getLast())));
                stream.writeBytes(PeerHarness.frame(RequestHeader.PING_XID, OpCode.PING, _ -> {}));
            }
            sendInParts(stream.toByteArray(), 65_536 >> random.nextInt(8));
            harness.pass(0);
            assertThat(client.errors()).hasSize(8).containsOnly(ErrorCode.OK);
            for (int i = 0; i < 4; i++) {
                assertData("/" + i, values.get(i));
            }
        }
        assertThat(harness.mismatches).isEmpty();
        assertThat(harness.used(MemoryKind.INPUT)).isZero();
    }

    @Test
    void aLargeWriteAllocatesOneArray() {
        create("/a");
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        byte[] frame = PeerHarness.frame(1, OpCode.SET_DATA, set("/a", value(SIZE)));
        long least = Long.MAX_VALUE;
        for (int i = 0; i < 10; i++) {
            long before = threads.getCurrentThreadAllocatedBytes();
            sendInParts(frame, 65_536);
            harness.sync();
            least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
        }
        assertThat(least).isBetween((long) SIZE, SIZE * 5L / 4);
    }

    @Test
    void znodesWithEqualStatsKeepTheirOwnData() {
        for (int life = 0; life < 2; life++) {
            create("/a");
            create("/b");
            byte[] a = value(SIZE);
            byte[] b = value(SIZE);
            ask(
                    OpCode.MULTI,
                    PeerHarness.multiBody(
                            new PeerHarness.Part(OpCode.SET_DATA, set("/a", a)),
                            new PeerHarness.Part(OpCode.SET_DATA, set("/b", b))));
            assertData("/a", a);
            assertData("/b", b);
            assertData("/a", a);
            delete("/a");
            delete("/b");
        }
        assertThat(harness.used(MemoryKind.REPLIES)).isZero();
    }

    @Test
    void aLongListShowsEachCreateAndDeleteAlsoAcrossSnapshots() {
        create("/q");
        Set<String> names = new TreeSet<>();
        for (int step = 0; step < 4_000; step++) {
            String name = random.nextInt(6_000) + "n".repeat(150);
            if (names.add(name)) {
                create("/q/" + name);
            } else {
                names.remove(name);
                delete("/q/" + name);
            }
            if (step % 50 == 1) {
                harness.peer.tree().image();
            }
            if (step % 100 < 3) {
                List<String> listed =
                        ask(OpCode.GET_CHILDREN, out -> out.writeString("/q").writeBoolean(false))
                                .readStrings();
                assertThat(listed.stream().sorted().toList().equals(List.copyOf(names)))
                        .as("step %d", step)
                        .isTrue();
            }
        }
        assertThat(harness.used(MemoryKind.REPLIES)).isZero();
    }
}
