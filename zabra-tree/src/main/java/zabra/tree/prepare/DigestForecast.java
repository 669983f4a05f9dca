package zabra.tree.prepare;

import java.util.List;
import java.util.function.Consumer;
import zabra.protocol.Acl;
import zabra.protocol.EphemeralOwner;
import zabra.protocol.Paths;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.tree.DataTree;

/** Computes the digest that a tree would have after a transaction. The tree does not change. */
public final class DigestForecast {
    private final PendingTree tree;
    private final long session;

    private DigestForecast(DataTree applied, LoggedTxn txn) {
        tree = new PendingTree(applied, false, true);
        tree.begin(txn.zxid(), txn.timeMillis());
        session = txn.sessionId();
    }

    /** Whether the transaction can be applied, and leads to the digest that it carries. */
    public static boolean matches(DataTree tree, LoggedTxn txn) {
        DigestForecast forecast = new DigestForecast(tree, txn);
        return forecast.apply(txn.txn()) && forecast.tree.digest() == txn.digest();
    }

    private boolean apply(Txn txn) {
        return switch (txn) {
            case Txn.Create t -> create(t, t.acl(), t.ephemeral() ? session : 0);
            case Txn.CreateContainer t -> create(t, t.acl(), EphemeralOwner.CONTAINER);
            case Txn.CreateTtl t -> create(t, t.acl(), EphemeralOwner.ofTtl(t.ttlMillis()));
            case Txn.Delete t -> delete(t.path());
            case Txn.SetData t ->
                    change(t.path(), znode -> tree.setData(znode, t.data(), t.version()));
            case Txn.SetAcl t ->
                    change(t.path(), znode -> tree.setAcl(znode, t.acl(), t.version()));
            case Txn.CloseSession _ -> tree.ephemerals(session).stream().allMatch(this::delete);
            case Txn.Multi t -> t.isFailed() || t.parts().stream().allMatch(this::apply);
            case Txn.Check _, Txn.Failed _, Txn.CreateSession _ -> true;
        };
    }

    private boolean create(Txn.WithData txn, List<Acl> acl, long owner) {
        return !tree.exists(txn.path())
                && change(
                        Paths.parent(txn.path()),
                        parent -> tree.create(parent, txn.path(), txn.data(), acl, owner));
    }

    private boolean delete(String path) {
        return change(path, znode -> tree.delete(tree.find(Paths.parent(path)), znode));
    }

    private boolean change(String path, Consumer<PendingZnode> change) {
        PendingZnode znode = tree.find(path);
        if (znode != null) {
            change.accept(znode);
        }
        return znode != null;
    }
}
