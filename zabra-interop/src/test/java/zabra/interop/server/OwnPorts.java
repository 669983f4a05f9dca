package zabra.interop.server;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import zabra.tools.dev.FreePorts;

/**
 * TCP ports of the loopback interface for servers that are killed and come back. As long as this
 * Java machine runs it holds the UDP ports of the same numbers, so that other tests on this machine
 * do not take one while its server is away. Thread-safe.
 */
public final class OwnPorts {
    private static final List<DatagramSocket> HELD = new ArrayList<>();

    private OwnPorts() {}

    /** One that nobody listens on. */
    public static synchronized int next() throws IOException {
        while (true) {
            int port = FreePorts.find("127.0.0.1", 1, List.of()).getFirst();
            try {
                HELD.add(new DatagramSocket(port, InetAddress.getLoopbackAddress()));
                return port;
            } catch (BindException e) {
                // Its server may be away for a moment.
            }
        }
    }
}
