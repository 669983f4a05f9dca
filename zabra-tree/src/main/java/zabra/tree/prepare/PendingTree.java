package zabra.tree.prepare;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import zabra.protocol.Acl;
import zabra.protocol.EphemeralOwner;
import zabra.protocol.Slice;
import zabra.protocol.snapshot.ZnodeRecord;
import zabra.tree.DataTree;
import zabra.tree.NameHash;
import zabra.tree.ZnodeDigest;
import zabra.tree.ZnodeView;

/**
 * The tree as it will be: what is prepared but not applied, over what is applied. Changes here
 * follow the rules by which the tree applies transactions, to the last field, because the digest
 * after each transaction is computed here.
 *
 * <p>Invariant: a path is in {@link #pending} exactly while a transaction that changed its znode is
 * not yet applied; every other znode is as the tree has it.
 */
final class PendingTree {
    private static final int POOLED_MAX = 4096;
    private static final int POOLED_PATH_MAX = 256;

    /** A pending znode with its entries here, without the characters of its path. */
    private static final int ZNODE_BYTES = 256;

    private final DataTree tree;
    private final boolean extendedTypes;
    private final boolean digests;
    private final ZnodeDigest znodeDigest = new ZnodeDigest();
    private final ZnodeView view = new ZnodeView();

    /** The path that was encoded last, with its UTF-8 bytes and their hash. */
    private String encoded;

    private byte[] utf8 = new byte[256];
    private int utf8Length;
    private int hash;
    private final long hashSeed;

    private final PendingTable pending = new PendingTable();

    /** Of the pending znodes, the ephemerals that exist, by session. */
    private final Map<Long, Set<String>> ephemerals = new HashMap<>();

    private final TouchQueue touched = new TouchQueue();
    private final ArrayDeque<PendingZnode> pool = new ArrayDeque<>();

    // Two znodes of the tree can be looked at at a time: a parent and its child.
    private final PendingZnode[] shown = {new PendingZnode(), new PendingZnode()};
    private int nextShown;

    private final ArrayList<PendingZnode> undoZnodes = new ArrayList<>();
    private final ArrayList<PendingZnode> undoStates = new ArrayList<>();
    private boolean undoable;
    private long digestAtMark;

    private long zxid;
    private long timeMillis;
    private long preparedThrough = Long.MIN_VALUE;
    private long appliedThrough = Long.MIN_VALUE;
    private long digest;
    private long heapBytes;

    PendingTree(DataTree tree, boolean extendedTypes, boolean digests) {
        this.tree = tree;
        this.hashSeed = tree.hashSeed();
        this.extendedTypes = extendedTypes;
        this.digests = digests;
    }

    /** All changes from here on are made by the transaction at {@code zxid}. */
    void begin(long zxid, long timeMillis) {
        if (preparedThrough <= appliedThrough) {
            digest = tree.digest();
        }
        this.zxid = zxid;
        this.timeMillis = timeMillis;
    }

    /** The transaction at {@code zxid} will be logged, whether it changes something or not. */
    void prepared(long zxid) {
        preparedThrough = zxid;
    }

    /** The digest after all that is prepared. */
    long digest() {
        return digest;
    }

    /** The znode, or null. It may be read until the lookup after the next one, or a change. */
    PendingZnode find(String path) {
        PendingZnode known = findPending(path);
        if (known != null) {
            return known.exists ? known : null;
        }
        if (!isInTree(path)) {
            return null;
        }
        PendingZnode znode = shown[nextShown];
        nextShown ^= 1;
        znode.path = path;
        showData(znode);
        znode.row.czxid = view.czxid();
        znode.row.mzxid = view.mzxid();
        znode.row.pzxid = view.pzxid();
        znode.row.ctime = view.ctime();
        znode.row.mtime = view.mtime();
        znode.row.version = view.version();
        znode.row.cversion = view.storedCversion();
        znode.row.aversion = view.aversion();
        znode.row.ephemeralOwner = view.ephemeralOwner();
        znode.acl = view.acl();
        znode.childCount = view.childCount();
        znode.digest = view.digest();
        znode.exists = true;
        return znode;
    }

    private void showData(PendingZnode znode) {
        znode.row.dataBytes = view.dataArray();
        znode.row.dataOffset = view.dataOffset();
        znode.row.dataLength = view.dataLength();
        znode.hasDataInTree = true;
    }

    boolean exists(String path) {
        PendingZnode known = findPending(path);
        return known == null ? isInTree(path) : known.exists;
    }

