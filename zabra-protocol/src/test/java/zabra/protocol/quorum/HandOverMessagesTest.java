package zabra.protocol.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.MarshallingException;
import zabra.protocol.txn.PastDigest;

/** The messages of servers that stop in good order, which ZooKeeper does not know. */
final class HandOverMessagesTest {
    private static Stream<QuorumMessage> messages() {
        return Stream.of(
                new QuorumMessage.Prepare(3, 7),
                new QuorumMessage.Prepared(7),
                new QuorumMessage.HandOver(3, 0x6_0000_0009L, 12),
                new QuorumMessage.HandOver(3, 9, 12, QuorumMessage.HandOver.Cause.CHOICE),
                new QuorumMessage.MoveLeader(3, true),
                new QuorumMessage.MoveAnswer(MoveVerdict.BEHIND, 3),
                new QuorumMessage.MoveAnswer(MoveVerdict.CANNOT_CONNECT, 3, "s2:2888: refused"),
                new QuorumMessage.Probe(7, QuorumMessage.Probe.DISK),
                new QuorumMessage.Probed(7, 2, ""),
                new QuorumMessage.Probed(7, 2, "connection refused"),
                new QuorumMessage.FollowerInfo(
                        7, LearnerInfo.ofZabra(1, 9, false, LeaderPreference.NORMAL)),
                new QuorumMessage.Leaving(),
                new QuorumMessage.CopyRequest(
                        LearnerInfo.ofZabra(1, 9, false, LeaderPreference.NORMAL)),
                new QuorumMessage.Heartbeats(100),
                new QuorumMessage.Lease(7),
                new QuorumMessage.Snap(9, new PastDigest(4, -5)),
                new QuorumMessage.Checksum(0x1_0000_0002L, -5));
    }

    private static byte[] bytes(QuorumMessage message) {
        JuteWriter out = new JuteWriter();
        QuorumCodec.write(out, message);
        return out.toByteArray();
    }

    @ParameterizedTest
    @MethodSource("messages")
    void areReadAsTheyWereWritten(QuorumMessage message) {
        byte[] bytes = bytes(message);
        assertThat(QuorumCodec.read(new JuteReader(bytes))).isEqualTo(message);
    }

    @ParameterizedTest
    @MethodSource("messages")
    void areRefusedWhereTheyAreCutShort(QuorumMessage message) {
        byte[] bytes = bytes(message);
        for (int length = 0; length < bytes.length; length++) {
            JuteReader cut = new JuteReader(Arrays.copyOf(bytes, length));
            assertThatExceptionOfType(MarshallingException.class)
                    .isThrownBy(() -> QuorumCodec.read(cut));
        }
    }

    @Test
    void areRefusedWithoutTheirData() {
        for (String type : new String[] {"00005a01", "00005a03", "00005a0a", "00005a0b"}) {
            byte[] bytes = HexFormat.of().parseHex(type + "0000000700000000" + "ffffffffffffffff");
            assertThatExceptionOfType(MarshallingException.class)
                    .isThrownBy(() -> QuorumCodec.read(new JuteReader(bytes)));
        }
    }

    @Test
    void keepTheirCodes() {
        assertThat(
                        Arrays.stream(MoveVerdict.values())
                                .map(each -> each + "=" + each.code)
                                .toList()
                                .toString())
                .startsWith(
                        "[LEADS=0, POSSIBLE=1, FAILED=2, NO_LEADER=3, ZOOKEEPER_LEADS=4, BUSY=5,"
                                + " SLOW_DISK=6, NO_VOTER=7, ABSENT=8, JOINING=9, ZOOKEEPER=10,"
                                + " BEHIND=12, CANNOT_CONNECT=13, CANNOT_WRITE=14");
        assertThat(Arrays.toString(QuorumMessage.HandOver.Cause.values()))
                .startsWith("[NEED, PREFERENCE, CHOICE");
    }

    @Test
    void areFarFromWhatZooKeeperSends() {
        for (int code : new int[] {0, 20, 0x5a00, 0x5a0d, -1}) {
            assertThat(PacketType.of(code)).isNull();
        }
        for (PacketType type : PacketType.values()) {
            assertThat(PacketType.of(type.code())).isEqualTo(type);
        }
    }
}
