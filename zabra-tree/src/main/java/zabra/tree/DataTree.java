package zabra.tree;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import zabra.protocol.Acl;
import zabra.protocol.EphemeralOwner;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;
import zabra.protocol.Zxid;
import zabra.protocol.snapshot.DelegatingVisitor;
import zabra.protocol.snapshot.StateImage;
import zabra.protocol.snapshot.StateVisitor;
import zabra.protocol.snapshot.ZnodeRecord;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;

/**
 * The replicated state: znodes, session table, ACL table.
 *
 * <p>Threads: one writer (the replica thread) calls {@link #apply} and the loader, always inside
 * the write side of the tree lock; readers call {@link #find} and the other questions inside its
 * read side. The class takes no lock itself.
 */
public final class DataTree {
    private static final String ENSEMBLE = "/zookeeper/config";

    /** What a snapshot has of each znode beside path and data: lengths, ACL, stat. */
    private static final int SNAPSHOT_BYTES_PER_ZNODE = 76;

    private final TreeOptions options;
    private final ChunkLayout layout;
    private final long hashSeed;
    private final Map<Long, Integer> sessions = new TreeMap<>();
    private final Map<Long, Integer> sessionsView = Collections.unmodifiableMap(sessions);
    private final Quotas quotas = new CurrentQuotas();
    private TreeState state;
    private EphemeralListener ephemeralListener = EphemeralListener.NONE;
    private long ttlCreated;
    private long ttlDeleted;
    private long incarnation;
    private boolean unloaded;
    private long digestBeforeUnload;
    private long lastZxid;
    private long lastWrite = Writes.NONE;

    /** What {@code /zookeeper/config} holds here, whatever state comes; null where nothing does. */
    private Config config;

    private record Config(byte[] text, long version, long timeMillis) {}

    /** A tree that holds the znodes that are always there, at zxid 0. */
    public DataTree(TreeOptions options) {
        this(options, 0);
    }

    /**
     * As the other, where names come from strangers: they cannot choose names that collide in the
     * child tables of a server whose seed they do not know.
     */
    public DataTree(TreeOptions options, long hashSeed) {
        this(options, ChunkLayout.DEFAULT, hashSeed);
    }

    /** As the other, with its memory cut up so. */
    public DataTree(TreeOptions options, ChunkLayout layout, long hashSeed) {
        this.options = options;
        this.layout = layout;
        this.hashSeed = hashSeed;
        state = new TreeState(options, layout, hashSeed);
        state.addFixedZnodes();
    }

    /** The last applied transaction. */
    public long lastZxid() {
        return lastZxid;
    }

    /**
     * No applied transaction after this one was a write; {@link Writes#NONE} if none was. A loaded
     * state does not show its last write, so its last transaction counts as one.
     */
    public long lastWrite() {
        return lastWrite;
    }

    /**
     * Another number after each state that took the place of the one before: zxids alone do not
     * tell a history from another one that took its place.
     */
    public long incarnation() {
        return incarnation;
    }

    /**
     * Puts an ensemble's config into {@code /zookeeper/config}, of this state and of every one that
     * this tree {@linkplain #become becomes}: each server keeps its own. No digest covers it.
     *
     * @param version the config's, the znode's last zxid
     */
    public void describeEnsemble(String text, long version, long timeMillis) {
        config = new Config(text.getBytes(StandardCharsets.UTF_8), version, timeMillis);
        putConfig();
    }

    /**
     * Empties {@code /zookeeper/config}. Clients of a standalone copy would otherwise move to the
     * ensemble that the data came from.
     */
    public void forgetEnsemble() {
        ZnodeView view = new ZnodeView();
        if (find(ENSEMBLE, view) && view.dataLength() > 0) {
            describeEnsemble("", view.mzxid(), view.mtime());
        }
    }

