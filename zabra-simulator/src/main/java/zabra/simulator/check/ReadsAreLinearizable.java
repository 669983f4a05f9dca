package zabra.simulator.check;

import java.util.LinkedHashMap;
import java.util.Map;
import zabra.protocol.ErrorCode;
import zabra.protocol.Paths;
import zabra.protocol.Zxid;

/**
 * A linearizable read shows every transaction that any client had seen before the read was sent.
 */
public final class ReadsAreLinearizable implements Check {
    /** Where simulated servers make reads linearizable. */
    public static final String SUBTREE = "/tree";

    private final History history;
    private final Map<Operation, Long> newestWhenSent = new LinkedHashMap<>();
    private long newest;

    ReadsAreLinearizable(History history) {
        this.history = history;
    }

    @Override
    public void invoked(Operation operation) {
        if (!operation.isWrite() && Paths.isIn(operation.path(), SUBTREE)) {
            newestWhenSent.put(operation, newest);
        }
    }

    @Override
    public void heard(Session session, long zxid) {
        if (zxid > newest && !session.isReadOnly() && history.bytes(zxid) != null) {
            newest = zxid;
        }
    }

    @Override
    public void completed(Operation operation) {
        Long before = newestWhenSent.remove(operation);
        boolean showsState = operation.isOk() || operation.error() == ErrorCode.NONODE.code();
        if (before != null && showsState && operation.zxid() < before) {
            throw new Violation(
                    "reads are linearizable",
                    operation + " after a client saw " + Zxid.toString(before));
        }
    }
}
