package zabra.network.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import zabra.peer.port.Delivery;

@Timeout(60)
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs epoll")
final class TcpInfoTest {
    private static final int BYTES = 16 << 20;

    private static Delivery await(EpollSocketChannel channel, Delivery.State state)
            throws InterruptedException {
        while (!Thread.interrupted()) {
            Delivery delivery = TcpInfo.deliveryOf(channel).orElseThrow();
            if (delivery.state() == state) {
                return delivery;
            }
            Thread.onSpinWait();
        }
        throw new InterruptedException();
    }

    @Test
    void linuxTellsThatAClientDoesNotReadAndWhenItHasEverything() throws Exception {
        EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
        try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            EpollSocketChannel channel =
                    (EpollSocketChannel)
                            new Bootstrap()
                                    .group(loop)
                                    .channel(EpollSocketChannel.class)
                                    .handler(new ChannelInboundHandlerAdapter())
                                    .connect(port.getLocalSocketAddress())
                                    .sync()
                                    .channel();
            try (Socket client = port.accept()) {
                long before = await(channel, Delivery.State.DONE).confirmedBytes();
                channel.writeAndFlush(
                        Unpooled.wrappedBuffer(new byte[BYTES]), channel.voidPromise());
                assertThat(await(channel, Delivery.State.REFUSED).confirmedBytes() - before)
                        .isLessThan(BYTES);
                client.getInputStream().skipNBytes(BYTES);
                assertThat(await(channel, Delivery.State.DONE).confirmedBytes() - before)
                        .isEqualTo(BYTES);
            }
        } finally {
            loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).sync();
        }
    }
}
