package zabra.network.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A plain epoll socket, to which the transport writes directly. */
final class ChannelTransportTest {
    private Loop group;
    private Channel channel;
    private ChannelTransport transport;
    private Socket client;

    private static final class Loop extends SingleThreadIoEventLoop {
        Loop() {
            super(null, Thread.ofPlatform().factory(), EpollIoHandler.newFactory());
        }

        boolean hasTimer() {
            return submit(() -> nextScheduledTaskDeadlineNanos() != -1)
                    .syncUninterruptibly()
                    .getNow();
        }
    }

    @BeforeEach
    void connect() throws IOException {
        assumeTrue(Epoll.isAvailable(), "needs epoll");
        group = new Loop();
        try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            channel =
                    new Bootstrap()
                            .group(group)
                            .channel(EpollSocketChannel.class)
                            .option(ChannelOption.TCP_NODELAY, true)
                            .option(ChannelOption.SO_SNDBUF, 128 << 10)
                            .option(ChannelOption.AUTO_READ, false)
                            .handler(new ChannelInboundHandlerAdapter())
                            .connect(port.getLocalSocketAddress())
                            .syncUninterruptibly()
                            .channel();
            client = port.accept();
        }
        client.setSoTimeout(60_000);
        new EmbeddedChannel(new ConnectionLimits(ConnectionOptions.DEFAULT, 1))
                .writeInbound(channel);
        transport =
                new ChannelTransport(
                        channel,
                        () -> {},
                        false,
                        List.of(),
                        Optional.empty(),
                        () -> null,
                        () -> {});
    }

    @AfterEach
    void close() throws IOException {
        if (group != null) {
            client.close();
            group.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
        }
    }

    /** Returns the bytes that the socket has not accepted. */
    private long send(byte[] bytes) {
        return group.submit(
                        () -> {
                            transport.send(bytes, 0, bytes.length);
                            transport.flush();
                            return transport.pendingBytes();
                        })
                .syncUninterruptibly()
                .getNow();
    }

    @Test
    void keepsTheOrderWhenTheSocketIsFullAndWhenItHasRoomAgain() throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        for (int round = 0; round < 5; round++) {
            ByteArrayOutputStream sent = new ByteArrayOutputStream();
            for (int whileFull = 0; whileFull < 3; ) {
                byte[] bytes = new byte[1 + random.nextInt(random.nextBoolean() ? 100 : 400_000)];
                random.nextBytes(bytes);
                sent.write(bytes);
                whileFull += send(bytes) > 0 ? 1 : 0;
            }
            assertThat(client.getInputStream().readNBytes(sent.size()))
                    .isEqualTo(sent.toByteArray());
            assertThat(send(new byte[] {7})).isZero();
            assertThat(client.getInputStream().read()).isEqualTo(7);
        }
    }

    @Test
    void doesNotOvertakeALargePieceThatWaitsForItsFlush() throws IOException {
        byte[] large = new byte[256 << 10];
        group.execute(() -> transport.send(large, 0, large.length));
        send(new byte[] {7});
        assertThat(client.getInputStream().readNBytes(large.length)).isEqualTo(large);
        assertThat(client.getInputStream().read()).isEqualTo(7);
    }

    @Test
    void closesTheChannelIfTheClientHasResetTheConnection() throws IOException {
        client.setSoLinger(true, 0);
        client.close();
        send(new byte[] {7});
        assertThat(channel.closeFuture().awaitUninterruptibly(60, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void theTimeoutForTheLastBytesEndsWhenTheClientHasReadThem() throws IOException {
        byte[] large = new byte[16 << 20];
        send(large);
        group.execute(transport::closeAfterFlush);
        assertThat(group.hasTimer()).isTrue();

        assertThat(client.getInputStream().readAllBytes()).hasSameSizeAs(large);
        channel.closeFuture().awaitUninterruptibly();
        assertThat(group.hasTimer()).as("a timer keeps the closed connection").isFalse();
    }
}
