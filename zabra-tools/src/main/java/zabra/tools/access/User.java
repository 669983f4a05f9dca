package zabra.tools.access;

import java.util.Optional;
import java.util.stream.Stream;
import zabra.peer.access.ClientKey;
import zabra.peer.access.Network;

/**
 * Whom a client line names.
 *
 * @param note the logins that the line cannot check; empty for none
 */
record User(String identity, String note) {
    /** Prefers a login, which stays the same when the address changes. */
    static Optional<User> of(ClientKey key) {
        Optional<String> login =
                Stream.of("sasl:", "san:", "x509:")
                        .flatMap(scheme ->
                                key.logins().stream().filter(one -> one.startsWith(scheme)))
                        .filter(one -> !one.endsWith(":*"))
                        .findFirst();
        String note = String.join(" ", key.logins());
        return login.map(one -> new User(one, ""))
                .or(() -> key.network().map(network -> new User(network.identity(), note)));
    }

    Optional<Network> network() {
        return identity.startsWith("ip:") ? Network.parse(identity.substring(3)) : Optional.empty();
    }
}
