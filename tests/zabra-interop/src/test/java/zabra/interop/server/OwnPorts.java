package zabra.interop.server;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import zabra.tools.dev.FreePorts;

/**
 * TCP ports of the loopback interface for servers that are killed and come back. As long as this
 * Java machine runs it holds the UDP ports of the same numbers, so that other tests on this machine
 * do not take one while its server is away. They are below the range of {@link FreePorts}, because
 * {@code zabra dev} takes those without looking at UDP. Thread-safe.
 */
public final class OwnPorts {
    private static final int FIRST = 10_000;
    private static final int END = 17_000;

    private static final List<DatagramSocket> HELD = new ArrayList<>();

    private OwnPorts() {}

    /** One that nobody listens on. */
    public static synchronized int next() throws IOException {
        for (int attempt = FIRST; attempt < END; attempt++) {
            int port = ThreadLocalRandom.current().nextInt(FIRST, END);
            DatagramSocket claim;
            try {
                claim = new DatagramSocket(port, InetAddress.getLoopbackAddress());
            } catch (BindException e) {
                continue; // Another test has it.
            }
            HELD.add(claim);
            // Only now: looking binds the port for a moment, and its owner could not start then.
            if (FreePorts.isFree("127.0.0.1", port)) {
                return port;
            }
        }
        throw new IOException("no free port from " + FIRST + " to " + END);
    }
}
