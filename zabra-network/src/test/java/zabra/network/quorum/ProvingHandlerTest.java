package zabra.network.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import zabra.network.sasl.QuorumExchange;

/** What ZooKeeper 3.9.5 answers to a server that connects, and what that one makes of it. */
final class ProvingHandlerTest {
    private static final int TIMEOUT_MILLIS = 1000;
    private static final String FIRST = "5f2435013501edcc0000000000000000";
    private static final String ACCEPTED = "5f2435013501edcc00000001ffffffff";
    private static final String REFUSED = "5f2435013501edccffffffff00000000";

    private final List<String> failures = new ArrayList<>();

    /** Steps that nobody has taken yet. */
    private final List<Runnable> slow = new ArrayList<>();

    private EmbeddedChannel channel(boolean election, String... script) {
        EmbeddedChannel channel =
                new EmbeddedChannel(
                        new ProvingHandler(
                                election,
                                TIMEOUT_MILLIS,
                                new AuthSteps(Runnable::run, () -> new ScriptedExchange(script)),
                                failures::add));
        channel.runPendingTasks();
        return channel;
    }

    private static void hear(EmbeddedChannel channel, String hex) {
        channel.writeInbound(bytes(hex));
        channel.runPendingTasks();
    }

    private static ByteBuf bytes(String hex) {
        return Unpooled.wrappedBuffer(ByteBufUtil.decodeHexDump(hex));
    }

    private static String said(EmbeddedChannel channel) {
        StringBuilder text = new StringBuilder();
        for (ByteBuf next = channel.readOutbound(); next != null; next = channel.readOutbound()) {
            text.append(ByteBufUtil.hexDump(next));
            next.release();
        }
        return text.toString();
    }

    @Test
    void whatIsToBeSaidWaitsForTheProof() {
        EmbeddedChannel channel = channel(false, "", "", "cafe", "beef");
        ChannelFuture message = channel.writeAndFlush(bytes("0000000b"));
        assertThat(said(channel)).isEqualTo(FIRST);
        hear(channel, "5f2435013501edcc0000000000000002cafe");
        assertThat(said(channel)).isEqualTo("5f2435013501edcc0000000000000002beef");
        assertThat(message.isDone()).isFalse();
        hear(channel, ACCEPTED + "00000011");
        assertThat(said(channel)).isEqualTo("0000000b");
        assertThat(message.isSuccess()).isTrue();
        assertThat(ByteBufUtil.hexDump((ByteBuf) channel.readInbound())).isEqualTo("00000011");
        assertThat(channel.pipeline().get(ProvingHandler.class)).isNull();
        assertThat(failures).isEmpty();
    }

    /** Its sender may close the connection once it is sent. */
    @Test
    void theIntroductionGoesFirstAndCountsAsSentLast() {
        EmbeddedChannel channel = channel(true, "", "cafe");
        assertThat(said(channel)).isEmpty();
        ChannelFuture introduction = channel.writeAndFlush(bytes("ffff"));
        channel.runPendingTasks();
        assertThat(said(channel)).isEqualTo("ffff5f2435013501edcc0000000000000002cafe");
        assertThat(introduction.isDone()).isFalse();
        hear(channel, ACCEPTED);
        assertThat(introduction.isSuccess()).isTrue();
    }

    /** With passwords the other server, too, proves that it knows them. */
    @Test
    void theOtherServersProofIsChecked() {
        EmbeddedChannel good = channel(false, "", "", "f00d", "");
        hear(good, "5f2435013501edcc0000000100000002f00d");
        assertThat(good.pipeline().get(ProvingHandler.class)).isNull();
        EmbeddedChannel none = channel(false, "", "", "", "", "f00d", "");
        hear(none, ACCEPTED);
        assertThat(none.isOpen()).isFalse();
        assertThat(failures)
                .containsExactly("it has not proved that it knows this server's password");
    }

    @Test
    void aRefusalNamesWhatToLookAt() {
        EmbeddedChannel channel = channel(false, "", "");
        ChannelFuture message = channel.writeAndFlush(bytes("0000000b"));
        hear(channel, REFUSED);
        assertThat(channel.isOpen()).isFalse();
        assertThat(message.isSuccess()).isFalse();
        assertThat(message.isDone()).isTrue();
        assertThat(failures)
                .singleElement()
                .asString()
                .contains("rejects this server's credentials");
    }

    @Test
    void aServerThatDoesNotAskIsNamed() {
        hear(channel(false, "", ""), "000000110000000100000000000000040001");
        channel(false, "", "").pipeline().fireChannelInactive();
        assertThat(failures)
                .hasSize(2)
                .allMatch(each -> each.contains("quorum.auth.enableSasl=true"));
    }

    @Test
    void silenceEndsIt() {
        EmbeddedChannel channel = channel(true, "", "");
        channel.freezeTime();
        channel.writeAndFlush(bytes("ffff"));
        channel.advanceTimeBy(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
        channel.runScheduledPendingTasks();
        assertThat(channel.isOpen()).isFalse();
        assertThat(failures).containsExactly("no answer in 1000 ms");
    }

    /** It does so where this one only asked to be called back. */
    @Test
    void aServerThatIsContentMayCloseTheConnection() {
        EmbeddedChannel channel =
                new EmbeddedChannel(
                        new ProvingHandler(
                                false,
                                TIMEOUT_MILLIS,
                                new AuthSteps(slow::add, ProvingHandlerTest::withPassword),
                                failures::add));
        slow.removeFirst().run();
        channel.runPendingTasks();
        hear(channel, "5f2435013501edcc0000000100000002f00d");
        assertThat(slow).hasSize(1);
        channel.pipeline().fireChannelInactive();
        assertThat(failures).isEmpty();
    }

    private static QuorumExchange withPassword() {
        return new ScriptedExchange("", "", "f00d", "");
    }

    @Test
    void aConnectionThatIsNotWantedAnyMoreIsNoFailure() {
        EmbeddedChannel channel = channel(false, "", "");
        channel.close();
        assertThat(failures).isEmpty();
    }

    /** An election connection sends its next vote when the one before is written. */
    @Test
    void aWriteThatFollowsAHeldOneIsSent() {
        EmbeddedChannel channel = channel(false, "", "");
        channel.writeAndFlush(bytes("01")).addListener(_ -> channel.writeAndFlush(bytes("02")));
        hear(channel, ACCEPTED);
        assertThat(said(channel)).isEqualTo(FIRST + "0102");
    }
}