    /** The text in {@code /zookeeper/config}; empty if there is none. */
    public String ensemble() {
        ZnodeView view = new ZnodeView();
        return find(ENSEMBLE, view) && view.dataLength() > 0
                ? new String(
                        view.dataArray(),
                        view.dataOffset(),
                        view.dataLength(),
                        StandardCharsets.UTF_8)
                : "";
    }

    private void putConfig() {
        // A transaction may have brought the same, with its own time.
        if (config != null && !ensemble().equals(new String(config.text, StandardCharsets.UTF_8))) {
            state.setData(
                    ENSEMBLE,
                    Slice.of(config.text),
                    -1,
                    config.version,
                    config.timeMillis,
                    TreeListener.NONE);
        }
    }

    /** Digest version 2 of the whole tree; 0 when digests are off. */
    public long digest() {
        return unloaded ? digestBeforeUnload : state.store.digest();
    }

    /**
     * Fills {@code view} with the znode at the UTF-8 path; false where there is none, which a
     * malformed path never has. "" is "/".
     */
    public boolean find(byte[] utf8, int offset, int length, ZnodeView view) {
        int node = state.store.names.find(utf8, offset, length, view.recent);
        if (node == Chunks.NONE) {
            return false;
        }
        view.show(state.store.znodes, node, state.store.acls, options);
        return true;
    }

    /** As the other, for a path at hand as a string. */
    public boolean find(String path, ZnodeView view) {
        byte[] utf8 = path.getBytes(StandardCharsets.UTF_8);
        return find(utf8, 0, utf8.length, view);
    }

    /**
     * Hands each child name of the znode last found into {@code view}, as UTF-8 slices, to {@code
     * names}; any order, the same for the same history of the tree.
     */
    public void children(ZnodeView view, NameVisitor names) {
        children(view, null, names);
    }

    /** As the other, and {@code child} shows each child during its call, unless it is null. */
    public void children(ZnodeView view, ZnodeView child, NameVisitor names) {
        ChildCursor cursor = view.openChildren();
        if (cursor == null) {
            return;
        }
        Chunks chunks = view.chunks();
        for (int node = cursor.next(); node != Chunks.NONE; node = cursor.next()) {
            if (child != null) {
                child.show(state.store.znodes, node, state.store.acls, options);
            }
            ZnodePacking.visitName(chunks.array(node), chunks.offset(node), names);
        }
    }

    /** Takes one child name: {@code length} bytes of {@code utf8} from {@code offset}. */
    public interface NameVisitor {
        void name(byte[] utf8, int offset, int length);
    }

    /** All descendants of {@code path}, without itself; -1 where it is absent. Counts nothing. */
    public int countDescendants(String path) {
        byte[] utf8 = path.getBytes(StandardCharsets.UTF_8);
        int node = state.store.names.find(utf8, 0, utf8.length, new RecentDirectories());
        return node == Chunks.NONE ? -1 : state.store.znodes.descendants(node);
    }

    /**
     * Applies one transaction. This is idempotent and never fails. If something cannot be done,
     * because the tree has a later change already, it is skipped and has no stat.
     *
     * @param stats gets the stat of each znode that a part of the transaction created or changed,
     *     as clients see it directly after that part, in order; null if nobody asked
     */
    public void apply(LoggedTxn txn, TreeListener listener, JuteWriter stats) {
        checkLoaded();
        if (Writes.isWrite(txn, digest())) {
            lastWrite = Math.max(lastWrite, txn.zxid());
        }
        state.writeStatsTo(stats);
        apply(txn.txn(), txn, listener);
        state.writeStatsTo(null);
        lastZxid = Math.max(lastZxid, txn.zxid());
        state.store.names.tidy();
    }

    /** As the other, for a transaction that nobody here waits for. */
    public void apply(LoggedTxn txn, TreeListener listener) {
        apply(txn, listener, null);
    }

