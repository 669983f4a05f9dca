package zabra.tree.prepare;

import java.util.ArrayList;
import java.util.List;
import zabra.protocol.JuteReader;
import zabra.protocol.MarshallingException;
import zabra.protocol.OpCode;
import zabra.protocol.txn.RequestRecord;
import zabra.protocol.txn.Txn;

/**
 * How the writes of ClickHouse Keeper appear in the log: as a multi of ordinary parts, also if they
 * came alone.
 *
 * <p>A write that changes nothing is a check. A recursive remove is one delete for each znode, and
 * its own path is the last. A failed multi has exactly one part for each operation.
 */
public final class KeeperWrites {
    /**
     * What one operation of a request became.
     *
     * @param keeperOp null for an operation of ZooKeeper
     */
    public record Result(OpCode keeperOp, List<Txn> parts) {}

    private KeeperWrites() {}

    static Txn noChange(String path) {
        return new Txn.Check(path, -1);
    }

    /** Replaces the nested multis of recursive removes by their deletes. */
    static List<Txn> flatten(List<Txn> parts, boolean failed) {
        List<Txn> flat = new ArrayList<>();
        for (Txn part : parts) {
            if (part instanceof Txn.Multi(List<Txn> deletes)) {
                flat.addAll(failed ? List.of(deletes.getLast()) : deletes);
            } else {
                flat.add(part);
            }
        }
        return flat;
    }

    /**
     * One result for each operation of the request that became this successful multi. Null if the
     * multi belongs to another request with the same xid.
     */
    public static List<Result> results(OpCode op, RequestRecord body, Txn.Multi multi) {
        List<WriteOp> asked;
        try {
            asked = MultiRequest.partsOf(op, new JuteReader(body.bytes()));
        } catch (MarshallingException e) {
            return null;
        }
        List<Txn> parts = multi.parts();
        List<Result> results = new ArrayList<>();
        int next = 0;
        for (WriteOp each : asked) {
            int first = next;
            while (each instanceof WriteOp.RemoveRecursive
                    && next < parts.size()
                    && parts.get(next) instanceof Txn.Delete delete
                    && !delete.path().equals(each.path())) {
                next++;
            }
            if (next == parts.size()) {
                return null;
            }
            results.add(new Result(each.keeperOp(), parts.subList(first, ++next)));
        }
        return next == parts.size() ? results : null;
    }
}
