package zabra.network.tls;

import java.nio.ByteBuffer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/** Runs a TLS handshake in memory. */
final class Engines {
    private static final int BUFFER_BYTES = 1 << 16;

    private Engines() {}

    static void connect(SSLEngine client, SSLEngine server) throws SSLException {
        ByteBuffer toServer = ByteBuffer.allocate(BUFFER_BYTES);
        ByteBuffer toClient = ByteBuffer.allocate(BUFFER_BYTES);
        for (int round = 0; round < 20; round++) {
            send(client, toServer, server);
            try {
                send(server, toClient, client);
            } catch (SSLException alert) {
                // BoringSSL throws its own reason only after it has sent the alert.
                server.wrap(ByteBuffer.allocate(0), toClient.clear());
                throw alert;
            }
        }
    }

    private static void send(SSLEngine from, ByteBuffer wire, SSLEngine to) throws SSLException {
        // BoringSSL sends its session tickets with the first data.
        from.wrap(ByteBuffer.allocate(1), wire);
        runTasks(from);
        to.unwrap(wire.flip(), ByteBuffer.allocate(BUFFER_BYTES));
        wire.compact();
        runTasks(to);
    }

    static void runTasks(SSLEngine engine) {
        for (Runnable task = engine.getDelegatedTask();
                task != null;
                task = engine.getDelegatedTask()) {
            task.run();
        }
    }
}
