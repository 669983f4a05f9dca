package zabra.peer.replica;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import zabra.protocol.Zxid;
import zabra.protocol.snapshot.EmptyVisitor;
import zabra.protocol.snapshot.ZnodeRecord;
import zabra.protocol.txn.PastDigest;
import zabra.tree.DataTree;
import zabra.tree.EnsembleId;
import zabra.tree.Writes;
import zabra.tree.ZnodeView;

/**
 * Compares this server's tree with the state that a leader sent to replace it.
 *
 * <p>Zxids alone do not show that both come from one history, because an ensemble that has lost its
 * data uses them again. But each znode has the zxid and the time of its creation and of its last
 * change. Up to the last transaction that both histories must share, these have to agree. Replica
 * thread only.
 */
final class StateComparison {
    private static final byte[] SYSTEM = "/zookeeper/".getBytes(StandardCharsets.UTF_8);

    private static final String CONFIG = "/zookeeper/config";

    private final ZnodeView view = new ZnodeView();
    private final long committed;
    private final long lastLogged;
    private final boolean exact;
    private final long ownZxid;

    /** The digest of the received state itself. */
    private final PastDigest present;

    /** Both histories must be the same up to here. */
    private final long shared;

    /** The last transaction of this server's last epoch that the received state shows. */
    private long reach;

    /** Whether both trees show the same transaction of that epoch, so that it had one leader. */
    private boolean sameEpoch;

    private String difference;

    /** Reads both trees once more. The sample of an unloaded tree may lack those znodes. */
    private final BooleanSupplier sameSystemZnodes;

    /**
     * @param committed this server's history is known to be committed up to here
     * @param lastLogged the end of that history; the tree may be behind it
     * @param exact false for a fuzzy state
     * @param localSessions whether a client can write before any transaction is committed
     */
    StateComparison(
            DataTree own,
            DataTree received,
            long committed,
            long lastLogged,
            boolean exact,
            boolean localSessions) {
        this.committed = committed;
        this.lastLogged = lastLogged;
        this.exact = exact;
        ownZxid = own.lastZxid();
        present = new PastDigest(received.lastZxid(), received.digest());
        sameSystemZnodes =
                () ->
                        !own.isUnloaded()
                                && systemChanges(own).equals(systemChanges(received))
                                && hasLastReconfig(own, received);
        // A leader proposes only after the history before its epoch is committed.
        reach = Zxid.of(Zxid.epoch(lastLogged), 0);
        reached(received.lastZxid());
        forEachZnode(
                received,
                znode -> {
                    reached(znode.mzxid);
                    reached(znode.czxid);
                    reached(znode.pzxid);
                });
        shared = Math.min(own.lastZxid(), Math.max(committed, reach));
        if (EnsembleId.differ(EnsembleId.of(own), EnsembleId.of(received))) {
            difference = "it has the data of another ensemble";
            return;
        }
        if (received.lastZxid() == 0
                && !localSessions
                && own.znodeCount() > received.znodeCount()) {
            // At least the session that created the znodes was committed.
            difference = "it has no transactions";
            return;
        }
        forEachZnode(own, znode -> compare(znode, received));
        // An unloaded tree has only a sample of its znodes.
        if (!own.isUnloaded()) {
            forEachZnode(received, znode -> compare(znode, own));
        }
    }

    /** What shows that the leader lacks committed transactions of this server, if anything does. */
    Optional<String> difference() {
        return Optional.ofNullable(difference);
    }

    /**
     * Whether the received state is known to follow from all writes that this server has logged.
     *
     * @param past the leader's word on an earlier digest. Later writes may have overwritten each
     *     znode that would show the common history
     */
    boolean containsOwn(LoggedWrites own, PastDigest past) {
        if (own.last() == Writes.NONE) {
            return true;
        }

        // No digest covers the writes below /zookeeper, so those znodes or the zxid must show them.
        boolean sameZnodes =
                own.last() <= ownZxid && hasDigest(own, present) && sameSystemZnodes.getAsBoolean();

        return difference == null
                && (sameZnodes || hadSameZnodes(own, past) || (sameEpoch && reach >= own.last()));
    }

    private boolean hadSameZnodes(LoggedWrites own, PastDigest past) {
        return hasDigest(own, past) && own.last() <= past.zxid() && past.zxid() <= present.zxid();
    }

