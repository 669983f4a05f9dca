package zabra.client.session;

import java.net.InetSocketAddress;

/**
 * A server.
 *
 * @param name host and port, for messages
 * @param socket unresolved until the driver has looked it up
 * @param fallback whether the host also has an address of a preferred IP version
 */
public record Address(String name, InetSocketAddress socket, boolean fallback) {}
