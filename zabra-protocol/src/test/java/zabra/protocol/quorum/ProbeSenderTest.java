package zabra.protocol.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;

/** A probe names its sender in the place of an address. */
final class ProbeSenderTest {
    private static CallPacket decode(JuteWriter out) {
        CallPacketDecoder decoder = new CallPacketDecoder(0);
        assertThat(decoder.feed(out.array(), 0, out.position())).isEqualTo(out.position());
        return decoder.take();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 255, 999_999_999_999_999_999L})
    void bothPortsReadTheSender(long sender) {
        JuteWriter call = new JuteWriter();
        new CallPacket(new byte[0], OptionalLong.of(sender)).write(call);
        JuteWriter greeting = new JuteWriter();
        InitialMessage.probeBy(sender).write(greeting);

        assertThat(decode(call).sender()).hasValue(sender);
        assertThat(InitialMessage.read(new JuteReader(greeting.toByteArray())).probeSender())
                .hasValue(sender);
    }

    @Test
    void aCallMayNameNoSender() {
        JuteWriter call = new JuteWriter();
        call.writeInt(0x5a80).writeLong(0).writeBuffer(new byte[0]).writeInt(-1);

        assertThat(decode(call).sender()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"zk1", "1", "#", "#x", "#-1", "#99999999999999999999"})
    void anyOtherHostNamesNoSender(String host) {
        InitialMessage probe =
                new InitialMessage(
                        InitialMessage.Form.V1,
                        InitialMessage.PROBE,
                        List.of(new PeerAddress(host, 3888)));

        assertThat(probe.probeSender()).isEmpty();
    }

    /** A leader compares this text with the answer of a learner of another release. */
    @Test
    void theTextOfARefusalStays() {
        assertThat(QuorumMessage.Probed.NOT_ADMITTED)
                .isEqualTo(
                        "member.admit=listed refuses the connection. The log of the refusing server"
                                + " says why");
    }
}