    /**
     * The last transaction of this server that the received state is known to follow from; 0 if the
     * history is another one, or has no write.
     */
    long sharedUpTo(LoggedWrites own, PastDigest past) {
        if (difference != null || own.last() == Writes.NONE) {
            return 0;
        }
        long known = Math.max(committed, reach);
        if (hadSameZnodes(own, past)) {
            known = Math.max(known, past.zxid());
        } else if (known < own.last() && containsOwn(own, past)) {
            known = own.last();
        }
        return Math.min(known, Math.min(lastLogged, present.zxid()));
    }

    private static boolean hasDigest(LoggedWrites own, PastDigest leaders) {
        return own.digest() != 0 && own.digest() == leaders.digest();
    }

    private void reached(long zxid) {
        if (isOfLastEpoch(zxid)) {
            reach = Math.max(reach, zxid);
        }
    }

    private boolean isOfLastEpoch(long zxid) {
        return zxid > 0 && Zxid.epoch(zxid) == Zxid.epoch(lastLogged);
    }

    private void compare(ZnodeRecord znode, DataTree other) {
        if (difference != null || znode.czxid > shared) {
            return;
        }
        boolean found = other.find(znode.pathBytes, znode.pathOffset, znode.pathLength, view);
        boolean agrees;
        if (found && view.czxid() <= shared) {
            boolean sameChange = view.mzxid() == znode.mzxid && view.mtime() == znode.mtime;
            agrees =
                    view.czxid() == znode.czxid
                            && view.ctime() == znode.ctime
                            && (sameChange || Math.max(view.mzxid(), znode.mzxid) > shared);
            sameEpoch |= isOfLastEpoch(znode.czxid) || (sameChange && isOfLastEpoch(znode.mzxid));
        } else {
            agrees = mayBeDeleted(znode.path(), other);
        }
        if (!agrees) {
            difference =
                    "the two servers disagree about the znode "
                            + (znode.pathLength == 0 ? "/" : znode.path());
        }
    }

    /** Whether a transaction after the shared ones may have deleted this znode from that tree. */
    private boolean mayBeDeleted(String path, DataTree tree) {
        int slash = path.lastIndexOf('/');
        boolean top = slash <= 0;
        // A fuzzy state can lack a child whose deletion the parent does not show yet. At the top
        // that is rare, and the next attempt succeeds.
        if (!exact && !top) {
            return true;
        }
        if (!tree.find(top ? "/" : path.substring(0, slash), view) || view.czxid() > shared) {
            // The parent is gone, too, and has its own comparison.
            return true;
        }
        // The stored cversion counts creates, but not that of /zookeeper.
        boolean lostChildren = view.storedCversion() + (top ? 1 : 0) != view.childCount();
        return lostChildren && view.pzxid() > shared;
    }

    /** Leaves out the znodes below /zookeeper, which servers change without transactions. */
    private static void forEachZnode(DataTree tree, Consumer<ZnodeRecord> action) {
        tree.accept(
                new EmptyVisitor() {

                    @Override
                    public void znode(ZnodeRecord znode) {
                        if (!isSystem(znode)) {
                            action.accept(znode);
                        }
                    }
                });
    }

    /** The last changes of each znode below /zookeeper, other than the members and the id. */
    private static Map<String, List<Long>> systemChanges(DataTree tree) {
        Map<String, List<Long>> changes = new HashMap<>();
        tree.accept(
                new EmptyVisitor() {
                    @Override
                    public void znode(ZnodeRecord znode) {
                        if (isSystem(znode) && !znode.path().equals(CONFIG)) {
                            long mzxid = znode.path().equals(EnsembleId.PATH) ? 0 : znode.mzxid;
                            changes.put(
                                    znode.path(),
                                    List.of(mzxid, znode.pzxid, (long) znode.aversion));
                        }
                    }
                });
        return changes;
    }

    /**
     * No digest covers the members. A zxid with the counter 0 means that no reconfig has set them.
     */
    private boolean hasLastReconfig(DataTree own, DataTree received) {
        long reconfig = own.find(CONFIG, view) ? view.mzxid() : 0;
        return Zxid.counter(reconfig) == 0
                || (received.find(CONFIG, view) && view.mzxid() == reconfig);
    }

    private static boolean isSystem(ZnodeRecord znode) {
        int end = znode.pathOffset + Math.min(znode.pathLength, SYSTEM.length);
        return Arrays.equals(znode.pathBytes, znode.pathOffset, end, SYSTEM, 0, SYSTEM.length);
    }
}
