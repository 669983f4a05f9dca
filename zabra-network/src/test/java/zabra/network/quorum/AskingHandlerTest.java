package zabra.network.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a server that connects says to one that asks who it is, as ZooKeeper 3.9.5 said it. */
final class AskingHandlerTest {
    /** Server 1, at 127.0.0.1:27221. */
    private static final String INTRODUCTION =
            "ffffffffffff000000000000000000010000000f3132372e302e302e313a3237323231";

    private static final String FIRST = "5f2435013501edcc0000000000000000";
    private static final String FOLLOWER_INFO =
            "0000000b0000000000000000000000140000000000000001000100000000000000000000ffffffff";

    private final List<String> refusals = new ArrayList<>();

    private EmbeddedChannel channel(boolean election, boolean demands, String... script) {
        return new EmbeddedChannel(
                new AskingHandler(
                        election,
                        () -> demands,
                        () -> {},
                        new AuthSteps(Runnable::run, () -> new ScriptedExchange(script)),
                        refusals::add));
    }

    private static void say(EmbeddedChannel channel, String hex) {
        channel.writeInbound(Unpooled.wrappedBuffer(ByteBufUtil.decodeHexDump(hex)));
        channel.runPendingTasks();
    }

    /** What went up, all together. */
    private static String passed(EmbeddedChannel channel) {
        return all(channel::readInbound);
    }

    private static String answered(EmbeddedChannel channel) {
        return all(channel::readOutbound);
    }

    private static String all(java.util.function.Supplier<ByteBuf> queue) {
        StringBuilder text = new StringBuilder();
        for (ByteBuf next = queue.get(); next != null; next = queue.get()) {
            text.append(ByteBufUtil.hexDump(next));
            next.release();
        }
        return text.toString();
    }

    private static void expectGone(EmbeddedChannel channel) {
        assertThat(channel.pipeline().get(AskingHandler.class)).isNull();
    }

    @Test
    void whatAServerSaysIsPassedOnWhenItHasProvedWhoItIs() {
        EmbeddedChannel channel = channel(false, true, "", "cafe", "beef", "f00d");
        say(channel, FIRST);
        assertThat(answered(channel)).isEqualTo("5f2435013501edcc0000000000000002cafe");
        say(channel, "5f2435013501edcc0000000000000002beef" + FOLLOWER_INFO);
        assertThat(answered(channel)).isEqualTo("5f2435013501edcc0000000100000002f00d");
        assertThat(passed(channel)).isEqualTo(FOLLOWER_INFO);
        expectGone(channel);
        assertThat(refusals).isEmpty();
    }

    @Test
    void theIntroductionWaitsForTheProof() {
        EmbeddedChannel channel = channel(true, true, "", "cafe", "beef", "f00d");
        for (String piece : (INTRODUCTION + FIRST).split("(?<=\\G..)", -1)) {
            say(channel, piece);
        }
        assertThat(answered(channel)).isEqualTo("5f2435013501edcc0000000000000002cafe");
        assertThat(passed(channel)).isEmpty();
        say(channel, "5f2435013501edcc0000000000000002beef");
        assertThat(passed(channel)).isEqualTo(INTRODUCTION);
        expectGone(channel);
    }

    @Test
    void whoDoesNotAuthenticateIsPassedOnUnlessThatIsDemanded() {
        EmbeddedChannel lenient = channel(false, false);
        say(lenient, FOLLOWER_INFO);
        assertThat(passed(lenient)).isEqualTo(FOLLOWER_INFO);
        expectGone(lenient);
        EmbeddedChannel strict = channel(true, true);
        say(strict, INTRODUCTION + "0000008b");
        assertThat(passed(strict)).isEmpty();
        assertThat(answered(strict)).isEmpty();
        assertThat(strict.isOpen()).isFalse();
        assertThat(refusals)
                .singleElement()
                .asString()
                .startsWith("it claims to be server 1; it does not authenticate");
    }

    /** It closes at once, and is to be called back. */
    @Test
    void whoOnlyIntroducesItselfIsHeard() {
        EmbeddedChannel channel = channel(true, false);
        say(channel, INTRODUCTION);
        assertThat(passed(channel)).isEmpty();
        channel.pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        assertThat(passed(channel)).isEqualTo(INTRODUCTION);
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void whoGoesAwayDuringTheExchangeIsNotRefused() {
        EmbeddedChannel channel = channel(true, true, "", "cafe", "beef", "f00d");
        say(channel, INTRODUCTION + FIRST);
        channel.pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        assertThat(channel.isOpen()).isFalse();
        assertThat(passed(channel)).isEmpty();
        assertThat(refusals).isEmpty();
    }

    @Test
    void whoHasNothingToSayIsHeardAfterAWhile() {
        EmbeddedChannel channel = channel(true, false);
        channel.freezeTime();
        say(channel, INTRODUCTION);
        channel.advanceTimeBy(1, TimeUnit.SECONDS);
        channel.runScheduledPendingTasks();
        assertThat(passed(channel)).isEqualTo(INTRODUCTION);
        assertThat(channel.isOpen()).isTrue();
    }

    @Test
    void aWrongProofIsAnsweredByAnErrorAlone() {
        EmbeddedChannel channel = channel(false, true, "", "wrong password");
        say(channel, FIRST);
        assertThat(answered(channel)).isEqualTo("5f2435013501edccffffffff00000000");
        assertThat(channel.isOpen()).isFalse();
        assertThat(refusals).containsExactly("wrong password");
    }

    @Test
    void anExchangeWithoutEndIsEnded() {
        EmbeddedChannel channel =
                channel(false, true, "", "01", "", "02", "", "03", "", "04", "", "05", "", "06");
        for (int i = 0; i < 6; i++) {
            say(channel, FIRST);
        }
        assertThat(channel.isOpen()).isFalse();
        assertThat(refusals).containsExactly("the exchange has no end");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "5f2435013501edccffffffff00000000",
                "5f2435013501edcc0000000100000000",
                "5f2435013501edcc000000007fffffff",
                "5f2435013501edcd0000000000000000"
            })
    void whatIsNoExchangeIsRefused(String hex) {
        EmbeddedChannel channel = channel(false, true, "", "cafe");
        say(channel, hex);
        assertThat(channel.isOpen()).isFalse();
        assertThat(refusals).hasSize(1);
        assertThat(passed(channel)).isEmpty();
    }
}
