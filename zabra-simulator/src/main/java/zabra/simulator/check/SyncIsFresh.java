package zabra.simulator.check;

import java.util.LinkedHashMap;
import java.util.Map;
import zabra.protocol.OpCode;
import zabra.protocol.Zxid;

/**
 * A sync that was answered has brought its server to every write that anybody was told of before
 * the sync was asked for.
 */
final class SyncIsFresh implements Check {
    private final Map<Operation, Long> asked = new LinkedHashMap<>();
    private long newest;

    @Override
    public void invoked(Operation operation) {
        if (operation.op() == OpCode.SYNC) {
            asked.put(operation, newest);
        }
    }

    @Override
    public void completed(Operation operation) {
        if (operation.isWrite() && operation.isOk() && !operation.session().isReadOnly()) {
            newest = Math.max(newest, operation.zxid());
        }
        Long before = asked.remove(operation);
        if (before != null && operation.isOk() && operation.zxid() < before) {
            throw new Violation(
                    "sync brings a server up to date",
                    operation + " after " + Zxid.toString(before) + " was answered");
        }
    }
}
