package zabra.peer.port;

import java.util.List;
import zabra.protocol.Id;
import zabra.tree.prepare.AskedChange;

/**
 * Records who changed what. The replica thread calls it in the order of the replies. It may block,
 * because no entry may be lost.
 */
public interface AuditTrail {
    AuditTrail NONE = () -> false;

    /** Whether anything is recorded. The answer never changes. */
    boolean isKept();

    /** Whether so many entries wait that no more transactions should be applied. */
    default boolean isBehind() {
        return false;
    }

    /**
     * A write of a client of this server was answered.
     *
     * @param done false if it was refused
     */
    default void changed(
            long sessionId,
            List<Id> identities,
            String remoteAddress,
            AskedChange change,
            boolean done) {}

    /** An ephemeral znode was deleted because its session ended, on any server. */
    default void expired(long sessionId, String path) {}

    /** The leader changed the members because the StatefulSet was scaled. */
    default void scaled() {}
}
