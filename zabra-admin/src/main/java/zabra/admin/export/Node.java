package zabra.admin.export;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import zabra.protocol.Acl;
import zabra.protocol.EphemeralOwner;
import zabra.protocol.Paths;
import zabra.protocol.Slice;
import zabra.protocol.Stat;
import zabra.protocol.snapshot.ZnodeRecord;

/**
 * A copy of a znode, outside the tree.
 *
 * @param data null is different from empty
 * @param ttlMillis 0 unless the kind is TTL
 * @param sequence the number that the next sequential child gets
 * @param revision tells whether the znode has changed at its origin
 */
public record Node(
        String path,
        @Nullable Slice data,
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
        public static Revision of(Stat stat) {
            return new Revision(stat.mzxid(), stat.pzxid(), stat.version(), stat.aversion());
        }

        /** Adds a path and this revision to a hash. */
        public long hash(long before, String path) {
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

    /** Whether the ACL that came with one stat still holds at another stat of the same path. */
    public static boolean keepsAcl(Stat earlier, Stat later) {
        return earlier.czxid() == later.czxid() && earlier.aversion() == later.aversion();
    }

    public static Node of(String path, @Nullable Slice data, List<Acl> acl, Stat stat, long owner) {
        // The cversion counts creates and deletes, and the sequence number only creates.
        int sequence = (stat.cversion() + stat.numChildren()) >>> 1;
        return of(path, data, acl, owner, sequence, Revision.of(stat));
    }

    public static Node of(String path, @Nullable Slice data, List<Acl> acl, ZnodeRecord stat) {
        return of(
                path,
                data,
                acl,
                stat.ephemeralOwner,
                stat.cversion,
                new Revision(stat.mzxid, stat.pzxid, stat.version, stat.aversion));
    }

    private static Node of(
            String path,
            @Nullable Slice data,
            List<Acl> acl,
            long owner,
            int sequence,
            Revision revision) {
        Kind kind = owner == 0 ? Kind.PERSISTENT : Kind.EPHEMERAL;
        if (owner == EphemeralOwner.CONTAINER) {
            kind = Kind.CONTAINER;
        } else if (EphemeralOwner.isTtl(owner, true)) {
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

    public boolean isEphemeral() {
        return kind == Kind.EPHEMERAL;
    }

    public byte @Nullable [] bytes() {
        return data == null ? null : data.toByteArray();
    }

    public boolean hasDataOf(Node other) {
        return Objects.equals(data, other.data);
    }

    public boolean hasAclOf(Node other) {
        return acl.equals(other.acl) || Set.copyOf(acl).equals(Set.copyOf(other.acl));
    }

    /**
     * Servers hide password hashes from a client without the ADMIN permission. A copy of such an
     * ACL would lock its user out.
     */
    public boolean hasHiddenAcl() {
        for (Acl entry : acl) {
            if (entry.id().scheme().equals("digest") && entry.id().id().endsWith(":x")) {
                return true;
            }
        }
        return false;
    }

    public Node with(@Nullable Slice otherData, List<Acl> otherAcl, int otherSequence) {
        return new Node(path, otherData, otherAcl, kind, ttlMillis, otherSequence, revision);
    }

    public Node in(Revision other) {
        return new Node(path, data, acl, kind, ttlMillis, sequence, other);
    }

    public Node at(String other) {
        return new Node(other, data, acl, kind, ttlMillis, sequence, revision);
    }
}
