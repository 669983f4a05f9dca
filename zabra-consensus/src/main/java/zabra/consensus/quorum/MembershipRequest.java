package zabra.consensus.quorum;

import java.io.IOException;
import java.io.StringReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import zabra.protocol.MarshallingException;
import zabra.protocol.quorum.PeerAddress;

/**
 * What a client asks for: servers that join and leave, or a whole new membership.
 *
 * @param joining {@code server.N=…} of new servers, or of servers that change, divided by commas;
 *     null for none
 * @param leaving the numbers of servers that leave, divided by commas; null for none
 * @param members the lines of the whole new membership, divided by commas or line ends; null to
 *     change the present one. The other two are ignored if this is given
 */
public record MembershipRequest(String joining, String leaving, String members) {
    /**
     * A request for this version changes nothing, because no membership has it. A Zabra leader
     * answers NewConfigNoQuorum until it has connected to each new voter, and then BadVersion. The
     * request also announces the new members, for {@code member.admit}. Other leaders answer
     * BadVersion at once.
     */
    public static final long PROBE_VERSION = Long.MAX_VALUE;

    /**
     * The membership after the change.
     *
     * @param version that of the new membership
     * @throws InvalidMembershipException if the request cannot be followed
     * @throws MarshallingException if a number is none
     */
    public Membership apply(Membership present, long version) {
        Membership next = members == null ? changed(present, version) : whole(version);
        checkAddresses(next);
        return next;
    }

    /**
     * ZooKeeper reads the list as a properties file, in which the last of two equal keys counts.
     */
    private Membership whole(long version) {
        Properties read = new Properties();
        try {
            read.load(new StringReader(members.replace(',', '\n')));
        } catch (IOException | IllegalArgumentException e) {
            throw new InvalidMembershipException("the list cannot be read: " + e.getMessage());
        }
        Map<String, String> lines = new TreeMap<>();
        read.stringPropertyNames().forEach(key -> lines.put(key, read.getProperty(key).strip()));
        return MembershipText.of(lines).withVersion(version);
    }

    private Membership changed(Membership present, long version) {
        if (!(present.quorums() instanceof Majority)) {
            throw new InvalidMembershipException(
                    "servers with groups or weights can only be changed all at once");
        }
        SortedMap<Long, Member> next = new TreeMap<>(present.members());
        for (String text : parts(leaving)) {
            next.remove(number(text));
        }
        for (String text : parts(joining)) {
            int equals = text.indexOf('=');
            if (equals < 0) {
                throw new InvalidMembershipException("\"" + text + "\" is not server.N=…");
            }
            long sid = number(text.substring(text.lastIndexOf('.', equals) + 1, equals));
            Member member = Member.parse(sid, text.substring(equals + 1).strip());
            if (!member.hasClientAddress()) {
                throw new InvalidMembershipException(
                        "\"" + text + "\" has no client port; add ;2181 or the port in use");
            }
            next.put(sid, member);
        }
        return Membership.majority(version, next.values());
    }

    private static List<String> parts(String list) {
        return list == null
                ? List.of()
                : Stream.of(list.split(",", -1))
                        .map(String::strip)
                        .filter(part -> !part.isEmpty())
                        .toList();
    }

    private static long number(String text) {
        try {
            return Long.parseLong(text.strip());
        } catch (NumberFormatException e) {
            throw new MarshallingException("\"" + text + "\" is not the number of a server");
        }
    }

    /** Two servers cannot use the same port of one host. */
    private static void checkAddresses(Membership next) {
        Map<PeerAddress, Long> used = new HashMap<>();
        for (Member member : next.members().values()) {
            for (Member.Endpoint endpoint : member.endpoints()) {
                use(used, endpoint.quorumAddress(), member);
                use(used, endpoint.electionAddress(), member);
            }
            member.client().ifPresent(client -> use(used, client, member));
            member.secureClient().ifPresent(client -> use(used, client, member));
        }
    }

    private static void use(Map<PeerAddress, Long> used, PeerAddress address, Member member) {
        // Every machine has these addresses.
        if (address.isWildcard() || address.isLoopback()) {
            return;
        }
        Long other = used.put(address, member.sid());
        if (other != null && other != member.sid()) {
            throw new InvalidMembershipException(
                    "servers " + other + " and " + member.sid() + " both use " + address);
        }
    }
}
