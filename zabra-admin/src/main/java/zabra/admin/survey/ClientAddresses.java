package zabra.admin.survey;

import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.protocol.quorum.PeerAddress;

/** Reads from the server lines where clients reach the members. No host name is looked up. */
public final class ClientAddresses {
    private ClientAddresses() {}

    /** The addresses by server id. A member whose line names no host is missing. */
    public static SortedMap<Long, InetSocketAddress> of(
            Membership all, int otherwise, boolean tls) {
        SortedMap<Long, InetSocketAddress> addresses = new TreeMap<>();
        for (Member member : all.members().values()) {
            if (!isUnknown(member, all, tls)) {
                addresses.put(member.sid(), of(member, otherwise, tls));
            }
        }
        return addresses;
    }

    /**
     * Where clients reach a member.
     *
     * @param otherwise the port to use if its server line has none
     * @param tls whether to prefer its TLS port
     */
    public static InetSocketAddress of(Member member, int otherwise, boolean tls) {
        Optional<PeerAddress> named =
                tls
                        ? member.secureClient().or(member::client)
                        : member.client().or(member::secureClient);
        String host =
                named.filter(at -> !at.isWildcard())
                        .map(PeerAddress::host)
                        .orElse(member.endpoints().getFirst().host());
        return InetSocketAddress.createUnresolved(
                host, named.map(PeerAddress::port).orElse(otherwise));
    }

    /**
     * Whether a member's line has a wildcard instead of its host. A wildcard means this machine
     * only if no line names another one.
     */
    public static boolean lacksHost(Member member, Membership all) {
        return member.endpoints().getFirst().quorumAddress().isWildcard()
                && all.members().values().stream()
                        .map(each -> each.endpoints().getFirst().quorumAddress())
                        .anyMatch(at -> !at.isWildcard() && !at.isLoopback());
    }

    /**
     * Whether the client address of a member is unknown. Its wildcard would lead to this machine.
     */
    public static boolean isUnknown(Member member, Membership all, boolean tls) {
        return lacksHost(member, all)
                && new PeerAddress(of(member, 0, tls).getHostString(), 0).isWildcard();
    }

    /** {@code HOST:PORT}, with brackets around an IPv6 address. */
    public static String text(InetSocketAddress address) {
        String host = address.getHostString();
        return (host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host)
                + ":"
                + address.getPort();
    }
}
