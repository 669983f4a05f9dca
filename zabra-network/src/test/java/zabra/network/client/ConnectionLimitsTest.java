package zabra.network.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelId;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import zabra.peer.ConnectionThrottle;

final class ConnectionLimitsTest {
    private static final int UNLIMITED = 0;

    private EmbeddedChannel listening;
    private ConnectionLimits limits;

    private void listen(int perClient, int total, int handles) {
        ConnectionOptions config =
                new ConnectionOptions(perClient, total, 0, 0, ConnectionThrottle.Options.OFF);
        limits = new ConnectionLimits(config, handles);
        listening = new EmbeddedChannel(limits);
    }

    /** An accepted connection that no event loop has yet. */
    private static final class Accepted extends EmbeddedChannel {
        private final String client;

        /** Runs when the client is about to learn something: bytes, or the end. */
        private Runnable told = () -> {};

        Accepted(String client) {
            super(DefaultChannelId.newInstance(), false, false);
            this.client = client;
        }

        @Override
        protected SocketAddress remoteAddress0() {
            return new InetSocketAddress(client, 40_000);
        }

        @Override
        protected void doWrite(ChannelOutboundBuffer in) throws Exception {
            told.run();
            super.doWrite(in);
        }

        @Override
        protected void doClose() throws Exception {
            told.run();
            super.doClose();
        }
    }

    private static Accepted from(int client) {
        return new Accepted("10.0.0." + client);
    }

    private boolean admits(Accepted accepted) {
        listening.writeInbound(accepted);
        Accepted passedOn = listening.readInbound();
        if (passedOn != null) {
            assertThat(passedOn).isSameAs(accepted);
        }
        assertThat(accepted.isOpen()).isEqualTo(passedOn != null);
        return passedOn != null;
    }

    private static ChannelTransport transport(Accepted accepted) {
        return new ChannelTransport(
                accepted, () -> {}, false, List.of(), Optional.empty(), () -> null, () -> {});
    }

    private static void serveAndClose(Accepted accepted) throws Exception {
        accepted.register();
        accepted.close().sync();
    }

    @Test
    void refusesTheOneOverTheLimitOfTheServer() {
        listen(UNLIMITED, 2, 100);
        assertThat(admits(from(1))).isTrue();
        assertThat(admits(from(2))).isTrue();
        assertThat(admits(from(3))).isFalse();
        assertThat(limits.rejectedCount()).isEqualTo(1);
    }

    @Test
    void refusesTheOneOverTheLimitOfItsClientOnly() {
        listen(2, UNLIMITED, 100);
        assertThat(admits(from(1))).isTrue();
        assertThat(admits(from(1))).isTrue();
        assertThat(admits(from(1))).isFalse();
        assertThat(admits(from(2))).isTrue();
    }

    @Test
    void refusesTheOneForWhichNoHandleIsLeft() {
        listen(UNLIMITED, UNLIMITED, 2);
        assertThat(admits(from(1))).isTrue();
        assertThat(admits(from(2))).isTrue();
        assertThat(admits(from(3))).isFalse();
    }

    @Test
    void hasRoomAgainWhenOneIsClosed() throws Exception {
        listen(1, 2, 100);
        Accepted first = from(1);
        assertThat(admits(first)).isTrue();
        assertThat(admits(from(2))).isTrue();
        assertThat(admits(from(3))).isFalse();
        serveAndClose(first);
        assertThat(admits(from(1))).isTrue();
        assertThat(admits(from(3))).isFalse();
    }

    @Test
    void doesNotCountWhomItRefuses() throws Exception {
        listen(1, 1, 100);
        Accepted first = from(1);
        assertThat(admits(first)).isTrue();
        for (int i = 0; i < 10; i++) {
            assertThat(admits(from(1))).isFalse();
        }
        serveAndClose(first);
        assertThat(admits(from(1))).isTrue();
        assertThat(limits.rejectedCount()).isEqualTo(10);
    }

    /** A client that is let go and connects again must not be refused for what it had. */
    @Test
    void hasRoomAgainBeforeTheClientLearnsThatItsConnectionEnds() throws Exception {
        for (int[] only : new int[][] {{1, 0, 100}, {0, 1, 100}, {0, 0, 1}}) {
            listen(only[0], only[1], only[2]);
            Accepted first = from(1);
            assertThat(admits(first)).isTrue();
            assertThat(admits(from(1))).isFalse();
            List<Boolean> admitted = new ArrayList<>();
            first.told = () -> admitted.add(admits(from(1)));
            serveAndClose(first);
            assertThat(admitted).containsExactly(true);
        }
    }

    @Test
    void hasRoomAgainBeforeTheLastReplyIsWritten() throws Exception {
        listen(1, 1, 1);
        Accepted first = from(1);
        assertThat(admits(first)).isTrue();
        List<Boolean> admitted = new ArrayList<>();
        first.register();
        first.told = () -> admitted.add(admits(from(1)));
        ChannelTransport transport = transport(first);
        transport.send(new byte[4], 0, 4);
        transport.closeAfterFlush();
        first.runPendingTasks();
        assertThat(first.isOpen()).isFalse();
        // Written, then closed: the newcomer has the place, and it is one place only.
        assertThat(admitted).containsExactly(true, false);
    }

    /** TLS tells a client that the connection ends before it closes the socket. */
    @Test
    void hasRoomAgainBeforeTlsSaysFarewell() throws Exception {
        listen(1, 1, 1);
        Accepted first = from(1);
        assertThat(admits(first)).isTrue();
        first.pipeline()
                .addLast(
                        new ChannelOutboundHandlerAdapter() {
                            @Override
                            public void close(ChannelHandlerContext ctx, ChannelPromise promise) {
                                ctx.writeAndFlush(Unpooled.copyInt(0))
                                        .addListener(_ -> ctx.close(promise));
                            }
                        });
        first.register();
        List<Boolean> admitted = new ArrayList<>();
        first.told = () -> admitted.add(admits(from(1)));
        transport(first).abort();
        first.runPendingTasks();
        assertThat(admitted).containsExactly(true, false);
    }

    /** Clients that take no last bytes keep file handles: only few of them may not count. */
    @Test
    void countsThoseThatDoNotTakeTheirLastBytesWhenTheyAreMany() throws Exception {
        listen(UNLIMITED, 100, 100);
        for (int i = 0; i < 100; i++) {
            Accepted one = from(1);
            assertThat(admits(one)).isTrue();
            one.register();
            ConnectionLimits.Place.of(one).beforeLastBytes();
        }
        int more = 0;
        while (admits(from(2))) {
            more++;
        }
        assertThat(more).isEqualTo(16);
    }

    @Test
    void connectionsAreScarceAboveHalfOfTheirHostsLimit() {
        listen(4, UNLIMITED, 100);
        Accepted first = from(1);
        Accepted other = from(2);
        assertThat(List.of(first, from(1), other)).allMatch(this::admits);
        assertThat(transport(first).areConnectionsScarce()).isFalse();
        assertThat(admits(from(1))).isTrue();
        assertThat(transport(first).areConnectionsScarce()).isTrue();
        assertThat(transport(other).areConnectionsScarce()).isFalse();
    }
}
