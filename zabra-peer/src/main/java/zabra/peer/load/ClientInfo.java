package zabra.peer.load;

import java.util.ArrayList;
import java.util.List;
import zabra.protocol.HeapBytes;
import zabra.protocol.Id;
import zabra.tree.acl.Acls;

/**
 * A client as reports name it. Its size is limited, and it has no password hashes.
 *
 * @param address host and port; empty if this server does not know the client
 * @param identities such as {@code ip:10.0.0.1} and {@code sasl:bob}
 * @param limitedBy the name of a limit that slows it; null if none does, or if that is not known
 */
public record ClientInfo(
        long sessionId, String address, List<String> identities, String limitedBy) {
    private static final int IDENTITIES_MAX = 5;

    public static ClientInfo of(
            long sessionId, String remoteAddress, List<Id> identities, Acls acls) {
        List<String> names = new ArrayList<>();
        for (Id id :
                acls.whoAmI(identities.subList(0, Math.min(identities.size(), IDENTITIES_MAX)))) {
            String name = Accounting.cut(id.scheme() + ":" + id.id());
            if (!id.scheme().equals(Acls.SUPER.scheme()) && !names.contains(name)) {
                names.add(name);
            }
        }
        return new ClientInfo(
                sessionId,
                remoteAddress.substring(remoteAddress.indexOf('/') + 1),
                List.copyOf(names),
                null);
    }

    public static ClientInfo unknown(long sessionId) {
        return new ClientInfo(sessionId, "", List.of(), null);
    }

    public ClientInfo withLimit(String limit) {
        return limit == null ? this : new ClientInfo(sessionId, address, identities, limit);
    }

    /** Stands for all new sessions from this client's host. */
    public ClientInfo ofHost() {
        return new ClientInfo(
                0,
                address.substring(0, Math.max(0, address.lastIndexOf(':'))),
                identities,
                limitedBy);
    }

    long heapBytes() {
        long bytes = HeapBytes.of(address);
        for (int i = 0; i < identities.size(); i++) {
            bytes += HeapBytes.of(identities.get(i));
        }
        return bytes;
    }
}
