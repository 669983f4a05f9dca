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
 */
public record ClientInfo(long sessionId, String address, List<String> identities) {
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
                List.copyOf(names));
    }

    public static ClientInfo unknown(long sessionId) {
        return new ClientInfo(sessionId, "", List.of());
    }

    long heapBytes() {
        long bytes = HeapBytes.of(address);
        for (int i = 0; i < identities.size(); i++) {
            bytes += HeapBytes.of(identities.get(i));
        }
        return bytes;
    }
}
