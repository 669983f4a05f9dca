package zabra.tools.connect;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import zabra.client.Znode;
import zabra.consensus.quorum.InvalidMembershipException;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;

/**
 * Who the members of an ensemble are, where a command asks each, and which of them has answered.
 */
public final class Members {
    /** The znode that lists the members. */
    public static final String CONFIG = "/zookeeper/config";

    private static final int SID_SHIFT = 56;
    private static final int SID_MASK = 0xff;

    private Members() {}

    /** Reads {@link #CONFIG}; empty for a standalone server. */
    public static Optional<Membership> read(Znode config) throws IOException {
        String text =
                config.data() == null ? "" : new String(config.data(), StandardCharsets.UTF_8);
        try {
            return text.isBlank() ? Optional.empty() : Optional.of(Membership.parse(text));
        } catch (InvalidMembershipException e) {
            throw new IOException(CONFIG + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** The client addresses by server id. A member whose line names no host is missing. */
    public static SortedMap<Long, InetSocketAddress> addresses(
            Membership membership, Endpoints endpoints) {
        SortedMap<Long, InetSocketAddress> addresses = new TreeMap<>();
        for (Member member : membership.members().values()) {
            if (!ServerAddress.isUnknown(member, membership, endpoints.connector().usesTls())) {
                addresses.put(member.sid(), address(member, endpoints));
            }
        }
        return addresses;
    }

    /** Where a command reaches a server, which need not be a member yet. */
    public static InetSocketAddress address(Member server, Endpoints endpoints) {
        return ServerAddress.address(
                server, endpoints.clientPort(), endpoints.connector().usesTls());
    }

    /** The {@link #lastByte} of the id of the server that has created a session. */
    public static long creator(long sessionId) {
        return sessionId >>> SID_SHIFT;
    }

    /** The part of a server id that a session id contains. It differs for all members. */
    public static long lastByte(long sid) {
        return sid & SID_MASK;
    }
}
