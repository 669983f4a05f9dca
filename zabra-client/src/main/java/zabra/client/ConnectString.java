package zabra.client;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import zabra.protocol.Paths;

/**
 * Where to connect, as ZooKeeper's clients write it: {@code host:port,host:port/chroot}.
 *
 * @param servers unresolved, in the order given, at least one
 * @param chroot the znode that stands for the root; empty for the root itself
 */
public record ConnectString(List<InetSocketAddress> servers, String chroot) {
    /** The port of a server that is named without one. */
    public static final int DEFAULT_PORT = 2181;

    private static final int PORT_MAX = 65_535;
    private static final int UNPRIVILEGED_PORT_MIN = 1_024;
    private static final int IPV6_GROUPS = 8;

    public ConnectString {
        servers = List.copyOf(servers);
        if (servers.isEmpty()) {
            throw new IllegalArgumentException("no server to connect to");
        }
        if (chroot.equals(Paths.ROOT)) {
            chroot = "";
        }
        if (!chroot.isEmpty() && !Paths.isValid(chroot)) {
            throw new IllegalArgumentException("the chroot " + chroot + " is no valid path");
        }
    }

    /** One server, and its own root. */
    public static ConnectString of(InetSocketAddress server) {
        return new ConnectString(List.of(server), "");
    }

    /**
     * Reads servers, separated by commas, and a chroot. As with ZooKeeper's client, an IPv6 address
     * needs no brackets, an empty host is this machine, and an empty port is the default.
     *
     * @throws IllegalArgumentException says what is wrong
     */
    public static ConnectString parse(String text) {
        if (text.contains("://")) {
            throw new IllegalArgumentException(
                    "'" + text + "' is a URL; expected HOST:PORT,HOST:PORT/CHROOT");
        }
        int slash = text.indexOf('/');
        String hosts = slash < 0 ? text : text.substring(0, slash);
        List<InetSocketAddress> servers = new ArrayList<>();
        for (String server : hosts.split(",", 0)) {
            if (!server.isBlank()) {
                servers.add(server(server.strip()));
            }
        }
        if (servers.isEmpty()) {
            throw new IllegalArgumentException(
                    "'" + text + "' names no server; expected HOST:PORT,HOST:PORT/CHROOT");
        }
        return new ConnectString(servers, slash < 0 ? "" : text.substring(slash));
    }

    private static InetSocketAddress server(String text) {
        int colon = text.lastIndexOf(':');
        boolean bare =
                colon < 0
                        || text.endsWith("]")
                        || (text.indexOf(':') != colon && !bracketed(text) && !endsWithPort(text));
        String host = bare ? text : colon == 0 ? "localhost" : text.substring(0, colon);
        if (bracketed(host)) {
            host = host.substring(1, host.length() - 1);
        }
        int port =
                bare || colon == text.length() - 1 ? DEFAULT_PORT : port(text.substring(colon + 1));
        if (host.isEmpty() || port < 1 || port > PORT_MAX) {
            throw new IllegalArgumentException("'" + text + "' is no HOST:PORT");
        }
        return InetSocketAddress.createUnresolved(host, port);
    }

    /**
     * Whether IPv6 text without brackets is an address and a port. Text such as {@code fd00::1:5}
     * can be both. There a number below 1024 counts as a part of the address.
     */
    private static boolean endsWithPort(String text) {
        int colon = text.lastIndexOf(':');
        String host = text.substring(0, colon);
        return host.contains("::")
                ? port(text.substring(colon + 1)) >= UNPRIVILEGED_PORT_MIN
                : host.split(":", -1).length == IPV6_GROUPS;
    }

    private static boolean bracketed(String text) {
        return text.startsWith("[") && text.indexOf(']') > 0;
    }

    private static int port(String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            return -1;
        }
    }

    /** The form that {@link #parse} reads. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        for (InetSocketAddress server : servers) {
            text.append(text.isEmpty() ? "" : ",").append(name(server));
        }
        return text.append(chroot).toString();
    }

    static String name(InetSocketAddress server) {
        String host = server.getHostString();
        return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + server.getPort();
    }
}
