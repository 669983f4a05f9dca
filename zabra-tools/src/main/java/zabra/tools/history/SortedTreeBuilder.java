package zabra.tools.history;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import zabra.protocol.Acl;
import zabra.protocol.EphemeralOwner;
import zabra.protocol.Paths;
import zabra.protocol.snapshot.DelegatingVisitor;
import zabra.protocol.snapshot.EmptyVisitor;
import zabra.protocol.snapshot.StateVisitor;
import zabra.protocol.snapshot.ZnodeRecord;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;

/**
 * Turns a snapshot and transactions into updates of single paths. Only the distinct ACLs and the
 * paths of ephemerals must fit into the heap.
 */
final class SortedTreeBuilder implements ReplayTarget<SortedTree> {
    private final UpdateSorter updates;
    private final Map<List<Acl>, Integer> aclKeys = new LinkedHashMap<>();

    /** Older logs do not list the ephemerals that end with a session. */
    private final Map<Long, Set<String>> ephemerals = new HashMap<>();

    private final Map<String, Long> owners = new HashMap<>();
    private boolean changed;

    SortedTreeBuilder(Scratch scratch) {
        updates = new UpdateSorter(scratch);
    }

    @Override
    public StateVisitor load(long zxid) {
        Map<Long, Integer> keys = new HashMap<>(Map.of(-1L, keyOf(Acl.OPEN)));
        return new DelegatingVisitor(new EmptyVisitor()) {
            @Override
            public void acl(long key, List<Acl> acl) {
                keys.put(key, keyOf(acl));
            }

            @Override
            public void znode(ZnodeRecord znode) {
                put(
                        ZnodeUpdate.created(
                                znode.pathLength == 0 ? Paths.ROOT : znode.path(),
                                znode,
                                ZnodeUpdate.dataOf(znode),
                                keys.getOrDefault(znode.aclKey, -1)));
            }
        };
    }

    private int keyOf(List<Acl> acl) {
        return aclKeys.computeIfAbsent(acl == null ? Acl.OPEN : acl, _ -> aclKeys.size());
    }

    @Override
    public boolean apply(LoggedTxn txn) {
        changed = false;
        apply(txn.txn(), txn);
        return changed;
    }

    private void apply(Txn part, LoggedTxn txn) {
        switch (part) {
            case Txn.Create t ->
                    create(
                            t,
                            t.acl(),
                            t.ephemeral() ? txn.sessionId() : 0,
                            t.parentCversion(),
                            txn);
            case Txn.CreateContainer t ->
                    create(t, t.acl(), EphemeralOwner.CONTAINER, t.parentCversion(), txn);
            case Txn.CreateTtl t -> create(t, t.acl(), owner(t), t.parentCversion(), txn);
            case Txn.Delete t -> delete(t.path(), txn);
            case Txn.SetData t -> add(ZnodeUpdate.ofData(t, txn));
            case Txn.SetAcl t -> add(ZnodeUpdate.ofAcl(t, keyOf(t.acl())));
            case Txn.CloseSession t -> {
                if (t.paths() != null) {
                    t.paths().forEach(path -> delete(path, txn));
                }
                List.copyOf(ephemerals.getOrDefault(txn.sessionId(), Set.of()))
                        .forEach(path -> delete(path, txn));
                ephemerals.remove(txn.sessionId());
            }
            case Txn.Multi t when !t.isFailed() -> t.parts().forEach(each -> apply(each, txn));
            case Txn.Multi _, Txn.Check _, Txn.Failed _, Txn.CreateSession _ -> {}
        }
    }

    static long owner(Txn.CreateTtl create) {
        return EphemeralOwner.ofTtl(
                Math.clamp(create.ttlMillis(), 1, EphemeralOwner.TTL_MAX_MILLIS));
    }

    private void create(
            Txn.WithData create, List<Acl> acl, long owner, int parentCversion, LoggedTxn txn) {
        ZnodeRecord stat = new ZnodeRecord();
        stat.czxid = txn.zxid();
        stat.mzxid = txn.zxid();
        stat.pzxid = txn.zxid();
        stat.ctime = txn.timeMillis();
        stat.mtime = txn.timeMillis();
        stat.ephemeralOwner = owner;
        put(ZnodeUpdate.created(create.path(), stat, create.data(), keyOf(acl)));
        add(ZnodeUpdate.ofParent(create.path(), parentCversion, txn.zxid()));
    }

    private void delete(String path, LoggedTxn txn) {
        put(ZnodeUpdate.deleted(path));
        add(ZnodeUpdate.ofParent(path, 0, txn.zxid()));
    }

    /** Adds an update that replaces the whole znode. */
    private void put(ZnodeUpdate update) {
        Long before = owners.remove(update.path);
        if (before != null) {
            ephemerals.get(before).remove(update.path);
        }
        long session = PastTree.OPTIONS.session(update.row.ephemeralOwner);
        if (session != 0) {
            owners.put(update.path, session);
            ephemerals.computeIfAbsent(session, _ -> new HashSet<>()).add(update.path);
        }
        add(update);
    }

    private void add(ZnodeUpdate update) {
        changed = true;
        updates.add(update);
    }

    @Override
    public long digest() throws IOException {
        return tree().digest();
    }

    @Override
    public SpilledTree tree() {
        return new SpilledTree(updates, List.copyOf(aclKeys.keySet()));
    }

    @Override
    public void close() throws IOException {
        updates.close();
    }
}
