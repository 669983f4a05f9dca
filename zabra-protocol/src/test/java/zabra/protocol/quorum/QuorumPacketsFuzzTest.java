package zabra.protocol.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import zabra.protocol.JuteWriter;
import zabra.protocol.MarshallingException;
import zabra.protocol.txn.MembershipTxn;

/**
 * The fuzzer's target for the quorum port and the election port. A decoder may only throw {@link
 * MarshallingException}, and must find the same messages however the stream is cut.
 *
 * <p>The first byte of an input selects the decoder, and the second the size of the pieces.
 */
public final class QuorumPacketsFuzzTest {
    private static final List<Supplier<StreamDecoder<?>>> DECODERS =
            List.of(
                    () -> new QuorumDecoder(QuorumDecoder.LENGTH_MAX_DEFAULT),
                    InitialMessageDecoder::new,
                    ElectionMessageDecoder::new,
                    AuthPacketDecoder::new);
    private static final String REFUSED = "refused";

    public static void fuzzerTestOneInput(byte[] input) {
        if (input.length > 2) {
            assertThat(decode(input, 1 + (input[1] & 0xff))).isEqualTo(decode(input, input.length));
        }
    }

    @Test
    void everySeedIsDecoded() {
        for (byte[] seed : seeds()) {
            fuzzerTestOneInput(seed);
            assertThat(decode(seed, 1)).hasSize(1).doesNotContain(REFUSED);
        }
    }

    private static List<String> decode(byte[] input, int piece) {
        StreamDecoder<?> decoder = DECODERS.get(Math.floorMod(input[0], DECODERS.size())).get();
        List<String> found = new ArrayList<>();
        try {
            int at = 2;
            while (at < input.length) {
                at += decoder.feed(input, at, Math.min(piece, input.length - at));
                Object message = decoder.take();
                if (message != null) {
                    found.add(message.getClass().getName() + " ends at " + at);
                }
                if (message instanceof QuorumMessage.Proposal proposal) {
                    MembershipTxn.text(proposal.txn());
                    proposal.decoded();
                }
            }
        } catch (MarshallingException e) {
            found.add(REFUSED);
        }
        return found;
    }

    public static List<byte[]> seeds() {
        List<byte[]> seeds = new ArrayList<>();
        for (Capture packet : Capture.read("leader-port.txt")) {
            if (!packet.name().equals("STREAM")) {
                seeds.add(seed(0, packet.bytes()));
            }
        }
        for (Capture packet : Capture.read("election-port.txt")) {
            seeds.add(seed(packet.name().equals("INITIAL") ? 1 : 2, packet.bytes()));
        }
        seeds.add(
                seed(
                        3,
                        new JuteWriter()
                                .writeLong(AuthPacket.MAGIC)
                                .writeInt(0)
                                .writeString("token")
                                .toByteArray()));
        return seeds;
    }

    private static byte[] seed(int decoder, byte[] bytes) {
        return ByteBuffer.allocate(2 + bytes.length)
                .put((byte) decoder)
                .put((byte) 6)
                .put(bytes)
                .array();
    }
}
