package zabra.protocol.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.MarshallingException;

final class LeaseMessageTest {
    private final SplittableRandom random = new SplittableRandom(1);

    private List<SessionTouch> touches(int count) {
        return Stream.generate(() -> new SessionTouch(random.nextLong(), random.nextInt()))
                .limit(count)
                .toList();
    }

    private LeaseMessage any() {
        long epoch = random.nextLong();
        long round = random.nextLong();
        return switch (random.nextInt(3)) {
            case 0 -> new LeaseMessage.Ping(epoch, round);
            case 1 -> new LeaseMessage.Reply(epoch, round, touches(random.nextInt(5)));
            default -> new LeaseMessage.Lease(epoch, round, random.nextInt(Integer.MAX_VALUE));
        };
    }

    private static byte[] encode(LeaseMessage message) {
        JuteWriter out = new JuteWriter();
        message.write(out);
        return out.toByteArray();
    }

    private List<ElectionMessage> decode(byte[] bytes) {
        ElectionMessageDecoder decoder = new ElectionMessageDecoder();
        List<ElectionMessage> messages = new ArrayList<>();
        int offset = 0;
        while (offset < bytes.length) {
            offset += decoder.feed(bytes, offset, 1 + random.nextInt(bytes.length - offset));
            ElectionMessage message = decoder.take();
            if (message != null) {
                messages.add(message);
            }
        }
        return messages;
    }

    @Test
    void eachMessageIsReadAsItWasWritten() {
        for (int i = 0; i < 1_000; i++) {
            LeaseMessage message = any();
            assertThat(decode(encode(message))).containsExactly(message);
        }
    }

    @Test
    void onlyTheLastFrameOfALongReplyNamesTheRound() {
        int most = LeaseMessage.Reply.TOUCHES_MAX;
        List<SessionTouch> touches = touches(most + 1);
        assertThat(decode(encode(new LeaseMessage.Reply(2, 7, touches))))
                .containsExactly(
                        new LeaseMessage.Reply(
                                2, LeaseMessage.Reply.MORE_FOLLOWS, touches.subList(0, most)),
                        new LeaseMessage.Reply(2, 7, touches.subList(most, most + 1)));
    }

    @Test
    void aFrameThatEndsEarlyIsDropped() {
        byte[] whole = encode(new LeaseMessage.Reply(2, 7, touches(3)));
        for (int length = 5; length < whole.length; length++) {
            byte[] cut = Arrays.copyOf(whole, length);
            ByteBuffer.wrap(cut).putInt(length - Integer.BYTES);
            assertThat(decode(cut)).isEmpty();
        }
    }

    /** ZooKeeper reads each frame as a notification, and drops it if that fails. */
    @Test
    void noMessageLooksLikeAVote() {
        for (int i = 0; i < 100; i++) {
            JuteReader in = new JuteReader(encode(any()));
            in.skip(Integer.BYTES);
            assertThatThrownBy(() -> Notification.read(in))
                    .isInstanceOf(MarshallingException.class);
        }
    }
}
