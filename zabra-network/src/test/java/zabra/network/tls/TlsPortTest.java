package zabra.network.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients end their input during the handshake. The test decides when the server computes. */
final class TlsPortTest {
    private static final int BUFFER_BYTES = 1 << 16;

    private final Queue<Runnable> steps = new ArrayDeque<>();
    private final Handshakes handshakes =
            new Handshakes(
                    250,
                    1_000,
                    new Handshakes.Environment(
                            () -> 0, new SplittableRandom(1), steps::add, 1, _ -> {}));
    private final List<Client> clients = new ArrayList<>();
    private TlsContext context;
    private TlsPort port;

    @BeforeEach
    void open(@TempDir Path directory) throws Exception {
        TestStores stores = new TestStores(directory);
        Path keys = stores.write(stores.certificate("CN=own").buildIssuedBy(stores.authority()));
        Path authority = stores.write("ca.pem", stores.authority().getCertificatePEM());
        context = TlsContext.read(TestStores.mutual(keys, authority, NameRules.UNCHECKED));
        port = new TlsPort(() -> context, handshakes, _ -> false, Caller.CLIENT);
    }

    private final class Client extends EmbeddedChannel {
        private final SSLEngine engine = context.clientEngine("localhost", clients.size());
        private boolean served;
        private boolean inTask;

        Client() throws SSLException {
            clients.add(this);
            port.greet(this, (_, _, _) -> served = true);
            send();
        }

        @Override
        protected SocketAddress remoteAddress0() {
            return new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        }

        /** Runs no task inside another task, because a real event loop does not. */
        @Override
        public void runPendingTasks() {
            if (!inTask) {
                inTask = true;
                super.runPendingTasks();
                inTask = false;
            }
        }

        void send() throws SSLException {
            ByteBuffer records = ByteBuffer.allocate(BUFFER_BYTES);
            do {
                engine.wrap(ByteBuffer.allocate(0), records);
            } while (engine.getHandshakeStatus().name().equals("NEED_WRAP"));
            writeInbound(Unpooled.wrappedBuffer(records.flip()));
        }

        void answer() throws SSLException {
            ByteBuffer records = ByteBuffer.allocate(BUFFER_BYTES);
            for (ByteBuf each = readOutbound(); each != null; each = readOutbound()) {
                records.put(each.nioBuffer());
                each.release();
            }
            records.flip();
            while (records.hasRemaining()) {
                engine.unwrap(records, ByteBuffer.allocate(BUFFER_BYTES));
                Engines.runTasks(engine);
                if (engine.getHandshakeStatus().name().equals("NEED_WRAP")) {
                    send();
                }
            }
        }

        void endInput() {
            pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        }
    }

    private void compute() {
        clients.forEach(Client::runPendingTasks);
        while (!steps.isEmpty()) {
            steps.remove().run();
            clients.forEach(Client::runPendingTasks);
        }
    }

    @Test
    void aCrowdThatLeavesBeforeTheFirstAnswerCostsNoSignature() throws SSLException {
        for (int i = 0; i < 5; i++) {
            new Client().runPendingTasks();
        }
        assertThat(steps).hasSize(2);
        assertThat(handshakes.hasQueue()).isTrue();

        clients.reversed().forEach(Client::endInput);

        // Handshakes runs no step of a connection that has left.
        assertThat(handshakes.outstanding()).isZero();
        assertThat(steps).hasSize(2);
        compute();
        assertThat(clients).noneMatch(Client::isOpen).allMatch(each -> each.readOutbound() == null);
    }

    @Test
    void aClientThatLeavesInPlaceOfItsLastMessageLosesItsPlace() throws SSLException {
        Client client = new Client();
        compute();

        client.endInput();

        assertThat(client.isOpen()).isFalse();
        assertThat(handshakes.outstanding()).isZero();
    }

    @Test
    void aClientThatEndsItsInputDuringTheLastStepIsServed() throws SSLException {
        Client client = new Client();
        compute();
        client.answer();
        assertThat(steps).isNotEmpty();

        client.endInput();
        compute();

        assertThat(client.served).isTrue();
    }
}