    /** The whole of a transaction, or a part of a multi. */
    private void apply(Txn part, LoggedTxn whole, TreeListener listener) {
        long zxid = whole.zxid();
        long time = whole.timeMillis();
        switch (part) {
            case Txn.Create t ->
                    state.create(
                            t.path(),
                            t.data(),
                            t.acl(),
                            t.ephemeral() ? whole.sessionId() : 0,
                            t.parentCversion(),
                            t.op() == OpCode.CREATE,
                            zxid,
                            time,
                            listener);
            case Txn.CreateContainer t ->
                    state.create(
                            t.path(),
                            t.data(),
                            t.acl(),
                            EphemeralOwner.CONTAINER,
                            t.parentCversion(),
                            false,
                            zxid,
                            time,
                            listener);
            case Txn.CreateTtl t -> {
                ttlCreated++;
                state.create(
                        t.path(),
                        t.data(),
                        t.acl(),
                        ttlOwner(t.ttlMillis()),
                        t.parentCversion(),
                        false,
                        zxid,
                        time,
                        listener);
            }
            case Txn.Delete t -> {
                int before = state.owners.ttlCount();
                state.delete(t.path(), zxid, listener);
                ttlDeleted += before - state.owners.ttlCount();
            }
            case Txn.SetData t ->
                    state.setData(t.path(), t.data(), t.version(), zxid, time, listener);
            case Txn.SetAcl t -> state.setAcl(t.path(), t.acl(), t.version());
            case Txn.Check _, Txn.Failed _ -> {}
            case Txn.CreateSession t -> sessions.put(whole.sessionId(), t.timeoutMillis());
            case Txn.CloseSession t -> closeSession(t, whole, listener);
            case Txn.Multi t -> {
                if (!t.isFailed()) {
                    t.parts().forEach(each -> apply(each, whole, listener));
                }
            }
        }
    }

    private void closeSession(Txn.CloseSession txn, LoggedTxn whole, TreeListener listener) {
        long session = whole.sessionId();
        sessions.remove(session);
        if (txn.paths() != null) {
            for (String path : txn.paths()) {
                state.delete(path, whole.zxid(), listener);
            }
        }
        for (String path : state.owners.ephemerals(session)) {
            state.delete(path, whole.zxid(), listener);
        }
    }

    // A time to live out of range was refused when the transaction was made; a log may hold any.
    private static long ttlOwner(long ttlMillis) {
        return EphemeralOwner.ofTtl(Math.clamp(ttlMillis, 1, EphemeralOwner.TTL_MAX_MILLIS));
    }

    /** Sets the listener. It is not told when the whole state is replaced. */
    public void reportEphemeralsTo(EphemeralListener listener) {
        ephemeralListener = listener;
        state.owners.reportTo(listener);
    }

    /** The largest subtrees below the root, by that measure. */
    public List<SubtreeSize> largestSubtrees(int count, ToLongFunction<SubtreeSize> measure) {
        return new LargestSubtrees(state.store.znodes, measure)
                .below(state.store.names.rootRef(), count);
    }

    /** The znodes with the largest amounts, largest first. Small amounts are not ranked. */
    public List<Ranked<String>> largestZnodes(ZnodeMeasure measure, int count) {
        return state.store.rankings.first(measure, count, state.store.names);
    }

    /** The sessions with the longest encoded lists of ephemerals. Short lists are not ranked. */
    public List<Ranked<Long>> largestEphemeralOwners(int count) {
        return state.owners.largestOwners(count);
    }

    /** The paths of the ephemerals of a session; a copy, in path order. */
    public List<String> ephemerals(long sessionId) {
        return state.owners.ephemerals(sessionId);
    }

    /** Those that begin with the prefix. */
    public List<String> ephemerals(long sessionId, String prefix) {
        return state.owners.ephemerals(sessionId, prefix);
    }

    /** The length of an encoded list of the session's ephemerals that begin with the prefix. */
    public long ephemeralPathBytes(long sessionId, String prefix) {
        return state.owners.pathBytes(sessionId, prefix);
    }

    /** Up to {@code max} ephemerals of a session that follow the path, in path order. */
    public List<String> ephemeralsAfter(long sessionId, String path, int max) {
        return state.owners.ephemeralsAfter(sessionId, path, max);
    }

