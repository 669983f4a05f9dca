package zabra.protocol.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import zabra.protocol.JuteWriter;
import zabra.protocol.MarshallingException;

final class CallPacketTest {
    private static byte[] encode(byte[] data) {
        JuteWriter out = new JuteWriter();
        new CallPacket(data).write(out);
        return out.toByteArray();
    }

    @Test
    void packetsSurviveAnySplit() {
        CallPacketDecoder decoder = new CallPacketDecoder(100);
        for (int seed = 0; seed < 1_000; seed++) {
            Random random = new Random(seed);
            byte[] data = new byte[random.nextInt(101)];
            random.nextBytes(data);
            byte[] bytes = encode(data);
            int at = 0;
            while (at < bytes.length) {
                at += decoder.feed(bytes, at, 1 + random.nextInt(bytes.length - at));
            }
            assertThat(decoder.take().data()).as("seed %d", seed).isEqualTo(data);
        }
    }

    @Test
    void anInvalidHeadIsRefusedBeforeItsData() {
        for (byte[] bytes : List.of(encode(new byte[101]), encode(null), new byte[16])) {
            assertThatThrownBy(() -> new CallPacketDecoder(100).feed(bytes, 0, 16))
                    .isInstanceOf(MarshallingException.class);
        }
    }

    @Test
    void itsTypeIsNoTypeOfZab() {
        assertThat(PacketType.of(CallPacket.TYPE)).isNull();
    }
}
