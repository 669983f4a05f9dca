package zabra.tools.certificates;

import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import zabra.consensus.quorum.Member;
import zabra.protocol.quorum.PeerAddress;

/**
 * A server or a client that gets a certificate.
 *
 * @param name its directory and its common name
 * @param hosts by which others connect to a server; empty for a client
 */
public record Holder(String name, List<String> hosts) {

    public static Holder client(String name) throws IOException {
        if (!name.matches("[A-Za-z0-9][\\w.@-]{0,63}")
                || name.matches("(?i)server(-\\d+)?|ca\\.(crt|key|next\\.key)")) {
            throw new IOException(
                    "'"
                            + name
                            + "' cannot be a client's name. Use up to 64 letters, digits and . @ _"
                            + " -, and no name such as server-1");
        }
        return new Holder(name, List.of());
    }

    /**
     * A holder for each member, or one for a standalone server.
     *
     * @param more hosts for all servers, or {@code N=HOST} for server N, which need not be a member
     *     yet
     */
    public static List<Holder> servers(Collection<Member> members, List<String> more)
            throws IOException {
        Map<String, Set<String>> hosts = new LinkedHashMap<>();
        for (Member member : members) {
            hosts.put(
                    "server-" + member.sid(),
                    Stream.of(
                                    member.endpoints().stream().map(Member.Endpoint::quorumAddress),
                                    member.client().stream(),
                                    member.secureClient().stream())
                            .flatMap(addresses -> addresses)
                            .filter(address -> !address.isWildcard())
                            .map(PeerAddress::host)
                            .collect(Collectors.toCollection(LinkedHashSet::new)));
        }
        return withAliases(hosts, more);
    }

    /** The same for the servers among these holders. */
    public static List<Holder> withAliases(List<Holder> known, List<String> more)
            throws IOException {
        Map<String, Set<String>> hosts = new LinkedHashMap<>();
        known.stream()
                .filter(holder -> !holder.hosts.isEmpty())
                .forEach(server -> hosts.put(server.name, new LinkedHashSet<>(server.hosts)));
        return hosts.isEmpty() && more.isEmpty() ? List.of() : withAliases(hosts, more);
    }

    private static List<Holder> withAliases(Map<String, Set<String>> hosts, List<String> more)
            throws IOException {
        List<String> common = new ArrayList<>();
        for (String text : more) {
            String[] parts = text.split("=", 2);
            if (text.matches("\\d+=.*")) {
                hosts.computeIfAbsent("server-" + parts[0], _ -> new LinkedHashSet<>())
                        .add(parts[1]);
            } else {
                common.add(text);
            }
        }
        common.addAll(List.of("localhost", "127.0.0.1"));
        if (hosts.isEmpty()) {
            hosts.put("server", new LinkedHashSet<>(common));
        }
        List<Holder> all = new ArrayList<>();
        for (Map.Entry<String, Set<String>> server : hosts.entrySet()) {
            if (server.getValue().isEmpty()) {
                throw new IOException(
                        "the line of "
                                + server.getKey().replace('-', ' ')
                                + " names no host. Add --alias "
                                + server.getKey().replace("server-", "")
                                + "=HOST");
            }
            Set<String> names = new LinkedHashSet<>();
            for (String host :
                    Stream.concat(server.getValue().stream(), common.stream()).toList()) {
                names.add(normalize(host));
            }
            all.add(new Holder(server.getKey(), List.copyOf(names)));
        }
        return all;
    }

    /** The host as a certificate tells it. */
    private static String normalize(String host) throws IOException {
        try {
            if (isAddress(host)) {
                return InetAddress.ofLiteral(host).getHostAddress();
            }
            if (host.matches("(\\*\\.)?[\\w-]{1,63}(\\.[\\w-]{1,63}){0,30}\\.?")) {
                return host.replaceFirst("\\.$", "");
            }
        } catch (IllegalArgumentException e) {
            // The message below says the same.
        }
        throw new IOException(
                "'" + host + "' is no host name and no IP address. Give one name, without a port");
    }

    public static boolean isAddress(String host) {
        return host.matches("[\\d.]+|.*:.*");
    }

    public String subject() {
        return "CN=" + name;
    }
}
