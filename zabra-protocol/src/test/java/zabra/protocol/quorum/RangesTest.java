package zabra.protocol.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;

/** How two servers of ours agree on ranges, in bytes that ZooKeeper passes over. */
final class RangesTest {
    private static final LearnerInfo OLDER =
            LearnerInfo.withRanges(1, 9).withPreference(Optional.empty());

    private static byte[] bytes(QuorumMessage message) {
        JuteWriter out = new JuteWriter();
        QuorumCodec.write(out, message);
        return Arrays.copyOf(out.array(), out.position());
    }

    private static void assertMarked(QuorumMessage plain, QuorumMessage marked) {
        byte[] without = bytes(plain);
        byte[] with = bytes(marked);
        assertThat(with).hasSize(without.length + 8);
        // Behind type, zxid and length all is as without, up to where that ends.
        assertThat(Arrays.copyOfRange(with, 16, without.length - 4))
                .isEqualTo(Arrays.copyOfRange(without, 16, without.length - 4));
        assertThat(QuorumCodec.read(new JuteReader(with))).isEqualTo(marked);
        assertThat(QuorumCodec.read(new JuteReader(without))).isEqualTo(plain);
    }

    @Test
    void aLearnerOffersRangesBehindWhatZooKeeperReads() {
        assertMarked(
                new QuorumMessage.FollowerInfo(3, LearnerInfo.of(1, 9)),
                new QuorumMessage.FollowerInfo(3, OLDER));
    }

    @Test
    void aLeaderAgreesBehindWhatZooKeeperReads() {
        assertMarked(
                new QuorumMessage.LeaderInfo(3, LearnerInfo.PROTOCOL_VERSION),
                new QuorumMessage.LeaderInfo(3, LearnerInfo.PROTOCOL_VERSION, true, false, false));
    }

    @Test
    void aLeaderSaysThatItRecordsMovesBehindWhatOlderReleasesRead() {
        assertMarked(
                new QuorumMessage.LeaderInfo(3, LearnerInfo.PROTOCOL_VERSION, true, false, false),
                new QuorumMessage.LeaderInfo(3, LearnerInfo.PROTOCOL_VERSION, true, true, false));
    }

    @Test
    void theMarksForMovingTheLeaderAreBehindWhatOlderReleasesRead() {
        assertMarked(
                new QuorumMessage.LeaderInfo(3, LearnerInfo.PROTOCOL_VERSION, true, true, false),
                new QuorumMessage.LeaderInfo(3, LearnerInfo.PROTOCOL_VERSION, true));
        for (LeaderPreference preference : LeaderPreference.values()) {
            for (LearnerInfo older : List.of(OLDER, OLDER.withHeartbeats(true))) {
                assertMarked(
                        new QuorumMessage.FollowerInfo(3, older),
                        new QuorumMessage.FollowerInfo(
                                3, older.withPreference(Optional.of(preference))));
            }
        }
    }

    @Test
    void anAnswerThatAwaitsItsCommitIsValidForOlderReleases() {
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
    void aLearnerOffersHeartbeatsBehindWhatOlderReleasesRead() {
        QuorumMessage offer = new QuorumMessage.FollowerInfo(3, OLDER.withHeartbeats(true));
        byte[] bytes = bytes(offer);
        assertThat(QuorumCodec.read(new JuteReader(bytes))).isEqualTo(offer);
        bytes[bytes.length - 5] ^= 1;
        assertThat(QuorumCodec.read(new JuteReader(bytes)))
                .isEqualTo(new QuorumMessage.FollowerInfo(3, OLDER));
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

    @Test
    void otherBytesBehindAreNoOffer() {
        byte[] with = bytes(new QuorumMessage.FollowerInfo(3, OLDER));
        with[with.length - 5] ^= 1;
        assertThat(QuorumCodec.read(new JuteReader(with)))
                .isEqualTo(new QuorumMessage.FollowerInfo(3, LearnerInfo.of(1, 9)));
    }
}
