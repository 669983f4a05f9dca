package zabra.protocol.quorum;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;

/** How a Zabra server shows itself, in bytes that ZooKeeper passes over. */
final class MarksTest {
    private static byte[] bytes(QuorumMessage message) {
        JuteWriter out = new JuteWriter();
        QuorumCodec.write(out, message);
        return Arrays.copyOf(out.array(), out.position());
    }

    /** Behind type, zxid and length, the marks follow ZooKeeper's data. Four bytes end a packet. */
    private static void assertMarked(QuorumMessage plain, QuorumMessage marked, String marks) {
        byte[] without = bytes(plain);
        byte[] with = bytes(marked);
        assertThat(new String(with, 16, with.length - 20, ISO_8859_1))
                .isEqualTo(new String(without, 16, without.length - 20, ISO_8859_1) + marks);
        assertThat(QuorumCodec.read(new JuteReader(with))).isEqualTo(marked);
        assertThat(QuorumCodec.read(new JuteReader(without))).isEqualTo(plain);
        for (int at = without.length - 4; at < with.length - 4; at += 8) {
            byte[] other = with.clone();
            other[at] ^= 1;
            assertThat(QuorumCodec.read(new JuteReader(other))).as("other bytes").isEqualTo(plain);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "false, LAST_RESORT, ZABRARNGZABRALD0ZABRAPRB",
        "false, NORMAL, ZABRARNGZABRALD1ZABRAPRB",
        "true, PREFERRED, ZABRARNGZABRAHBTZABRALD2ZABRAPRB"
    })
    void aLearnerSendsTheReleasedMarks(boolean heartbeats, LeaderPreference wanted, String marks) {
        assertMarked(
                new QuorumMessage.FollowerInfo(3, LearnerInfo.of(1, 9)),
                new QuorumMessage.FollowerInfo(3, LearnerInfo.ofZabra(1, 9, heartbeats, wanted)),
                marks);
    }

    @Test
    void aLeaderSendsTheReleasedMarks() {
        assertMarked(
                new QuorumMessage.LeaderInfo(3, LearnerInfo.PROTOCOL_VERSION),
                new QuorumMessage.LeaderInfo(3, LearnerInfo.PROTOCOL_VERSION, true),
                "ZABRARNGZABRAMOVZABRALDR");
    }

    @Test
    void anAnswerThatAwaitsItsCommitIsValidForZooKeeper() {
        QuorumMessage waits = new QuorumMessage.Revalidated(7, true, 0x2_0000_0003L, true);
        byte[] bytes = bytes(waits);
        assertThat(QuorumCodec.read(new JuteReader(bytes))).isEqualTo(waits);
        assertThat(new JuteReader().wrap(bytes, 24, 1).readBoolean()).isTrue();
    }

    @Test
    void theZxidOfAMoveIsInTheHeaderOfRevalidate() {
        QuorumMessage named = new QuorumMessage.Revalidated(7, true, 0x2_0000_0003L, false);
        byte[] with = bytes(named);
        assertThat(QuorumCodec.read(new JuteReader(with))).isEqualTo(named);
        Arrays.fill(with, 4, 12, (byte) -1);
        assertThat(with).isEqualTo(bytes(new QuorumMessage.Revalidated(7, true)));
    }

    @Test
    void aQueryIsAVoteWithAMarkBehindIt() {
        Notification plain = Notification.of(PeerState.FOLLOWING, 3, 7, 2, 1, "config");
        for (Notification vote : List.of(plain, plain.withProposed("next"))) {
            JuteWriter out = new JuteWriter();
            vote.asQuery().write(out);
            int length = out.position() - 4;
            assertThat(Notification.read(new JuteReader().wrap(out.array(), 4, length)))
                    .isEqualTo(vote.asQuery());
            assertThat(Notification.read(new JuteReader().wrap(out.array(), 4, length - 1)))
                    .isEqualTo(vote);
        }
    }
}
