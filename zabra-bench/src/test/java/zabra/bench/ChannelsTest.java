package zabra.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Over sockets of the loopback interface, both ends on one selector. */
class ChannelsTest {
    private static final int SMALL = 4_096;

    private static TestIdentity identity;

    private final TlsChannel.Room room = TlsChannel.Room.make();
    private Selector selector;
    private ServerSocketChannel port;

    @BeforeAll
    static void certify() throws Exception {
        identity = TestIdentity.make();
    }

    @BeforeEach
    void open() throws IOException {
        selector = Selector.open();
        port = ServerSocketChannel.open();
        port.setOption(StandardSocketOptions.SO_RCVBUF, SMALL);
        port.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    @AfterEach
    void close() throws IOException {
        for (SelectionKey key : selector.keys()) {
            key.channel().close();
        }
        selector.close();
        port.close();
    }

    /** Hears, and may answer with the same. */
    private static final class End {
        private final StreamChannel channel;
        private final ByteBuffer got = ByteBuffer.allocate(4 << 20);
        private final boolean echoes;

        End(StreamChannel channel, boolean echoes) {
            this.channel = channel;
            this.echoes = echoes;
        }

        void on(SelectionKey key) throws IOException {
            if (key.isWritable()) {
                channel.onWritable();
            }
            if (key.isReadable()) {
                int before = got.position();
                channel.read(got);
                if (echoes) {
                    channel.write(got.slice(before, got.position() - before));
                }
            }
        }
    }

    private SelectionKey register(SocketChannel socket) throws IOException {
        socket.configureBlocking(false);
        return socket.register(selector, SelectionKey.OP_READ);
    }

    /** A client at a server that answers with what it hears. */
    private End connect(Channels channels, boolean tls, String host, int client)
            throws IOException {
        SocketChannel socket = SocketChannel.open();
        socket.setOption(StandardSocketOptions.SO_SNDBUF, SMALL);
        socket.connect(port.getLocalAddress());
        SelectionKey served = register(port.accept());
        StreamChannel plain = new PlainChannel(served);
        served.attach(
                new End(
                        tls ? new TlsChannel(identity.engine(false), plain, room, false) : plain,
                        true));
        SelectionKey key = register(socket);
        End end = new End(channels.on(key, host, client), false);
        key.attach(end);
        return end;
    }

    private void converse(End client, byte[] text) throws IOException {
        client.channel.write(ByteBuffer.wrap(text));
        listen(client, text.length);
    }

    private void listen(End client, int length) throws IOException {
        while (client.got.position() < length) {
            selector.select();
            for (SelectionKey key : selector.selectedKeys()) {
                ((End) key.attachment()).on(key);
            }
            selector.selectedKeys().clear();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSocketThatTakesLittleAtOnceGetsAllInTheEnd(boolean tls) throws IOException {
        Channels channels =
                new Channels(tls ? Optional.of(identity.context()) : Optional.empty(), true);
        End client = connect(channels, tls, "localhost", 0);
        byte[] text = new byte[3 << 20];
        new Random(1).nextBytes(text);
        converse(client, text);
        assertThat(Arrays.equals(client.got.array(), 0, text.length, text, 0, text.length))
                .isTrue();
        assertThat(client.channel.isClogged()).isFalse();
    }

    @Test
    void onlyTheSameClientTakesUpItsTlsSession() throws IOException {
        Channels channels = new Channels(Optional.of(identity.context()), true);
        byte[] hello = {1, 2, 3};
        int before = identity.looks();
        converse(connect(channels, true, "localhost", 7), hello);
        converse(connect(channels, true, "localhost", 8), hello);
        assertThat(identity.looks() - before).isEqualTo(2);
        converse(connect(channels, true, "localhost", 7), hello);
        assertThat(identity.looks() - before).isEqualTo(2);
    }

    @Test
    void aServerWithAnotherNameIsNotBelievedAndHearsOfIt() throws IOException {
        Channels channels = new Channels(Optional.of(identity.context()), true);
        End client = connect(channels, true, "elsewhere", 0);
        assertThatThrownBy(() -> converse(client, new byte[1]))
                .isInstanceOf(SSLHandshakeException.class)
                .hasMessageContaining("elsewhere");
        client.channel.close();
        assertThatThrownBy(() -> listen(client, 1))
                .isInstanceOf(SSLHandshakeException.class)
                .hasMessageContaining("certificate_unknown");
    }
}