    /** The sessions that own ephemerals: a copy, in no order. */
    public List<Long> ephemeralOwners() {
        return state.owners.ephemeralOwners();
    }

    /** The replicated session table, id to timeout in milliseconds; unmodifiable view. */
    public Map<Long, Integer> sessions() {
        return sessionsView;
    }

    /**
     * Up to {@code max} containers that follow the path, in path order. "" gives the first ones.
     */
    public List<String> containersAfter(String path, int max) {
        return state.owners.containersAfter(path, max);
    }

    /** The same for TTL znodes. */
    public List<String> ttlNodesAfter(String path, int max) {
        return state.owners.ttlNodesAfter(path, max);
    }

    /** All znodes, the root once. */
    public int znodeCount() {
        return state.store.znodeCount();
    }

    /** How many TTL znodes the applied transactions have created. */
    public long ttlCreatedCount() {
        return ttlCreated;
    }

    /** How many they have deleted. */
    public long ttlDeletedCount() {
        return ttlDeleted;
    }

    public int ephemeralCount() {
        return state.owners.ephemeralCount();
    }

    /** The number of ephemerals of one session. */
    public int ephemeralCount(long sessionId) {
        return state.owners.ephemeralCount(sessionId);
    }

    /** Path bytes and data bytes of all znodes; the root's path counts 1. */
    public long dataSize() {
        return state.store.dataSize();
    }

    /** About how many bytes a snapshot of this state has, uncompressed. */
    public long snapshotBytes() {
        return dataSize() + (long) SNAPSHOT_BYTES_PER_ZNODE * znodeCount();
    }

    /** What packed znodes take, in bytes. */
    public long liveBytes() {
        return state.store.names.space().liveBytes();
    }

    /** What their chunks hold beside that and room for more. */
    public long garbageBytes() {
        return state.store.names.space().garbage();
    }

    /** The heap that the znodes take, with their garbage, tables, ACLs and indexes. */
    public long heapBytes() {
        return state.heapBytes();
    }

    /**
     * The sum of all memory that this state has dropped after an image had taken it. While an image
     * is in use, it keeps the growth of this number in the heap.
     */
    public long retiredBytes() {
        return state.store.names.space().retiredBytes();
    }

    /** Grows whenever znodes take another chunk of the heap. Cheap enough for each transaction. */
    public long chunkBytes() {
        ChunkSpace space = state.store.names.space();
        return space.heapBytes() + space.retiredBytes();
    }

    /**
     * Does a short step of freeing the space of deleted znodes. The writer calls it in the write
     * side of the tree lock.
     *
     * @return false if there is nothing to gain
     */
    public boolean compact() {
        return state.store.names.compact();
    }

    /** Whether a znode can get this ACL without taking more memory. */
    public boolean hasAcl(List<Acl> acl) {
        return state.store.acls.contains(acl);
    }

    /** Whether a znode has an ACL with so many entries that a check can take long. */
    public boolean hasLongAcls() {
        return state.store.acls.hasLongLists();
    }

    /** Quota limits and usage: a view, also of states loaded later. */
    public Quotas quotas() {
        return quotas;
    }

    /** The ACL of a table key; -1 is the open ACL. */
    List<Acl> acl(long key) {
        return state.store.acls.list(key);
    }

    /**
     * The state of this instant, O(sessions + ACLs); the znodes are shared and copied on the
     * writer's next change of each. Writer thread only; the image may be read from any thread.
     */
    public StateImage image() {
        checkLoaded();
        return new TreeImage(lastZxid, sessions, state.store);
    }

    /** Hands over what the tree has now, even if it is unloaded. Writer thread only. */
    public void accept(StateVisitor visitor) {
        new TreeImage(lastZxid, sessions, state.store).accept(visitor);
    }

