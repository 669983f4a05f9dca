package zabra.network.sasl;

import java.net.InetAddress;
import java.net.InetSocketAddress;

/** Finds the real name of a machine, which its Kerberos principals have. May wait for DNS. */
final class CanonicalName {
    private CanonicalName() {}

    /** The name that DNS has for the server's address; the given host if DNS has none. */
    static String of(InetSocketAddress server) {
        String host = server.getHostString();
        InetAddress address =
                (server.isUnresolved() ? new InetSocketAddress(host, 0) : server).getAddress();
        if (address == null) {
            return host;
        }
        String name = address.getCanonicalHostName();
        return name.equals(address.getHostAddress()) ? host : name;
    }

    static String of(String host) {
        return of(InetSocketAddress.createUnresolved(host, 0));
    }
}
