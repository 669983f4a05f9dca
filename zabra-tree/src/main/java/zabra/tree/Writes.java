package zabra.tree;

import zabra.protocol.Paths;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;

/**
 * Tells writes from the transactions whose loss costs no data: those of sessions without
 * ephemerals, refused requests, checks, and the {@link EnsembleId}.
 */
public final class Writes {
    /** In place of the zxid of the last write, for a history without any. */
    public static final long NONE = -1;

    /** The root, {@code /zookeeper}, and its children {@code config} and {@code quota}. */
    private static final int FIXED_ZNODES = 4;

    private Writes() {}

    /** Whether the transaction may change a znode of a tree that has this digest. */
    public static boolean isWrite(LoggedTxn logged, long digestBefore) {
        return switch (logged.txn()) {
            case Txn.CreateSession _, Txn.Check _, Txn.Failed _ -> false;
            case Txn.CloseSession close when close.paths() != null -> !close.paths().isEmpty();
            case Txn.CloseSession _ -> digestBefore == 0 || logged.digest() != digestBefore;
            case Txn.SetData set -> logged.sessionId() != 0 || !set.path().equals(EnsembleId.PATH);
            case Txn.Multi multi -> !multi.isFailed() && !hasOnlyChecks(multi);
            case Txn.Create _, Txn.CreateContainer _, Txn.CreateTtl _, Txn.Delete _, Txn.SetAcl _ ->
                    true;
        };
    }

    private static boolean hasOnlyChecks(Txn.Multi multi) {
        for (Txn part : multi.parts()) {
            if (!(part instanceof Txn.Check)) {
                return false;
            }
        }
        return true;
    }

    /** Whether the znodes show any write. Each server keeps the members in its own files. */
    static boolean areShownBy(DataTree tree) {
        return tree.znodeCount() != FIXED_ZNODES
                || isChanged(tree, Paths.ROOT)
                || isChanged(tree, "/zookeeper")
                || isChanged(tree, EnsembleId.PATH);
    }

    private static boolean isChanged(DataTree tree, String path) {
        ZnodeView znode = new ZnodeView();
        if (!tree.find(path, znode) || znode.pzxid() > 0 || znode.aversion() > 0) {
            return true;
        }
        return znode.mzxid() > 0 && !(path.equals(EnsembleId.PATH) && EnsembleId.isIn(znode));
    }
}
