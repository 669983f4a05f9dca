package zabra.peer.access;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import zabra.protocol.Id;
import zabra.tree.acl.Acls;
import zabra.tree.acl.DigestAuthProvider;
import zabra.tree.acl.IpAuthProvider;

/**
 * A client as the record names it: by its address and its logins, without passwords or hashes.
 *
 * @param network empty for a user of the console, or if all networks are merged
 * @param logins such as {@code sasl:bob} and {@code digest:bob}, or one of the constants
 */
public record ClientKey(Optional<Network> network, List<String> logins) {
    /** The rules do not apply to this client. */
    public static final String ADMINISTRATOR = "administrator";

    /** Stands for clients with any logins, or with none. */
    public static final String ANY_LOGIN = "any login";

    private static final Set<String> PROVEN = Set.of("sasl", "san", "x509");
    private static final String CONSOLE = "(console)";
    private static final int LOGINS_MAX = 4;
    private static final int LOGIN_CHARS_MAX = 500;

    static ClientKey of(List<Id> identities, Acls acls, boolean administrator) {
        Optional<Network> network = Optional.empty();
        Set<String> proven = new TreeSet<>();
        Set<String> digests = new TreeSet<>();
        for (Id id : identities) {
            if (id.scheme().equals(IpAuthProvider.SCHEME)) {
                network = Network.parse(id.id());
            } else if (PROVEN.contains(id.scheme()) && !id.id().isEmpty()) {
                proven.add(id.scheme() + ":" + id.id());
            } else if (digests.size() < LOGINS_MAX
                    && acls.provider(id.scheme()) instanceof DigestAuthProvider digest) {
                digests.add(id.scheme() + ":" + digest.safeName(id.id()));
            }
        }
        return new ClientKey(
                network,
                Stream.of(administrator ? Set.of(ADMINISTRATOR) : Set.<String>of(), proven, digests)
                        .flatMap(Set::stream)
                        .filter(login -> login.length() <= LOGIN_CHARS_MAX)
                        .limit(LOGINS_MAX)
                        .toList());
    }

    /** The key that also stands for neighbouring addresses, and perhaps for other logins. */
    ClientKey widen(int v4Bits, int v6Bits, boolean anyLogin) {
        return new ClientKey(
                network.filter(_ -> v4Bits > 0).map(one -> one.widen(one.v6() ? v6Bits : v4Bits)),
                anyLogin ? List.of(ANY_LOGIN) : logins);
    }

    long heapBytes() {
        return 500 + logins.stream().mapToLong(login -> 60 + 6L * login.length()).sum();
    }

    public boolean isAdministrator() {
        return logins.contains(ADMINISTRATOR);
    }

    /** Whether a full record has made this key from several others. */
    public boolean isMerged() {
        return logins.contains(ANY_LOGIN) || !network.map(Network::isSingle).orElse(true);
    }

    /** The address and the logins. */
    public List<String> identities() {
        return Stream.concat(network.map(Network::identity).stream(), logins.stream()).toList();
    }

    /** The name to display. The caller must escape control characters. */
    public String name() {
        return identities().isEmpty() ? CONSOLE : String.join(" ", identities());
    }

    /**
     * Reads a {@link #name}. A client chooses its digest name, so no other login can follow one.
     */
    public static ClientKey parse(String name) {
        List<String> parts = new ArrayList<>();
        for (String part : name.split(" (?=digest:)", -1)) {
            parts.addAll(
                    List.of(
                            part.split(
                                    " (?=(sasl|san|x509):)", part.startsWith("digest:") ? 1 : -1)));
        }
        Optional<Network> network =
                name.startsWith("ip:")
                        ? Network.parse(parts.removeFirst().substring(3))
                        : Optional.empty();
        parts.remove(CONSOLE);
        return new ClientKey(network, parts);
    }
}