    /**
     * Frees the memory for a tree that this one will {@link #become}. Until then it has its last
     * zxid, its digest and a {@link TreeSample}, and refuses transactions and images. The writer
     * calls it in the write side of the tree lock.
     */
    public void unload() {
        TreeState whole = state;
        digestBeforeUnload = digest();
        long written = lastWrite;
        boolean hasId = EnsembleId.of(this) != EnsembleId.NONE;
        new TreeSample(whole, load(lastZxid)).copy(Zxid.epoch(lastZxid), hasId);
        whole.store.names.discard();
        lastWrite = written;
        unloaded = true;
    }

    /** Notes whether the tree has the digest that its last transaction names. */
    public void setDigestMatches(boolean matches) {
        state.differs = !matches;
    }

    /** Whether the last comparison has shown that this tree differs from its leader's tree. */
    public boolean differs() {
        return state.differs;
    }

    public boolean isUnloaded() {
        return unloaded;
    }

    /** The seed for a {@link NameHash}. Clients do not know it. */
    public long hashSeed() {
        return hashSeed;
    }

    private void checkLoaded() {
        if (unloaded) {
            throw new IllegalStateException("the tree is unloaded");
        }
    }

    /**
     * Begins a fresh state from the pieces of a snapshot. After {@link StateVisitor#end} this tree
     * holds it, with {@code lastZxid} as its last transaction; quotas and digest are recomputed.
     * Before {@code end}, or when a piece throws, this tree is unchanged. A znode whose parent was
     * not handed over before is refused with a {@link zabra.protocol.MarshallingException}.
     */
    public StateVisitor load(long lastZxid) {
        return load(lastZxid, new TreeState(options, layout, hashSeed));
    }

    /**
     * As the other, but a znode beyond this much heap is refused with a {@link
     * TreeTooLargeException}.
     */
    public StateVisitor load(long lastZxid, long heapBytesMax) {
        TreeState fresh = new TreeState(options, layout, hashSeed);
        return new DelegatingVisitor(load(lastZxid, fresh)) {
            @Override
            public void znode(ZnodeRecord record) {
                super.znode(record);
                if (fresh.heapBytes() > heapBytesMax) {
                    throw new TreeTooLargeException(heapBytesMax);
                }
            }
        };
    }

    private StateVisitor load(long lastZxid, TreeState fresh) {
        return new TreeLoader(
                fresh,
                (loadedState, loadedSessions) -> {
                    state = loadedState;
                    state.owners.reportTo(ephemeralListener);
                    incarnation++;
                    sessions.clear();
                    sessions.putAll(loadedSessions);
                    this.lastZxid = lastZxid;
                    lastWrite = Writes.areShownBy(this) ? lastZxid : Writes.NONE;
                });
    }

    /**
     * Takes over the whole state of another tree of the same options; that one is empty afterwards,
     * at zxid 0. The writer thread calls it in the write side of the tree lock. Images of either
     * tree stay what they are.
     */
    public void become(DataTree other) {
        if (other == this || !options.equals(other.options)) {
            throw new IllegalArgumentException("a tree of " + other.options + ", not " + options);
        }
        state.store.names.discard();
        unloaded = false;
        state = other.state;
        state.owners.reportTo(ephemeralListener);
        incarnation++;
        sessions.clear();
        sessions.putAll(other.sessions);
        lastZxid = other.lastZxid;
        lastWrite = other.lastWrite;
        other.state = new TreeState(other.options, other.layout, other.hashSeed);
        other.state.addFixedZnodes();
        other.incarnation++;
        other.sessions.clear();
        other.lastZxid = 0;
        other.lastWrite = Writes.NONE;
        putConfig();
    }

    private final class CurrentQuotas implements Quotas {
        @Override
        public String covering(String path) {
            return state.quotas.covering(path);
        }

        @Override
        public List<String> paths() {
            return state.quotas.paths();
        }

        @Override
        public Limits limits(String quotaPath) {
            return state.quotas.limits(quotaPath);
        }

        @Override
        public Usage usage(String quotaPath) {
            return state.quotas.usage(quotaPath);
        }
    }
}
