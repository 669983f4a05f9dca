package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import zabra.protocol.ErrorCode;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;
import zabra.protocol.Slice;

/** A lane registers the watches of one batch of input together. No client may notice that. */
final class WatchBatchTest {
    private static final int DATA_WATCH = 2;

    private final PeerHarness harness = new PeerHarness();
    private final PeerHarness.Client client = harness.connect();
    private final JuteWriter input = new JuteWriter();

    private void watch(String path) {
        input.writeBytes(
                Slice.of(
                        PeerHarness.frame(
                                1,
                                OpCode.EXISTS,
                                out -> out.writeString(path).writeBoolean(true))));
    }

    @ParameterizedTest
    @EnumSource(names = {"CHECK_WATCHES", "REMOVE_WATCHES"})
    void aLaterRequestFindsTheWatch(OpCode op) {
        watch("/");
        input.writeBytes(
                Slice.of(
                        PeerHarness.frame(
                                2, op, out -> out.writeString("/").writeInt(DATA_WATCH))));
        client.send(input.toByteArray());
        assertThat(client.errors()).containsExactly(ErrorCode.OK, ErrorCode.OK);
        assertThat(harness.peer.watches().count()).isEqualTo(op == OpCode.CHECK_WATCHES ? 1 : 0);
    }

    @Test
    void everyWatchOfALongInputIsRegistered() {
        for (int i = 0; i < 300; i++) {
            watch("/" + i);
        }
        client.send(input.toByteArray());
        harness.pass(0);
        assertThat(harness.peer.watches().count()).isEqualTo(300);
    }

    @Test
    void aWatchBetweenTwoWritesFires() {
        client.setData(1, "/", "a");
        client.getData(2, "/", true);
        client.setData(3, "/", "b");
        harness.sync();
        assertThat(client.xids()).containsExactly(1, 2, ReplyHeader.NOTIFICATION_XID, 3);
    }
}
