package zabra.tools.subtree;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import zabra.protocol.Acl;
import zabra.protocol.EphemeralOwner;
import zabra.protocol.Paths;
import zabra.protocol.Slice;
import zabra.protocol.Stat;
import zabra.protocol.snapshot.ZnodeRecord;
import zabra.tools.history.PastTree;
import zabra.tools.history.SortedTree;

/**
 * A znode outside a server.
 *
 * @param data null is different from empty
 * @param ttlMillis 0 unless the kind is TTL
 * @param sequence the number that the next sequential child gets
 * @param revision tells whether the znode has changed at its origin
 */
public record Node(
        String path,
        Slice data,
        List<Acl> acl,
        Kind kind,
        long ttlMillis,
        int sequence,
        Revision revision) {
    /** A client cannot tell containers and TTL znodes from persistent ones. */
    public enum Kind {
        PERSISTENT,
        EPHEMERAL,
        CONTAINER,
        TTL
    }

    /** The parts of a stat that change with the data, the children or the ACL. */
    public record Revision(long mzxid, long pzxid, int version, int aversion) {
        static Revision of(Stat stat) {
            return new Revision(stat.mzxid(), stat.pzxid(), stat.version(), stat.aversion());
        }

        /** Adds a path and this revision to a hash. */
        long hash(long before, String path) {
            long hash = before;
            for (long value : new long[] {path.hashCode(), mzxid, pzxid, aversion}) {
                hash = Long.rotateLeft((hash ^ value) * 0x9E3779B97F4A7C15L, 29);
            }
            return hash;
        }
    }

    /** Whether the path belongs to the servers. No command copies those znodes. */
    public static boolean isSystem(String path) {
        return Paths.isIn(path, "/zookeeper");
    }

    static Node of(String path, Slice data, List<Acl> acl, Stat stat, long owner) {
        // The cversion counts creates and deletes, and the sequence number only creates.
        int sequence = (stat.cversion() + stat.numChildren()) >>> 1;
        return of(path, data, acl, owner, sequence, Revision.of(stat));
    }

    static Node of(SortedTree.Entry entry) {
        ZnodeRecord stat = entry.stat();
        return of(
                entry.path(),
                entry.data(),
                entry.acl(),
                stat.ephemeralOwner,
                stat.cversion,
                new Revision(stat.mzxid, stat.pzxid, stat.version, stat.aversion));
    }

    private static Node of(
            String path, Slice data, List<Acl> acl, long owner, int sequence, Revision revision) {
        Kind kind = owner == 0 ? Kind.PERSISTENT : Kind.EPHEMERAL;
        if (owner == EphemeralOwner.CONTAINER) {
            kind = Kind.CONTAINER;
        } else if (PastTree.OPTIONS.isTtl(owner)) {
            kind = Kind.TTL;
        }
        return new Node(
                path,
                data,
                acl,
                kind,
                kind == Kind.TTL ? EphemeralOwner.ttlMillis(owner) : 0,
                sequence,
                revision);
    }

    boolean isEphemeral() {
        return kind == Kind.EPHEMERAL;
    }

    byte[] bytes() {
        return data == null ? null : data.toByteArray();
    }

    boolean hasDataOf(Node other) {
        return Objects.equals(data, other.data);
    }

    boolean hasAclOf(Node other) {
        return acl.equals(other.acl) || Set.copyOf(acl).equals(Set.copyOf(other.acl));
    }

    Node with(Slice otherData, List<Acl> otherAcl, int otherSequence) {
        return new Node(path, otherData, otherAcl, kind, ttlMillis, otherSequence, revision);
    }

    Node at(String other) {
        return new Node(other, data, acl, kind, ttlMillis, sequence, revision);
    }
}