    /** Whether a transaction that is not applied has deleted it. */
    boolean isDeleted(String path) {
        PendingZnode known = findPending(path);
        return known != null && !known.exists;
    }

    private PendingZnode findPending(String path) {
        encode(path);
        return pending.get(path, hash);
    }

    private boolean isInTree(String path) {
        encode(path);
        return tree.find(utf8, 0, utf8Length, view);
    }

    @SuppressWarnings({
        "ReferenceEquality",
        "StringEquality"
    }) // Comparing costs as much as encoding.
    private void encode(String path) {
        if (path != encoded) {
            encoded = path;
            toUtf8(path);
            hash = NameHash.of(hashSeed, utf8, 0, utf8Length);
        }
    }

    private void toUtf8(String path) {
        int length = path.length();
        if (length > utf8.length) {
            utf8 = new byte[Math.max(length, 2 * utf8.length)];
        }
        for (int i = 0; i < length; i++) {
            char c = path.charAt(i);
            if (c >= 0x80) {
                utf8 = path.getBytes(StandardCharsets.UTF_8);
                utf8Length = utf8.length;
                return;
            }
            utf8[i] = (byte) c;
        }
        utf8Length = length;
    }

    /** The session that owns the znode as an ephemeral, else 0. */
    long session(PendingZnode znode) {
        return EphemeralOwner.session(znode.row.ephemeralOwner, extendedTypes);
    }

    /** The number of children that the applied tree has there. */
    int appliedChildCount(String path) {
        return isInTree(path) ? view.childCount() : 0;
    }

    /** Passes on the names of those children. They may be deleted by now. */
    void forEachAppliedChild(String path, Consumer<String> names) {
        if (isInTree(path)) {
            tree.children(
                    view,
                    (name, from, length) ->
                            names.accept(new String(name, from, length, StandardCharsets.UTF_8)));
        }
    }

    /** The changes that are not applied. A znode may be in it several times. */
    TouchQueue changes() {
        return touched;
    }

    boolean hasPendingEphemerals(long sessionId) {
        return ephemerals.containsKey(sessionId);
    }

    /** The ephemerals the session has now, in no particular order. */
    List<String> ephemerals(long sessionId) {
        List<String> paths = new ArrayList<>();
        for (String path : tree.ephemerals(sessionId)) {
            if (findPending(path) == null) {
                paths.add(path);
            }
        }
        paths.addAll(ephemerals.getOrDefault(sessionId, Set.of()));
        return paths;
    }

    /** A new znode, which is not there yet, under an existing parent. */
    void create(PendingZnode parent, String path, Slice data, List<Acl> acl, long owner) {
        int cversion = parent.row.cversion + 1;
        // At the largest number the counter stays, and with it the parent's pzxid: so do all
        // servers.
        boolean counts = cversion > parent.row.cversion;
        changeParent(
                parent,
                counts ? cversion : parent.row.cversion,
                counts ? zxid : parent.row.pzxid,
                1);

        PendingZnode znode = findPending(path);
        if (znode == null) {
            znode = pooled();
            znode.path = path;
            znode.exists = false;
        }
        beginChange(znode);
        znode.exists = true;
        znode.data(data);
        znode.row.czxid = zxid;
        znode.row.mzxid = zxid;
        znode.row.pzxid = zxid;
        znode.row.ctime = timeMillis;
        znode.row.mtime = timeMillis;
        znode.row.version = 0;
        znode.row.cversion = 0;
        znode.row.aversion = 0;
        znode.row.ephemeralOwner = owner;
        znode.acl = acl;
        znode.childCount = 0;
        endChange(znode);
    }

    void delete(PendingZnode parent, PendingZnode znode) {
        beginChange(znode);
        znode.exists = false;
        znode.data(null);
        endChange(znode);
        changeParent(parent, parent.row.cversion, Math.max(parent.row.pzxid, zxid), -1);
    }

    private void changeParent(PendingZnode parent, int cversion, long pzxid, int moreChildren) {
        beginChange(parent);
        ZnodeRecord row = parent.row;
        if (digests) {
            parent.digest =
                    ZnodeDigest.ofParent(
                            row.pathBytes,
                            row.pathOffset,
                            row.pathLength,
                            parent.digest,
                            row.pzxid ^ pzxid,
                            row.cversion ^ cversion);
            digest += parent.digest;
        }
        row.cversion = cversion;
        row.pzxid = pzxid;
        parent.childCount += moreChildren;
        track(parent);
    }

    void setData(PendingZnode znode, Slice data, int version) {
        beginChange(znode);
        znode.data(data);
        znode.row.version = version;
        znode.row.mzxid = zxid;
        znode.row.mtime = timeMillis;
        endChange(znode);
    }

