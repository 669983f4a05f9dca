package zabra.tree;

import java.util.List;
import zabra.protocol.Acl;
import zabra.protocol.snapshot.ZnodeRecord;

/**
 * The znodes, the ACLs they use, and the digest of them all, kept in step: every change of a znode
 * goes through here, at the place where {@link #names} stands.
 */
final class ZnodeStore {
    private static final byte[] ROOT_NAME = {};

    private final TreeOptions options;
    private final ZnodeDigest digester = new ZnodeDigest();
    private final ZnodeRecord scratch = new ZnodeRecord();
    private long digest;

    final Namespace names;
    final Znodes znodes;
    final AclTable acls = new AclTable();
    final ZnodeRankings rankings = new ZnodeRankings();

    /** One that holds a root as it is at zxid 0. */
    ZnodeStore(TreeOptions options, ChunkLayout layout, long hashSeed) {
        this.options = options;
        Znodes.clear(scratch, ROOT_NAME, 0);
        digest = digestOf(scratch);
        names = new Namespace(layout, hashSeed, scratch, (int) digest);
        znodes = names.znodes();
    }

    long digest() {
        return digest;
    }

    int znodeCount() {
        return 1 + names.root().descendants;
    }

    long dataSize() {
        ZnodeRecord record = new ZnodeRecord();
        znodes.unpack(names.rootRef(), record);
        return names.pathBytes() + names.root().bytesBelow + Math.max(0, record.dataLength);
    }

    /** Unpacks the znode at the place, whose path is that slice. */
    void read(ZnodeRecord into, byte[] path, int offset, int length) {
        znodes.unpack(names.node(), into);
        into.pathBytes = path;
        into.pathOffset = offset;
        into.pathLength = length;
    }

    /** The ACL of the znode at the place. */
    List<Acl> aclAtPlace() {
        znodes.unpack(names.node(), scratch);
        return acls.list(scratch.aclKey);
    }

    /**
     * Adds a znode below the one at the place, directly after a {@link Namespace#step} that did not
     * find it. Its ACL, which is interned, gains a use.
     *
     * @param parentLength of the parent's path, which the child's begins with
     * @return the parent, where the place stays
     */
    Directory insert(ZnodeRecord child, int parentLength) {
        return insert(child, parentLength, digestOf(child));
    }

    /** As {@link #insert}, for a znode of a snapshot, whose digest may be known. */
    void load(ZnodeRecord child, int parentLength) {
        boolean known = options.digest() && child.digest >= 0;
        insert(child, parentLength, known ? child.digest : digestOf(child));
    }

    private Directory insert(ZnodeRecord child, int parentLength, long added) {
        byte[] path = child.pathBytes;
        int from = child.pathOffset;
        Directory parent = names.own();
        if (parent == null) {
            read(scratch, path, from, parentLength);
            parent = names.open(scratch, znodes.digest(names.node()));
        }
        acls.retain((int) child.aclKey);
        names.add(parent, child, from + parentLength + 1, (int) added);
        digest += added;
        rankings.added(child, parent, parentLength);
        return parent;
    }

    /**
     * Packs {@code znode} into the place; of a directory all but cversion and pzxid.
     *
     * @param moreData how much longer its data is than before
     */
    void replace(ZnodeRecord znode, int moreData) {
        long now = digestOf(znode);
        digest += now - znodes.digest(names.node());
        names.replace(znode, (int) now, moreData);
        rankings.dataChanged(znode, moreData);
    }

    /** Removes the childless znode at the place, which moves to its parent. */
    void remove(ZnodeRecord leaf, int parentLength) {
        digest -= znodes.digest(names.node());
        acls.release(leaf.aclKey);
        names.remove(leaf.pathLength, Math.max(0, leaf.dataLength));
        int parent = names.node();
        rankings.removed(leaf, znodes.directory(parent), parentLength);
        if (znodes.childCount(parent) == 0 && !names.atRoot()) {
            znodes.unpack(parent, scratch);
            names.close(scratch, (int) znodes.digest(parent));
        }
    }

    /** A child was created: counts in the parent's cversion and pzxid where that is news. */
    void raiseCversion(Directory parent, byte[] path, int pathLength, int cversion, long zxid) {
        if (cversion > parent.cversion) {
            rankings.counterChanged(path, 0, pathLength, parent.cversion, cversion);
            changeParent(parent, path, pathLength, cversion, zxid);
        }
    }

    /** A child of the znode at the place was deleted. */
    void raisePzxid(byte[] path, int pathLength, long zxid) {
        Directory directory = names.own();
        if (directory != null) {
            if (zxid > directory.pzxid) {
                changeParent(directory, path, pathLength, directory.cversion, zxid);
            }
            return;
        }
        read(scratch, path, 0, pathLength);
        if (zxid > scratch.pzxid) {
            scratch.pzxid = zxid;
            replace(scratch, 0);
        }
    }

    private void changeParent(
            Directory parent, byte[] path, int pathLength, int cversion, long pzxid) {
        if (options.digest()) {
            long before = Integer.toUnsignedLong(parent.digest);
            long now =
                    ZnodeDigest.ofParent(
                            path,
                            0,
                            pathLength,
                            before,
                            parent.pzxid ^ pzxid,
                            parent.cversion ^ cversion);
            digest += now - before;
            parent.digest = (int) now;
        }
        parent.cversion = cversion;
        parent.pzxid = pzxid;
    }

    /** The digest of a znode; 0 when digests are off. */
    private long digestOf(ZnodeRecord record) {
        return options.digest() ? digester.of(record) : 0;
    }
}
