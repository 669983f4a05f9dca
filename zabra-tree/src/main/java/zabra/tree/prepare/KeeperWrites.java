package zabra.tree.prepare;

import java.util.ArrayList;
import java.util.List;
import zabra.protocol.ErrorCode;
import zabra.protocol.JuteReader;
import zabra.protocol.MarshallingException;
import zabra.protocol.OpCode;
import zabra.protocol.txn.RequestRecord;
import zabra.protocol.txn.Txn;

/**
 * The rules of ClickHouse Keeper's writes. An instance serves one request. The writes appear in the
 * log as a multi of ordinary parts, also if they came alone.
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

    private final ZnodeWrites writes;
    private final RecursiveRemoval removal;

    KeeperWrites(ZnodeWrites writes, RecursiveRemoval removal) {
        this.writes = writes;
        this.removal = removal;
    }

    static boolean areIn(List<WriteOp> ops) {
        for (WriteOp op : ops) {
            if (op instanceof WriteOp.OfKeeper) {
                return true;
            }
        }
        return false;
    }

    Txn write(WriteOp.OfKeeper variant) {
        return switch (variant.base()) {
            case WriteOp.Create create -> createIfNotExists(create);
            case WriteOp.Check check -> checkNotExists(check);
            // A recursive remove has its limit of znodes where a delete has its version.
            case WriteOp.Delete(String path, int limit) ->
                    removeRecursive(path, Integer.toUnsignedLong(limit));
            default -> throw new IllegalArgumentException(variant.op() + " is no write");
        };
    }

    private Txn createIfNotExists(WriteOp.Create op) {
        if (CreateMode.isSequential(op.flags()) || CreateMode.isContainer(op.flags())) {
            return Failures.of(ErrorCode.BADARGUMENTS);
        }
        Txn txn = writes.write(op);
        return txn.equals(Failures.of(ErrorCode.NODEEXISTS)) ? noChange(op.path()) : txn;
    }

    /** A znode with another version counts as absent. */
    private Txn checkNotExists(WriteOp.Check op) {
        Txn txn = writes.write(op);
        if (txn instanceof Txn.Failed(int error)) {
            return error == ErrorCode.NONODE.code() || error == ErrorCode.BADVERSION.code()
                    ? noChange(op.path())
                    : txn;
        }
        return Failures.of(ErrorCode.NODEEXISTS);
    }

    private Txn removeRecursive(String path, long znodesMax) {
        ErrorCode refusal = writes.checkSessionAndPath(path);
        return refusal == ErrorCode.OK ? removal.remove(path, znodesMax) : Failures.of(refusal);
    }

    /** A write that came alone and has failed is logged as its error, not as a multi. */
    static Txn alone(Txn txn) {
        return txn instanceof Txn.Multi multi && multi.isFailed() ? multi.parts().getFirst() : txn;
    }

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
            OpCode keeperOp = each instanceof WriteOp.OfKeeper variant ? variant.op() : null;
            int first = next;
            while (keeperOp == OpCode.REMOVE_RECURSIVE
                    && next < parts.size()
                    && parts.get(next) instanceof Txn.Delete delete
                    && !delete.path().equals(each.path())) {
                next++;
            }
            if (next == parts.size()) {
                return null;
            }
            results.add(new Result(keeperOp, parts.subList(first, ++next)));
        }
        return next == parts.size() ? results : null;
    }
}
