package zabra.network.tls;

import java.util.List;

/**
 * The names that a certificate must have, besides a valid signature.
 *
 * @param callers whether the certificate of a client or server that connects must have its address
 * @param reverseLookup whether the host name that DNS has for that address is enough
 * @param hosts a certificate with one of these names is accepted from any address
 * @param called whether the certificate of a server to which this one connects must have its name.
 *     If false, the ports for servers also accept a caller with the names of a called server
 */
public record NameRules(
        boolean callers, boolean reverseLookup, List<String> hosts, boolean called) {
    public static final NameRules UNCHECKED = new NameRules(false, false, List.of(), false);

    public NameRules {
        hosts = List.copyOf(hosts);
    }
}
