package zabra.server.serving.ensemble;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import zabra.consensus.quorum.Member;
import zabra.server.config.EnsembleConfig;

/**
 * Finds out whether a member listens only on a loopback address, although other members run on
 * other machines. Debian and Ubuntu often map a machine's own name to 127.0.1.1. A start only
 * warns, because a proxy on the same machine may pass the connections on.
 */
public final class LoopbackPorts {
    private LoopbackPorts() {}

    /** Returns the effect, the cause and the cure. It may wait for DNS. */
    public static Optional<String> warning(EnsembleConfig config) {
        return cause(config)
                .map(cause ->
                        "Other machines cannot connect to server "
                                + config.sid()
                                + ", because "
                                + cause
                                + ". Then restart the server.");
    }

    /** Returns the cause and the cure. It may wait for DNS. */
    public static Optional<String> cause(EnsembleConfig config) {
        return config.ports().listenOnAll()
                ? Optional.empty()
                : cause(
                        config.self(),
                        config.membership().members().values(),
                        LoopbackPorts::resolve);
    }

    static Optional<String> cause(
            Member self,
            Collection<Member> members,
            Function<String, Optional<InetAddress>> names) {
        if (!hosts(self)
                .map(names)
                .allMatch(own -> own.filter(InetAddress::isLoopbackAddress).isPresent())) {
            return Optional.empty();
        }
        boolean othersAreRemote =
                members.stream()
                        .filter(member -> member.sid() != self.sid())
                        .flatMap(LoopbackPorts::hosts)
                        .flatMap(host -> names.apply(host).stream())
                        .anyMatch(
                                other -> !other.isLoopbackAddress() && !other.isAnyLocalAddress());
        if (!othersAreRemote) {
            return Optional.empty();
        }
        String host = hosts(self).findFirst().orElseThrow();
        return names.apply(host)
                .map(own ->
                        "its host "
                                + host
                                + " is the loopback address "
                                + own.getHostAddress()
                                + " on its own machine. Set quorumListenOnAllIPs=true, or correct"
                                + " /etc/hosts or the line server."
                                + self.sid());
    }

    private static Stream<String> hosts(Member member) {
        return member.endpoints().stream().map(endpoint -> endpoint.quorumAddress().host());
    }

    /** A server listens on the first address of its name. */
    private static Optional<InetAddress> resolve(String host) {
        try {
            return Optional.of(InetAddress.getByName(host));
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }
}
