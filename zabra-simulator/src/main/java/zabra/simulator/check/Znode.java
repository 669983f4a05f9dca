package zabra.simulator.check;

import java.util.List;
import zabra.protocol.Acl;
import zabra.protocol.Slice;
import zabra.protocol.Stat;

/**
 * A znode of the model, from one transaction on.
 *
 * @param stat null if it does not exist
 * @param ttlMillis {@link #CONTAINER} for a container; 0 if the server never deletes it by itself
 */
public record Znode(Slice data, List<Acl> acl, Stat stat, long ttlMillis) {
    static final long CONTAINER = -1;
    static final Znode ABSENT = new Znode(null, List.of(), null, 0);

    public boolean exists() {
        return stat != null;
    }

    /** The session of an ephemeral; otherwise 0. */
    public long owner() {
        return exists() ? stat.ephemeralOwner() : 0;
    }

    /** How many children it has ever had. */
    int childCounter() {
        return (stat.cversion() + stat.numChildren()) / 2;
    }

    static int length(Slice data) {
        return data == null ? 0 : data.length();
    }

    Znode withData(Slice next, long zxid, long timeMillis) {
        return new Znode(
                next,
                acl,
                new Stat(
                        stat.czxid(),
                        zxid,
                        stat.ctime(),
                        timeMillis,
                        stat.version() + 1,
                        stat.cversion(),
                        stat.aversion(),
                        stat.ephemeralOwner(),
                        length(next),
                        stat.numChildren(),
                        stat.pzxid()),
                ttlMillis);
    }

    Znode withAcl(List<Acl> next) {
        return new Znode(data, next, stat(1, 0, stat.pzxid()), ttlMillis);
    }

    /** After the create of a child, with 1, or after its delete, with -1. */
    Znode withChild(int change, long zxid) {
        return new Znode(data, acl, stat(0, change, zxid), ttlMillis);
    }

    private Stat stat(int moreAclVersions, int moreChildren, long pzxid) {
        return new Stat(
                stat.czxid(),
                stat.mzxid(),
                stat.ctime(),
                stat.mtime(),
                stat.version(),
                stat.cversion() + Math.abs(moreChildren),
                stat.aversion() + moreAclVersions,
                stat.ephemeralOwner(),
                stat.dataLength(),
                stat.numChildren() + moreChildren,
                pzxid);
    }
}
