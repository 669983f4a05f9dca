package zabra.simulator.check;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import zabra.protocol.ErrorCode;
import zabra.protocol.OpCode;
import zabra.protocol.Paths;
import zabra.protocol.Zxid;

/**
 * A linearizable read shows every transaction that any client had seen, in a reply or an event,
 * before the read was sent.
 */
public final class ReadsAreLinearizable implements Check {
    private static final String RULE = "reads are linearizable";

    private final RuleCounts counts;

    /** Where simulated servers make reads linearizable, unless the seed chooses other paths. */
    public static final String SUBTREE = "/tree";

    private final History history;
    private final List<String> subtrees;
    private final Map<Operation, Long> newestWhenSent = new LinkedHashMap<>();
    private long newest;

    /**
     * @param subtrees the servers' {@code read.linearizable}
     */
    ReadsAreLinearizable(History history, List<String> subtrees, RuleCounts counts) {
        this.counts = counts;
        this.history = history;
        this.subtrees = subtrees;
    }

    /** Whether it is no write, and names something in one of the subtrees. */
    static boolean isCovered(Operation operation, List<String> subtrees) {
        if (operation.isWrite()) {
            return false;
        }
        for (String top : subtrees) {
            for (RequestBody read : operation.request().operations()) {
                if (read.path != null && isCovered(read, top)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean isCovered(RequestBody read, String top) {
        return Paths.isIn(read.path, top)
                || (read.op == OpCode.GET_EPHEMERALS && top.startsWith(read.path));
    }

    @Override
    public void invoked(Operation operation) {
        if (isCovered(operation, subtrees)) {
            newestWhenSent.put(operation, newest);
        }
    }

    @Override
    public void heard(Connection connection, long zxid) {
        if (zxid > newest && !connection.session().isReadOnly() && history.bytes(zxid) != null) {
            newest = zxid;
        }
    }

    @Override
    public void event(Connection connection, String path, int type, long zxid) {
        heard(connection, zxid);
    }

    @Override
    public void completed(Operation operation) {
        Long before = newestWhenSent.remove(operation);
        // The access rules refuse a sync at once.
        boolean refusedSync =
                operation.op() == OpCode.SYNC && operation.error() == ErrorCode.NOAUTH.code();
        boolean showsState =
                !refusedSync
                        && operation.error() != ErrorCode.THROTTLEDOP.code()
                        && operation.error() != ErrorCode.NOTREADONLY.code()
                        && operation.error() != ErrorCode.SYSTEMERROR.code();
        if (before != null && counts.checkUnless(!showsState, RULE) && operation.zxid() < before) {
            throw new Violation(RULE, operation + " after a client saw " + Zxid.toString(before));
        }
    }
}
