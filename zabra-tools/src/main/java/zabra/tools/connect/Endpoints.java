package zabra.tools.connect;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;

/**
 * How a command reaches the members of an ensemble.
 *
 * @param given addresses of some members; empty only with a local server
 * @param connector for these addresses, and for those of the other members
 */
public record Endpoints(
        List<InetSocketAddress> given,
        Connector connector,
        List<Credential> credentials,
        Optional<LocalTarget> local) {
    private static final int PORT_DEFAULT = 2181;

    /** Where clients connect to servers whose lines do not say it. */
    public int clientPort() {
        return given.isEmpty() ? PORT_DEFAULT : given.getFirst().getPort();
    }
}
