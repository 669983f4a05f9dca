package zabra.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import zabra.network.client.ClientListener;
import zabra.network.client.ClientPortOptions;
import zabra.network.client.ConnectionOptions;
import zabra.network.client.EventLoops;
import zabra.peer.ConnectionThrottle;
import zabra.peer.Peer;

/** The client port while the only lane has its hands full. */
final class BusyLaneTest {
    private static final int TIMEOUT_MILLIS = 30_000;
    private static final int CLIENTS_MAX = 2;

    private final CountDownLatch busy = new CountDownLatch(1);
    private EventLoops loops;
    private ClientListener listener;

    @BeforeEach
    void startWithABusyLane() throws Exception {
        Peer peer = IdlePeer.create();
        loops = new EventLoops(peer, 1);
        ConnectionOptions limits =
                new ConnectionOptions(0, CLIENTS_MAX, 0, 1, ConnectionThrottle.Options.OFF);
        // No words and no certificates: nobody has one.
        listener = new ClientListener(loops, limits, null, null, null);
        CountDownLatch held = new CountDownLatch(1);
        loops.executors()
                .get("event loop 0")
                .execute(() -> {
                    held.countDown();
                    try {
                        busy.await();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                });
        held.await();
        listener.start(new ClientPortOptions(ClientPortOptions.ANY_FREE, "127.0.0.1", -1));
    }

    @AfterEach
    void stop() {
        busy.countDown();
        listener.stop();
        loops.stop();
    }

    /** Who waits for the lane has a file handle, too. */
    @Test
    void doesNotKeepThePortFromRefusing() throws Exception {
        try (Socket first = connect();
                Socket second = connect();
                Socket third = connect()) {
            assertThatExceptionOfType(SocketException.class)
                    .isThrownBy(() -> third.getInputStream().read())
                    .withMessageContaining("reset");
            assertThat(listener.rejectedCount()).isEqualTo(1);
            assertThat(first.isConnected()).isTrue();
            assertThat(second.isConnected()).isTrue();
        }
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), listener.port());
        socket.setSoTimeout(TIMEOUT_MILLIS);
        return socket;
    }
}
