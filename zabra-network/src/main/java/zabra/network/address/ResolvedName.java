package zabra.network.address;

import java.net.InetAddress;
import java.net.InetSocketAddress;

/** Says which address a host name has, because DNS may still have that of another machine. */
public final class ResolvedName {
    private ResolvedName() {}

    /**
     * Returns words that follow the reason why a port cannot be opened. They are empty for a
     * literal address, and for an address that every machine has. Does not ask DNS.
     */
    public static String note(InetSocketAddress port) {
        InetAddress address = port.getAddress();
        if (address == null
                || address.isLoopbackAddress()
                || address.isAnyLocalAddress()
                || port.getHostString().equals(address.getHostAddress())) {
            return "";
        }
        return " (" + port.getHostString() + " has the address " + address.getHostAddress() + ")";
    }
}
