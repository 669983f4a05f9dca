package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import zabra.peer.limits.MemoryLimits;
import zabra.protocol.ErrorCode;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.MultiHeader;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;
import zabra.protocol.Stat;

final class MultiReadLimitsTest {
    /** The error of a multiRead, which must be the same alone and behind a sync. */
    private static ErrorCode read(int opsMax, long bytesMax, int parts, int size) {
        PeerHarness harness =
                new PeerHarness(
                        new MemoryLimits(16 << 20, 4 << 20, 16 << 20, 4096, opsMax, bytesMax));
        PeerHarness.Client client = harness.connect();
        client.create(1, "/b", "x".repeat(size));
        harness.sync();
        Consumer<JuteWriter> body =
                out -> {
                    for (int i = 0; i < parts; i++) {
                        new MultiHeader(OpCode.GET_DATA.code(), false, -1).write(out);
                        out.writeString("/b").writeBoolean(false);
                    }
                    MultiHeader.END.write(out);
                };
        client.request(2, OpCode.MULTI_READ, body);
        harness.run();
        client.request(3, OpCode.SYNC, out -> out.writeString("/"));
        client.request(4, OpCode.MULTI_READ, body);
        harness.run();
        List<JuteReader> frames = client.frames();
        int error = ReplyHeader.read(frames.get(1)).error();
        assertThat(ReplyHeader.read(frames.get(3)).error()).isEqualTo(error);
        int length =
                error != 0
                        ? 0
                        : parts * (MultiHeader.LENGTH + 4 + size + Stat.LENGTH)
                                + MultiHeader.LENGTH;
        assertThat(List.of(frames.get(1).remaining(), frames.get(3).remaining()))
                .containsOnly(length);
        PeerHarness.Client neighbour = harness.connect();
        neighbour.getData(1, "/b", false);
        harness.run();
        assertThat(neighbour.errors()).containsExactly(ErrorCode.OK);
        return ErrorCode.of(error);
    }

    @Test
    void partsAreLimitedOnlyIfConfigured() {
        assertThat(read(0, 0, 20_000, 10)).isEqualTo(ErrorCode.OK);
        assertThat(read(1000, 0, 1000, 10)).isEqualTo(ErrorCode.OK);
        assertThat(read(1000, 0, 1001, 10)).isEqualTo(ErrorCode.BADARGUMENTS);
    }

    @Test
    void theLimitOfBytesCountsTheData() {
        assertThat(read(0, 1_000_000, 4, 250_000)).isEqualTo(ErrorCode.OK);
        assertThat(read(0, 999_999, 4, 250_000)).isEqualTo(ErrorCode.BADARGUMENTS);
    }

    @Test
    void aReplyThatCannotFitIsRefusedWhateverTheLimits() {
        assertThat(read(0, 0, 300, 500_000)).isEqualTo(ErrorCode.BADARGUMENTS);
    }
}
