package zabra.consensus.quorum;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import zabra.protocol.MarshallingException;
import zabra.protocol.quorum.PeerAddress;

/**
 * One server of an ensemble, as a {@code server.N} line describes it:
 *
 * <pre>
 * address[|address…][;[client][;secureClient]]
 * client, secureClient = [host:]port
 * address = host:quorumPort:electionPort[:role]
 * </pre>
 *
 * <p>The role is {@code participant} (also where it is not said) or {@code observer}; said more
 * than once it must be the same. Without a client host, every address of the machine is meant.
 *
 * @param sid the server's number, at least 0
 * @param endpoints where other servers reach it, at least one, in order of preference
 * @param role whether it votes
 * @param client where clients reach it; empty where this config does not say
 * @param secureClient the same for TLS
 */
public record Member(
        long sid,
        List<Endpoint> endpoints,
        Role role,
        Optional<PeerAddress> client,
        Optional<PeerAddress> secureClient) {
    private static final String ANY_HOST = "0.0.0.0";

    /** Whether a server votes. */
    public enum Role {
        PARTICIPANT,
        OBSERVER;

        /** As it stands in a config. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * One address of a server, with two different ports.
     *
     * @param host a name or an address; a name is not resolved
     * @param quorumPort the port for followers and observers while the server leads, 1 to 65535
     * @param electionPort the port for elections, 1 to 65535
     */
    public record Endpoint(String host, int quorumPort, int electionPort) {
        public Endpoint {
            checkPort("quorum", new PeerAddress(host, quorumPort));
            checkPort("election", new PeerAddress(host, electionPort));
            if (quorumPort == electionPort) {
                throw new InvalidMembershipException(
                        "quorum and election port of " + host + " are both " + quorumPort);
            }
        }

        private static void checkPort(String what, PeerAddress address) {
            if (address.port() == 0) {
                throw new InvalidMembershipException(what + " port 0 of " + address.host());
            }
        }

        /** The address for followers and observers. */
        public PeerAddress quorumAddress() {
            return new PeerAddress(host, quorumPort);
        }

        /** The address for elections. */
        public PeerAddress electionAddress() {
            return new PeerAddress(host, electionPort);
        }

        @Override
        public String toString() {
            return quorumAddress() + ":" + electionPort;
        }
    }

    public Member {
        endpoints = List.copyOf(endpoints);
        if (sid < 0) {
            throw new InvalidMembershipException("server number " + sid + " is negative");
        }
        if (endpoints.isEmpty()) {
            throw new InvalidMembershipException("server " + sid + " has no address");
        }
    }

    /**
     * Reads the text after {@code server.N=}.
     *
     * @throws InvalidMembershipException if it does not have the form above
     */
    public static Member parse(long sid, String text) {
        try {
            return parseParts(sid, text);
        } catch (MarshallingException | InvalidMembershipException e) {
            throw new InvalidMembershipException(
                    "server." + sid + "=" + text + ": " + e.getMessage());
        }
    }

    private static Member parseParts(long sid, String text) {
        // As in ZooKeeper, empty parts at the end mean nothing.
        String[] sections = text.replaceFirst("(?<!;);++$", "").split(";", -1);
        if (sections.length > 3) {
            throw new InvalidMembershipException("more than two client addresses");
        }
        String servers = sections[0];
        List<Endpoint> endpoints = new ArrayList<>();
        Role role = null;
        int from = 0;
        while (from <= servers.length()) {
            int bar = servers.indexOf('|', from);
            int end = bar < 0 ? servers.length() : bar;
            List<String> parts =
                    PeerAddress.split(servers.substring(from, end).strip().replaceFirst(":$", ""));
            if (parts.size() < 3 || parts.size() > 4) {
                throw new InvalidMembershipException(
                        "not host:quorumPort:electionPort[:role][;[clientHost:]clientPort]");
            }
            endpoints.add(
                    new Endpoint(
                            parts.get(0),
                            PeerAddress.parsePort(parts.get(1)),
                            PeerAddress.parsePort(parts.get(2))));
            if (parts.size() == 4) {
                Role said = parseRole(parts.get(3));
                if (role != null && role != said) {
                    throw new InvalidMembershipException("both participant and observer");
                }
                role = said;
            }
            from = end + 1;
        }
        return new Member(
                sid,
                endpoints,
                role == null ? Role.PARTICIPANT : role,
                parseClient(sections, 1),
                parseClient(sections, 2));
    }

    private static Role parseRole(String text) {
        for (Role role : Role.values()) {
            if (role.toString().equalsIgnoreCase(text)) {
                return role;
            }
        }
        throw new InvalidMembershipException("role \"" + text + "\": participant or observer");
    }

    private static Optional<PeerAddress> parseClient(String[] sections, int index) {
        String text = index < sections.length ? sections[index] : "";
        if (text.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                PeerAddress.split(text).size() == 1 && !text.startsWith("[")
                        ? new PeerAddress(ANY_HOST, PeerAddress.parsePort(text))
                        : PeerAddress.parse(text.startsWith(":") ? "localhost" + text : text));
    }

    /** Whether the line names a port for clients, with or without TLS. */
    public boolean hasClientAddress() {
        return client.isPresent() || secureClient.isPresent();
    }

    /** The same with this client port on every address of its machine. */
    public Member withClientPort(int port) {
        return new Member(
                sid, endpoints, role, Optional.of(new PeerAddress(ANY_HOST, port)), secureClient);
    }

    /** Replaces a wildcard host, such as 0.0.0.0, by this one. */
    public Member withRealHost(String host) {
        return withEndpoints(
                endpoints.stream()
                        .map(at ->
                                at.quorumAddress().isWildcard()
                                        ? new Endpoint(host, at.quorumPort(), at.electionPort())
                                        : at)
                        .toList());
    }

    private Member withEndpoints(List<Endpoint> others) {
        return new Member(sid, others, role, client, secureClient);
    }

    /** The same in that role. */
    public Member withRole(Role newRole) {
        return newRole == role ? this : new Member(sid, endpoints, newRole, client, secureClient);
    }

    /** Whether it votes. */
    public boolean isParticipant() {
        return role == Role.PARTICIPANT;
    }

    /** The text after {@code server.N=}, always with the role. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        for (Endpoint endpoint : endpoints) {
            text.append(text.isEmpty() ? "" : "|").append(endpoint);
        }
        text.append(':').append(role);
        client.ifPresent(address -> text.append(';').append(address));
        secureClient.ifPresent(
                address -> text.append(client.isPresent() ? ";" : ";;").append(address));
        return text.toString();
    }
}
