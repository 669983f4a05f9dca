package zabra.client.session;

import java.net.InetSocketAddress;
import java.util.Objects;

/**
 * A server.
 *
 * @param name host and port, for messages
 * @param socket unresolved until the driver has looked it up
 * @param fallback whether the host also has an address of a preferred IP version
 */
public record Address(String name, InetSocketAddress socket, boolean fallback) {
    // The methods that Java makes for a record would add milliseconds to the first connection.
    @Override
    public boolean equals(Object other) {
        return other instanceof Address that
                && name.equals(that.name)
                && Objects.equals(socket, that.socket)
                && fallback == that.fallback;
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }
}