    void setAcl(PendingZnode znode, List<Acl> acl, int aversion) {
        beginChange(znode);
        if (znode.hasDataInTree && isInTree(znode.path)) {
            // The digest needs the data.
            showData(znode);
        }
        znode.acl = acl;
        znode.row.aversion = aversion;
        endChange(znode);
    }

    private void beginChange(PendingZnode znode) {
        if (digests && znode.exists) {
            digest -= znode.digest;
        }
        if (undoable) {
            undoZnodes.add(znode);
            undoStates.add(znode.isPending ? copy(znode) : null);
        }
        if (znode.isPending) {
            untrack(znode);
            if (znode.lastZxid == zxid) {
                return;
            }
        } else {
            remember(znode);
        }
        znode.lastZxid = zxid;
        touched.add(zxid, znode);
    }

    private void endChange(PendingZnode znode) {
        if (!znode.exists) {
            return;
        }
        track(znode);
        if (digests) {
            znode.digest = znodeDigest.of(znode.row);
            digest += znode.digest;
        }
    }

    /** From now on this object is the znode. */
    private void remember(PendingZnode znode) {
        for (int i = 0; i < shown.length; i++) {
            if (shown[i] == znode) {
                shown[i] = pooled();
            }
        }
        encode(znode.path);
        znode.setPath(utf8, utf8Length);
        znode.pathHash = hash;
        znode.heapBytes = (int) heapBytes(znode.path);
        heapBytes += znode.heapBytes;
        znode.isPending = true;
        pending.add(znode);
    }

    private PendingZnode pooled() {
        PendingZnode znode = pool.pollLast();
        return znode == null ? new PendingZnode() : znode;
    }

    private static PendingZnode copy(PendingZnode znode) {
        PendingZnode copy = new PendingZnode();
        copy.copyFrom(znode);
        return copy;
    }

    private void track(PendingZnode znode) {
        long session = session(znode);
        if (session != 0) {
            ephemerals.computeIfAbsent(session, _ -> new LinkedHashSet<>()).add(znode.path);
        }
    }

    private void untrack(PendingZnode znode) {
        long session = session(znode);
        if (session != 0) {
            Set<String> paths = ephemerals.get(session);
            if (paths != null && paths.remove(znode.path) && paths.isEmpty()) {
                ephemerals.remove(session);
            }
        }
    }

    /** Changes from here on can be taken back, until {@link #keep} or {@link #rollback}. */
    void mark() {
        undoable = true;
        touched.mark();
        digestAtMark = digest;
    }

    void keep() {
        undoable = false;
        undoZnodes.clear();
        undoStates.clear();
    }

    /** Takes back all since {@link #mark}. */
    void rollback() {
        for (int i = undoZnodes.size() - 1; i >= 0; i--) {
            PendingZnode znode = undoZnodes.get(i);
            PendingZnode state = undoStates.get(i);
            if (znode.exists) {
                untrack(znode);
            }
            if (state == null) {
                forget(znode);
            } else {
                znode.copyFrom(state);
                if (znode.exists) {
                    track(znode);
                }
            }
        }
        touched.rollback();
        digest = digestAtMark;
        keep();
    }

    private void forget(PendingZnode znode) {
        pending.remove(znode);
        heapBytes -= znode.heapBytes;
        znode.isPending = false;
        znode.lastZxid = 0;
        znode.acl = null;
        znode.data(null);
        if (pool.size() < POOLED_MAX && znode.row.pathLength <= POOLED_PATH_MAX) {
            pool.addLast(znode);
        }
    }

    /** The tree holds everything up to {@code zxid}. */
    void applied(long zxid) {
        appliedThrough = zxid;
        while (touched.isDue(zxid)) {
            PendingZnode znode = touched.poll();
            if (znode.isPending && znode.lastZxid <= zxid) {
                untrack(znode);
                forget(znode);
            }
        }
    }

    /** Nothing pending will ever be applied. */
    void reset() {
        pending.clear();
        heapBytes = 0;
        ephemerals.clear();
        touched.clear();
        preparedThrough = Long.MIN_VALUE;
        appliedThrough = Long.MIN_VALUE;
    }

    /** How many znodes are pending: for tests of what is forgotten. */
    int size() {
        return pending.size();
    }

    /** The heap that the pending znodes take. */
    long heapBytes() {
        return heapBytes;
    }

    /** The heap that a pending znode with this path takes. */
    static long heapBytes(String path) {
        return ZNODE_BYTES + 2L * path.length();
    }
}
