package zabra.tools.check;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import zabra.protocol.Acl;
import zabra.protocol.EphemeralOwner;
import zabra.protocol.snapshot.EmptyVisitor;
import zabra.protocol.snapshot.ZnodeRecord;

/** Finds the ACL schemes, TTL znodes and the largest znode in a server's data. */
final class DataInventory extends EmptyVisitor {
    private final Set<Long> sessions = new HashSet<>();
    private final Set<String> schemes = new TreeSet<>();
    private int ttlCount;
    private int largest;
    private String largestPath = "/";

    @Override
    public void session(long sessionId, int timeoutMillis) {
        sessions.add(sessionId);
    }

    @Override
    public void acl(long key, List<Acl> acl) {
        acl.forEach(entry -> schemes.add(entry.id().scheme()));
    }

    @Override
    public void znode(ZnodeRecord record) {
        if (EphemeralOwner.isTtl(record.ephemeralOwner, true)
                && !sessions.contains(record.ephemeralOwner)) {
            ttlCount++;
        }
        if (record.dataLength > largest) {
            largest = record.dataLength;
            largestPath = record.path();
        }
    }

    /** The authentication schemes that ACLs name. */
    Set<String> schemes() {
        return schemes;
    }

    /** Znodes with a time to live. */
    int ttlCount() {
        return ttlCount;
    }

    /** The most data that a znode has, in bytes. */
    int largest() {
        return largest;
    }

    String largestPath() {
        return largestPath;
    }
}
