package zabra.storage;

import zabra.protocol.JuteReader;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;

/**
 * Counts the znodes in a snapshot and the log after it, without building a tree. The count is an
 * estimate if the snapshot is fuzzy, or if the log does not list the ephemerals of closed sessions.
 */
final class ZnodeCounter implements Backup.Listener {
    private final JuteReader jute = new JuteReader();
    private long count;

    long count() {
        return Math.max(0, count);
    }

    @Override
    public void snapshot(SnapshotReader.Summary summary) {
        count = summary.znodeCount();
    }

    @Override
    public void txn(LogHistory at) {
        count += added(LoggedTxn.read(jute.wrap(at.array(), at.offset(), at.length())).txn());
    }

    private static long added(Txn txn) {
        return switch (txn) {
            case Txn.Create _, Txn.CreateContainer _, Txn.CreateTtl _ -> 1;
            case Txn.Delete _ -> -1;
            case Txn.CloseSession close when close.paths() != null -> -close.paths().size();
            case Txn.Multi multi when !multi.isFailed() ->
                    multi.parts().stream().mapToLong(ZnodeCounter::added).sum();
            case Txn.SetData _,
                    Txn.SetAcl _,
                    Txn.Check _,
                    Txn.CreateSession _,
                    Txn.CloseSession _,
                    Txn.Failed _,
                    Txn.Multi _ ->
                    0;
        };
    }
}
